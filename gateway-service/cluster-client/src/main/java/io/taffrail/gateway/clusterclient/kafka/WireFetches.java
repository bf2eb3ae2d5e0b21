package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.LongPolls.Poll;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.records.CommittedBatches;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.wire.BatchLimit;
import io.taffrail.protocol.wire.ErrorDetail;
import io.taffrail.protocol.wire.FetchModes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Sends Fetch requests to partition leaders. A broker responds in order, so small reads, large
 * reads, reads from its disk, large batches and the long polls of each isolation level have
 * separate connections.
 */
final class WireFetches {

    private static final int SMALL_BYTES_MAX = 64 * 1024;

    private final NodeClient client;
    private final Leaders leaders;
    private final Clock clock;

    private final DownloadPauses pauses;
    private final Map<Broker, Port> ports = new ConcurrentHashMap<>();

    WireFetches(NodeClient client, Leaders leaders, Clock clock) {
        this.client = client;
        this.leaders = leaders;
        this.clock = clock;
        this.pauses = new DownloadPauses(client.eventLoop(), clock);
    }

    CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation,
            BatchLimit limit) {
        return leaders.of(partition)
                .thenRequest(leader -> {
                    var poll =
                            new Poll(
                                    partition,
                                    leader,
                                    offset,
                                    maxBytes,
                                    limit,
                                    clock.nanoTime() + maxWaitMs * 1_000_000L,
                                    new CompletableFuture<>());
                    return (maxWaitMs > 0
                                    ? await(poll, isolation)
                                    : fetchNow(
                                            poll,
                                            isolation,
                                            maxWaitMs == PartitionReader.NO_DOWNLOAD
                                                    ? FetchModes.WAIT_MS_NO_DOWNLOAD
                                                    : 0))
                            .thenApply(response -> leaders.checked(leader, response));
                });
    }

    /** A session has one offset per partition, so a download must not keep it from the log end. */
    private CompletableFuture<CallResult<Fetched>> await(Poll poll, Isolation isolation) {
        if (poll.offset() < leaders.tier(poll.leader(), poll.partition()).endOffset()) {
            return fetchUploaded(poll, isolation, clock.nanoTime());
        }
        return isOfLargeBatch(poll)
                ? fetchNow(poll, isolation)
                : client.during(poll.leader().duty(), () -> longPoll(poll, isolation))
                        .exceptionally(failure ->
                                CallErrors.unreachable(
                                        failure, "the leader of " + poll.partition()));
    }

    /** A reader reserves room only for a batch that exists. */
    private static boolean isOfLargeBatch(Poll poll) {
        return poll.limit().roomBytes() > BatchLimit.ORDINARY_BYTES_MAX;
    }

    private CompletableFuture<CallResult<Fetched>> fetchUploaded(
            Poll poll, Isolation isolation, long beganNs) {
        return fetchNow(poll, isolation)
                .thenCompose(response -> {
                    var last = CompletableFuture.completedFuture(response);
                    return DownloadPauses.mayHelp(response)
                            ? pauses.pause(beganNs, poll.deadlineNs())
                                    .thenCompose(hasTime ->
                                            hasTime
                                                    ? fetchUploaded(poll, isolation, beganNs)
                                                    : last)
                            : last;
                });
    }

    private CompletableFuture<CallResult<Fetched>> longPoll(Poll poll, Isolation isolation) {
        Port port =
                ports.computeIfAbsent(
                        new Broker(
                                poll.leader().duty().nodeId(), poll.leader().address(), isolation),
                        Port::new);
        try {
            port.thread.execute(() -> port.polls.add(poll));
        } catch (RejectedExecutionException stopped) {
            poll.result()
                    .complete(
                            CallResult.failure(
                                    ErrorCode.NETWORK_EXCEPTION, "the gateway is shutting down"));
        }
        return poll.result();
    }

    private CompletableFuture<CallResult<Fetched>> fetchNow(Poll poll, Isolation isolation) {
        return fetchNow(poll, isolation, 0);
    }

    /**
     * @param waitMs 0 or {@link FetchModes#WAIT_MS_NO_DOWNLOAD}
     */
    private CompletableFuture<CallResult<Fetched>> fetchNow(
            Poll poll, Isolation isolation, int waitMs) {
        LanePurpose purpose =
                poll.maxBytes() > SMALL_BYTES_MAX ? LanePurpose.LARGE_READ : LanePurpose.READ;
        return fetchOn(purpose, poll, isolation, waitMs)
                .thenCompose(cached ->
                        cached.fold(fetched -> fetched.highWatermark() < 0, _ -> false)
                                ? fetchOn(LanePurpose.DISK_READ, poll, isolation, waitMs)
                                : CompletableFuture.completedFuture(cached));
    }

    private CompletableFuture<CallResult<Fetched>> fetchOn(
            LanePurpose purpose, Poll poll, Isolation isolation, int waitMs) {
        var topic =
                ClientFetchSession.topic(poll.leader().topicId())
                        .setPartitions(
                                List.of(ClientFetchSession.partition(poll.key(), poll.position())));
        var request =
                ClientFetchSession.request(waitMs, isolation)
                        .setMinBytes(
                                purpose == LanePurpose.DISK_READ
                                        ? FetchModes.MIN_BYTES_FROM_DISK
                                        : FetchModes.MIN_BYTES_CACHED_ONLY)
                        .setMaxBytes(poll.maxBytes())
                        .setTopics(List.of(topic));
        Lane lane =
                isOfLargeBatch(poll)
                        ? purpose.separateLane()
                        : purpose.laneOf(poll.partition().hashCode());
        return send(
                        poll.leader().duty(),
                        poll.leader().address(),
                        lane,
                        request,
                        poll.limit(),
                        "the leader of " + poll.partition())
                .thenApply(sent -> sent.flatMap(response -> only(response, poll, isolation)));
    }

    private static CallResult<Fetched> only(
            FetchResponseData response, Poll poll, Isolation isolation) {
        TopicPartition partition = poll.partition();
        return CallErrors.isError(response.errorCode())
                ? CallErrors.of(response.errorCode(), null, "reading " + partition)
                : result(
                        response.responses().getFirst().partitions().getFirst(),
                        partition,
                        isolation,
                        poll.limit(),
                        false);
    }

    private CompletableFuture<CallResult<FetchResponseData>> send(
            Duty duty,
            NodeAddress broker,
            Lane lane,
            FetchRequestData request,
            BatchLimit limit,
            String name) {
        limit.addTo(request);
        return client.during(duty)
                .send(
                        broker,
                        lane,
                        request,
                        request.maxWaitMs() + WirePartitions.GRACE_MS,
                        FetchResponseData.class)
                .handle((response, failure) ->
                        failure == null
                                ? CallResult.of(response)
                                : CallErrors.unreachable(failure, name));
    }

    /**
     * @param isShared whether the response has other partitions, whose memory a slice would retain
     */
    static CallResult<Fetched> result(
            PartitionData data,
            TopicPartition partition,
            Isolation isolation,
            BatchLimit limit,
            boolean isShared) {
        String detail = ErrorDetail.of(data);
        if (CallErrors.isError(data.errorCode()) || detail != null) {
            // Readers treat a pending download like a store that is briefly unavailable.
            short code =
                    CallErrors.isError(data.errorCode())
                            ? data.errorCode()
                            : Errors.KAFKA_STORAGE_ERROR.code();
            return CallErrors.<Fetched>withDetail(code, detail, "reading " + partition)
                    .fold(CallResult::of, why -> CallResult.failure(limit.withBatch(why, data)));
        }
        ByteBuffer batches = batches(data);
        if (isShared) {
            batches = ByteBuffer.allocate(batches.remaining()).put(batches).flip();
        }
        var aborted = data.abortedTransactions();
        if (isolation == Isolation.COMMITTED && aborted != null) {
            batches =
                    CommittedBatches.of(
                            batches,
                            aborted.stream()
                                    .map(each -> new Aborted(each.producerId(), each.firstOffset()))
                                    .toList());
        }
        return CallResult.of(fetched(data, batches, isolation));
    }

    static ByteBuffer batches(PartitionData data) {
        return data.records() instanceof MemoryRecords records
                ? records.buffer()
                : ByteBuffer.allocate(0);
    }

    static Fetched fetched(PartitionData data, ByteBuffer batches, Isolation isolation) {
        return new Fetched(
                batches,
                data.highWatermark(),
                data.logStartOffset(),
                isolation == Isolation.COMMITTED ? data.lastStableOffset() : data.highWatermark());
    }

    private record Broker(int id, NodeAddress address, Isolation isolation) {}

    private final class Port implements LongPolls.Port {
        private final Broker broker;
        private final Lane lane;
        private final TimedExecutor thread;
        private final LongPolls polls;

        Port(Broker broker) {
            this.broker = broker;
            this.lane = LanePurpose.LONG_POLL.lane(broker.isolation().code());
            this.thread = client.eventLoop(broker.address(), lane);
            this.polls = new LongPolls(this, broker.isolation(), clock);
        }

        @Override
        public CompletableFuture<CallResult<FetchResponseData>> send(FetchRequestData request) {
            return onThread(
                    WireFetches.this.send(
                            Duty.serves(broker.id()),
                            broker.address(),
                            lane,
                            request,
                            LongPolls.LIMIT,
                            "the broker at " + broker.address()));
        }

        @Override
        public CompletableFuture<CallResult<Fetched>> fetchAlone(Poll poll) {
            return onThread(fetchNow(poll, broker.isolation()));
        }

        @Override
        public void linger(Runnable task) {
            var _ = thread.schedule(1, task);
        }

        private <T> CompletableFuture<T> onThread(CompletableFuture<T> future) {
            return future.thenApplyAsync(value -> value, thread);
        }
    }
}
