package io.taffrail.gateway.dashboard.trace;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.trace.LeaderStatusHistory.Span;
import io.taffrail.gateway.dashboard.trace.TraceViews.Failure;
import io.taffrail.gateway.dashboard.trace.TraceViews.Leader;
import io.taffrail.gateway.dashboard.trace.TraceViews.Placement;
import io.taffrail.gateway.dashboard.trace.TraceViews.ReplicaStatus;
import io.taffrail.gateway.dashboard.trace.TraceViews.Stage;
import io.taffrail.gateway.dashboard.trace.TraceViews.Trace;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.Deliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.PartitionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends one record and traces it until every replica has it. Runs on one thread. Only the produce
 * outcome arrives on another.
 */
final class RecordTrace {

    private static final long UPDATE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long after the acknowledgement the trace waits for replicas that are out of sync. */
    private static final long SETTLES_NS_MAX = TimeUnit.SECONDS.toNanos(2);

    // Most records are replicated within milliseconds. After this time, polling slows down.
    private static final long QUICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long LONG_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Start start;
    private final TopicPartition partition;
    private final PartitionImage image;
    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final BrokerProbe probe;
    private final Clock clock;
    private final Predicate<Trace> listener;
    private final LeaderStatusHistory responses = new LeaderStatusHistory();
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final long receivedMs;

    private @Nullable CompletableFuture<TimedResponse> pendingResponse;
    private long requestedNs;
    private long sentNs;
    private boolean isConnected = true;

    /**
     * @param sender the caller who sends the record
     * @param record the record as requested
     * @param placed the record with its partition
     * @param topicCreatedNs when the topic was created for this record; null if it already existed
     */
    record Start(
            CallerAccess sender,
            TopicImage topic,
            NewRecord record,
            NewRecord placed,
            int nodeId,
            long receivedNs,
            @Nullable Long topicCreatedNs) {}

    private record TimedResponse(CallResult<PartitionStatus> answer, long atNs) {}

    /** The offset and timestamp, or the reason for the rejection. */
    private record Outcome(
            long offset, long logAppendTimeMs, @Nullable Rejection rejected, long atNs) {

        /** False for a duplicate, whose offset is unknown. */
        boolean isWritten() {
            return rejected == null && offset >= 0;
        }
    }

    RecordTrace(
            Start start,
            TopicDirectory topics,
            BatchingProducer producer,
            BrokerProbe probe,
            Clock clock,
            Predicate<Trace> listener) {
        this.start = start;
        this.partition = new TopicPartition(start.topic().name(), start.placed().partition());
        this.image = start.topic().partitions().get(partition.partition());
        this.topics = topics;
        this.producer = producer;
        this.probe = probe;
        this.clock = clock;
        this.listener = listener;
        long sinceNs = clock.nanoTime() - start.receivedNs();
        this.receivedMs = clock.nowMs() - TimeUnit.NANOSECONDS.toMillis(sinceNs);
    }

    Trace run() throws InterruptedException {
        // The first status request is sent before the record, without waiting for the response.
        queryLeader();
        sentNs = clock.nanoTime();
        producer.sendOne(
                start.sender(),
                start.topic(),
                start.placed(),
                ProduceAcks.ALL,
                topics.recordBytesMax(partition.topic()),
                new OutcomeListener());
        publish("sent", null);
        long updatedNs = sentNs;
        while (!outcome.isDone() && isConnected) {
            pause();
            poll();
            if (clock.nanoTime() - updatedNs >= UPDATE_NS) {
                publish("waiting", null);
                updatedNs = clock.nanoTime();
            }
        }
        Outcome known = outcome.getNow(null);
        if (known == null) {
            return trace("waiting", null);
        }
        if (known.rejected() != null) {
            return publish("refused", known);
        }
        publish("acknowledged", known);
        while (isConnected
                && !isFullyReplicated(known.offset())
                && clock.nanoTime() - known.atNs() < SETTLES_NS_MAX) {
            pause();
            poll();
        }
        return publish("settled", known);
    }

    private final class OutcomeListener implements Deliveries {
        @Override
        public void delivered(int firstTag, int count, int at, long offset, long appendTimeMs) {
            outcome.complete(new Outcome(offset, appendTimeMs, null, clock.nanoTime()));
        }

        @Override
        public void rejected(int firstTag, int count, Rejection rejection) {
            outcome.complete(new Outcome(-1, -1, rejection, clock.nanoTime()));
        }
    }

    private void pause() {
        boolean isQuick = clock.nanoTime() - sentNs < QUICK_NS;
        LockSupport.parkNanos(isQuick ? PAUSE_NS : LONG_PAUSE_NS);
    }

    /** Queries the leader, unless a response is still pending. */
    private CompletableFuture<TimedResponse> queryLeader() {
        CompletableFuture<TimedResponse> pending = pendingResponse;
        if (pending == null) {
            requestedNs = clock.nanoTime();
            pending =
                    probe.partitionStatus(partition)
                            .thenApply(response -> new TimedResponse(response, clock.nanoTime()));
            pendingResponse = pending;
        }
        return pending;
    }

    /** Waits for the leader's response, at most until the next update is due. */
    private void poll() throws InterruptedException {
        CompletableFuture<TimedResponse> pending = queryLeader();
        try {
            TimedResponse received = pending.get(UPDATE_NS, TimeUnit.NANOSECONDS);
            pendingResponse = null;
            if (received.answer() instanceof CallResult.Success<PartitionStatus> given) {
                responses.add(requestedNs, received.atNs(), given.value());
            }
        } catch (TimeoutException e) {
            // Still pending: the next call waits for it.
        } catch (ExecutionException e) {
            throw new IllegalStateException("querying " + partition + " failed", e.getCause());
        }
    }

    /** Whether every replica has the offset, according to the leader. A duplicate has no offset. */
    private boolean isFullyReplicated(long offset) {
        PartitionStatus newest = responses.newest();
        return offset < 0
                || newest != null
                        && newest.highWatermark() > offset
                        && newest.followers().stream().allMatch(each -> each.endOffset() > offset);
    }

    private Trace publish(String state, @Nullable Outcome known) {
        Trace trace = trace(state, known);
        isConnected = isConnected && listener.test(trace);
        return trace;
    }

    private Trace trace(String state, @Nullable Outcome known) {
        Rejection rejection = known == null ? null : known.rejected();
        Outcome written = known == null || !known.isWritten() ? null : known;
        return new Trace(
                state,
                partition.topic(),
                partition.partition(),
                written == null ? null : String.valueOf(written.offset()),
                written == null ? null : Long.valueOf(timestampMs(written)),
                start.nodeId(),
                receivedMs,
                placement(),
                new Leader(image.leader(), image.leaderEpoch()),
                leaderNow(),
                image.replicas(),
                image.isr(),
                stages(known),
                status(responses.newest()),
                responses.count(),
                rejection == null
                        ? null
                        : new Failure(rejection.reason().name(), rejection.message()));
    }

    private long timestampMs(Outcome written) {
        boolean isTimeOfLog = written.logAppendTimeMs() >= 0;
        return isTimeOfLog ? written.logAppendTimeMs() : start.placed().timestampMs();
    }

    private Placement placement() {
        byte[] key = start.record().key();
        boolean isExplicit = start.record().partition() != NewRecord.ANY_PARTITION;
        return new Placement(
                isExplicit ? "asked" : key != null ? "key" : "any",
                key == null ? null : Long.valueOf(Murmur2.hash(key)),
                start.topic().partitions().size());
    }

    private Leader leaderNow() {
        TopicImage now = topics.image().topic(partition.topic());
        PartitionImage here = now == null ? image : now.partitions().get(partition.partition());
        return new Leader(here.leader(), here.leaderEpoch());
    }

    private List<Stage> stages(@Nullable Outcome known) {
        List<Stage> stages = new ArrayList<>();
        stages.add(exact("received", start.receivedNs()));
        if (start.topicCreatedNs() != null) {
            stages.add(exact("topic_made", start.topicCreatedNs()));
        }
        stages.add(exact("sent", sentNs));
        if (known == null || !known.isWritten()) {
            return stages;
        }
        long offset = known.offset();
        int leader = image.leader();
        stages.add(implied("appended", leader, known, PartitionStatus::endOffset));
        // The acknowledgement does not imply it: a topic may be configured not to wait for disks.
        stages.add(seen("synced", leader, offset, PartitionStatus::syncedOffset));
        for (int replica : image.replicas()) {
            if (replica != leader) {
                stages.add(
                        seen(
                                "replicated",
                                replica,
                                offset,
                                status -> LeaderStatusHistory.endOf(status, replica)));
            }
        }
        stages.add(implied("readable", leader, known, PartitionStatus::highWatermark));
        stages.add(exact("acknowledged", known.atNs()));
        return stages;
    }

    private Stage exact(String name, long atNs) {
        return new Stage(name, null, us(atNs), us(atNs));
    }

    private Stage seen(String name, int broker, long offset, ToLongFunction<PartitionStatus> end) {
        Span span = responses.passed(offset, end);
        return span == null
                ? new Stage(name, broker, null, null)
                : stage(name, broker, span.notBefore(sentNs));
    }

    /** A step that the acknowledgement implies, even if it was not observed. */
    private Stage implied(
            String name, int broker, Outcome known, ToLongFunction<PartitionStatus> end) {
        Span span = responses.passed(known.offset(), end);
        Span widest = span == null ? new Span(sentNs, known.atNs()) : span;
        return stage(name, broker, widest.notBefore(sentNs).notAfter(known.atNs()));
    }

    private Stage stage(String name, int broker, Span span) {
        return new Stage(name, broker, us(span.afterNs()), us(span.byNs()));
    }

    private long us(long atNs) {
        return TimeUnit.NANOSECONDS.toMicros(atNs - start.receivedNs());
    }

    private static @Nullable ReplicaStatus status(@Nullable PartitionStatus now) {
        if (now == null) {
            return null;
        }
        Map<Integer, @Nullable String> followers = new TreeMap<>();
        now.followers()
                .forEach(each ->
                        followers.put(
                                each.id(),
                                each.endOffset() < 0 ? null : String.valueOf(each.endOffset())));
        return new ReplicaStatus(
                now.leaderEpoch(),
                String.valueOf(now.endOffset()),
                String.valueOf(now.syncedOffset()),
                String.valueOf(now.highWatermark()),
                followers);
    }
}
