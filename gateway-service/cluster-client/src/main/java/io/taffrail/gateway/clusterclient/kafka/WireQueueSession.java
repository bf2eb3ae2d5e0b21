package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.QueueSession;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.Receipt;
import io.taffrail.gateway.clusterclient.Received;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.BatchLimit;
import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.WorkerSession;
import io.taffrail.protocol.wire.WorkerSession.Step;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from one leader after another. Each leader reports what the worker holds there, and each
 * request states how much of the worker's limit remains after the other leaders.
 */
final class WireQueueSession implements QueueSession {

    private static final SecureRandom TOKENS = new SecureRandom();

    private record FetchOptions(
            TopicImage topic,
            int records,
            int bytes,
            long lockMs,
            long roomBytes,
            int extraLocks) {}

    private record Withheld(QueueAddress leader, int partition, Rejection why) {}

    private final NodeRequests requests;
    private final WireWorkQueue queue;
    private final LeaderTurns turns;
    private final String group;
    private final int limit;
    private final Supplier<CallResult<Done>> createQueue;
    private final long id = TOKENS.nextLong();
    private final AtomicLong commands = new AtomicLong();

    /** The leaders at which the worker has a session. */
    private final Map<QueueAddress, HeldLocks> reported = new HashMap<>();

    /** The large batch that the last receive had no room for. */
    private @Nullable Withheld withheld;

    WireQueueSession(
            NodeRequests requests,
            WireWorkQueue queue,
            LeaderTurns turns,
            String group,
            int limit,
            Supplier<CallResult<Done>> createQueue) {
        this.requests = requests;
        this.queue = queue;
        this.turns = turns;
        this.group = group;
        this.limit = limit;
        this.createQueue = createQueue;
    }

    @Override
    public CallResult<Received> receive(int recordsMax, int bytesMax, long lockMs, long roomBytes) {
        return receive(recordsMax, bytesMax, lockMs, roomBytes, 0);
    }

    @Override
    public CallResult<Received> receiveBeyondLimit(
            int recordsMax, int bytesMax, long lockMs, long roomBytes) {
        return receive(recordsMax, bytesMax, lockMs, roomBytes, recordsMax);
    }

    private CallResult<Received> receive(
            int recordsMax, int bytesMax, long lockMs, long roomBytes, int extraLocks) {
        return queue.topic(Operation.READ, Operation.READ)
                .flatMap(topic ->
                        receive(
                                new FetchOptions(
                                        topic,
                                        recordsMax,
                                        bytesMax,
                                        lockMs,
                                        roomBytes,
                                        extraLocks)));
    }

    private CallResult<Received> receive(FetchOptions options) {
        List<Rejection> errors = new ArrayList<>();
        Received received = fetchFromAny(options, errors);
        if (errors.stream().anyMatch(each -> each.reason() == ErrorCode.GROUP_ID_NOT_FOUND)) {
            errors.clear();
            createQueue.get().accept(_ -> {}, errors::add);
            if (errors.isEmpty() && received.parts().isEmpty()) {
                received = fetchFromAny(options, errors);
            }
        }
        if (withheld != null) {
            errors.addFirst(withheld.why);
        }
        return received.parts().isEmpty() && !errors.isEmpty()
                ? CallResult.failure(errors.getFirst())
                : CallResult.of(received);
    }

    private Received fetchFromAny(FetchOptions options, List<Rejection> errors) {
        Withheld large = withheld;
        withheld = null;
        if (large != null && options.roomBytes > 0) {
            // A random partition would rarely be the one for which the memory is reserved.
            Received received = fetch(large.leader, List.of(large.partition), options, errors);
            if (!received.parts().isEmpty() || withheld != null) {
                return received;
            }
        }
        var leaders = QueueAddress.all(requests, group, options.topic, errors::add);
        var order = new ArrayList<>(leaders.keySet());
        Collections.rotate(order, ThreadLocalRandom.current().nextInt());
        turns.sort(order);
        leaders.forEach(this::loadTakenOver);
        for (QueueAddress address : List.copyOf(reported.keySet())) {
            if (!leaders.containsKey(address)) {
                var _ = close(address, Step.RETURN);
            } else if (isLimited() && !address.equals(order.getFirst())) {
                // Refresh the lock count, so that other leaders can use the freed capacity.
                refresh(address);
            }
        }
        for (var leader : order) {
            List<Integer> partitions = Objects.requireNonNull(leaders.get(leader));
            turns.take(leader, partitions.size());
            Received received = fetch(leader, partitions, options, errors);
            if (!received.parts().isEmpty() || withheld != null) {
                return received;
            }
        }
        return Received.NOTHING;
    }

    /**
     * A queue is loaded by its first request, so the successors of a leader would otherwise load
     * one after another.
     */
    private void loadTakenOver(QueueAddress leader, List<Integer> partitions) {
        if (turns.hasTakenOver(leader, partitions.size())) {
            var _ = send(leader, leader.request(partitions, 0, QueueCommand.GROUP_DEFAULT), 0);
        }
    }

    private Received fetch(
            QueueAddress address,
            List<Integer> partitions,
            FetchOptions options,
            List<Rejection> errors) {
        long token = TOKENS.nextLong();
        var request =
                address.request(partitions, token, options.lockMs)
                        .setMaxRecords(options.records)
                        .setMaxBytes(options.bytes);
        CallResult<ShareFetchResponseData> result =
                exchange(address, request, options.roomBytes, options.extraLocks);
        if (!(result instanceof CallResult.Success<ShareFetchResponseData>(var response))) {
            result.accept(_ -> {}, errors::add);
            return Received.NOTHING;
        }
        List<Received.Part> parts = new ArrayList<>();
        for (var data : QueueAddress.partitions(response)) {
            if (CallErrors.isError(data.errorCode())) {
                CallErrors.of(data.errorCode(), data.errorMessage(), "receiving")
                        .accept(
                                _ -> {},
                                error -> {
                                    Rejection why =
                                            BatchLimit.withRoom(options.roomBytes)
                                                    .withBatch(error, data);
                                    errors.add(why);
                                    if (BatchLimit.withheldBytes(why) > 0) {
                                        withheld =
                                                new Withheld(address, data.partitionIndex(), why);
                                    }
                                });
            }
            if (!data.acquiredRecords().isEmpty()) {
                parts.add(part(options.topic, token, data));
            }
        }
        return new Received(parts, response.acquisitionLockTimeoutMs());
    }

    /** Sends a fetch in the worker's session, and records the leader's report. */
    private CallResult<ShareFetchResponseData> exchange(
            QueueAddress address, ShareFetchRequestData request, long roomBytes, int extraLocks) {
        reported.remove(address);
        HeldLocks elsewhere = heldLocks();
        int room = isLimited() ? elsewhere.room(limit + extraLocks) : limit;
        request.setMaxRecords(Math.min(request.maxRecords(), room));
        new WorkerSession(id, Step.FETCH, room, elsewhere.records() > 0, commands.get())
                .addTo(request);
        CallResult<ShareFetchResponseData> result = send(address, request, roomBytes).join();
        HeldLocks heldLocks =
                result instanceof CallResult.Success<ShareFetchResponseData>(var response)
                        ? HeldLocks.of(response)
                        : null;
        if (heldLocks != null && !heldLocks.equals(HeldLocks.NOTHING)) {
            reported.put(address, heldLocks);
        }
        return result;
    }

    /** Uses the same connection as settlements, so that closing the session cannot overtake one. */
    private CompletableFuture<CallResult<ShareFetchResponseData>> send(
            QueueAddress address, ShareFetchRequestData request, long roomBytes) {
        return address.send(
                requests, WireQueueLeaders.lane(group, address.topicId()), request, roomBytes);
    }

    private Received.Part part(
            TopicImage topic, long token, ShareFetchResponseData.PartitionData data) {
        int partition = data.partitionIndex();
        List<Received.Job> jobs = new ArrayList<>();
        for (var range : data.acquiredRecords()) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                String receipt = new Receipt(topic.id(), partition, offset, token).encode(group);
                jobs.add(new Received.Job(receipt, partition, offset, range.deliveryCount()));
            }
        }
        var batches =
                new PartitionReader.Fetched(((MemoryRecords) data.records()).buffer(), -1, -1);
        return new Received.Part(
                jobs,
                new Read.Records(
                        new TopicPartition(topic.name(), partition),
                        batches,
                        jobs.getFirst().offset(),
                        jobs.getLast().offset() + 1));
    }

    private boolean isLimited() {
        return limit != WorkerSession.UNLIMITED;
    }

    @Override
    public HeldLocks heldLocks() {
        return reported.values().stream().reduce(HeldLocks.NOTHING, HeldLocks::plus);
    }

    @Override
    public void refresh() {
        List.copyOf(reported.keySet()).forEach(this::refresh);
    }

    private void refresh(QueueAddress address) {
        var _ = exchange(address, address.request(List.of(), 0, QueueCommand.GROUP_DEFAULT), 0, 0);
    }

    @Override
    public void onCommand() {
        commands.incrementAndGet();
    }

    @Override
    public CompletableFuture<?> close(Step step) {
        List<CompletableFuture<?>> closing = new ArrayList<>();
        List.copyOf(reported.keySet()).forEach(address -> closing.add(close(address, step)));
        return CompletableFuture.allOf(closing.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> close(QueueAddress address, Step step) {
        reported.remove(address);
        var request = address.request(List.of(), 0, QueueCommand.GROUP_DEFAULT);
        return send(address, new WorkerSession(id, step, 0, false, 0).addTo(request), 0);
    }
}
