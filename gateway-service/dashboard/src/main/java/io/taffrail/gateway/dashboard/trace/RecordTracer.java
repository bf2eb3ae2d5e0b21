package io.taffrail.gateway.dashboard.trace;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.trace.TraceViews.Trace;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** Sends single records and traces each step. */
public final class RecordTracer {

    /** The limit on concurrent traces, each of which polls its leader continuously. */
    private static final int TRACES_MAX = 4;

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final BrokerProbe probe;
    private final int nodeId;
    private final Clock clock;
    private final Semaphore permits = new Semaphore(TRACES_MAX);

    public RecordTracer(
            TopicDirectory topics,
            BatchingProducer producer,
            BrokerProbe probe,
            int nodeId,
            Clock clock) {
        this.topics = topics;
        this.producer = producer;
        this.probe = probe;
        this.nodeId = nodeId;
        this.clock = clock;
    }

    /**
     * Sends a record with acks=all. Returns once every replica has it, or shortly after the
     * acknowledgement. Creates a missing topic, as producing does.
     *
     * @param receivedNs when the request was received, on the monotonic clock
     * @param listener receives each update; returns false if the client has disconnected
     * @return a rejection if nothing was sent, in which case the listener was not called
     */
    public CallResult<Trace> trace(
            CallerAccess caller,
            String topicName,
            NewRecord record,
            long receivedNs,
            Predicate<Trace> listener)
            throws InterruptedException {
        if (!permits.tryAcquire()) {
            return CallResult.failure(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    TRACES_MAX + " records are already being traced: retry in 1 s");
        }
        try {
            boolean isKnown = topics.image().topic(topicName) != null;
            return switch (topics.findOrCreate(topicName, caller)) {
                case CallResult.Failure<TopicImage> rejected ->
                        CallResult.failure(rejected.rejected());
                case CallResult.Success<TopicImage> given ->
                        trace(caller, given.value(), !isKnown, record, receivedNs, listener);
            };
        } finally {
            permits.release();
        }
    }

    private CallResult<Trace> trace(
            CallerAccess caller,
            TopicImage topic,
            boolean isNewTopic,
            NewRecord record,
            long receivedNs,
            Predicate<Trace> listener)
            throws InterruptedException {
        if (record.key() == null && topics.isCompacted(topic.name())) {
            return CallResult.failure(
                    ErrorCode.INVALID_RECORD,
                    "topic " + topic.name() + " is compacted and the record has no key: add one");
        }
        NewRecord placed;
        switch (producer.placed(topic, record)) {
            case CallResult.Success<NewRecord>(NewRecord found) -> placed = found;
            case CallResult.Failure<NewRecord>(Rejection why) -> {
                return CallResult.failure(why);
            }
        }
        if (placed.partition() >= topic.partitions().size()) {
            return CallResult.failure(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic "
                            + topic.name()
                            + " has no partition "
                            + placed.partition()
                            + ": use a partition from 0 to "
                            + (topic.partitions().size() - 1));
        }
        var start =
                new RecordTrace.Start(
                        caller,
                        topic,
                        record,
                        placed,
                        nodeId,
                        receivedNs,
                        isNewTopic ? clock.nanoTime() : null);
        var trace = new RecordTrace(start, topics, producer, probe, clock, listener);
        return CallResult.of(trace.run());
    }
}
