package io.taffrail.broker.api;

import io.taffrail.broker.storage.validation.BatchOrder;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.ProducerSequence;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The last batch of each idempotent producer and partition that this broker has rejected, and that
 * the producer may send again. The later batches that are in flight get a retriable error, even if
 * the cause has ended. Otherwise they would overtake a new producer's first batch, or get
 * OUT_OF_ORDER_SEQUENCE_NUMBER, which is fatal for librdkafka before 2.3 after a lost connection.
 * Thread-safe.
 */
public final class RejectedBatches {

    // Entries only have to outlast the batches that are in flight.
    private static final int REMEMBERED_MAX = 16_384;
    private static final long REMEMBERED_MS = 300_000;

    /** Longer than any valid topic name. */
    private static final int NAME_LENGTH_MAX = 255;

    /** Every client retries this error, and it raises no alert. */
    private static final Rejection BEHIND =
            new Rejection(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "an earlier batch of the producer was too large or corrupt: retry this one after it");

    /** Includes the connection, because a closed one can still deliver what the next repeats. */
    private record Lane(Object connection, Object topic, int partition, long id, short epoch) {}

    private record Failure(int sequence, Rejection rejection, long atMs) {

        boolean isOld(long nowMs) {
            return nowMs - atMs > REMEMBERED_MS;
        }

        /** Sequences wrap around. */
        boolean precedes(int other) {
            return ProducerSequence.distance(sequence, other)
                    < ProducerSequence.distance(other, sequence);
        }
    }

    private final Clock clock;
    private final LinkedHashMap<Lane, Failure> failures = new LinkedHashMap<>();

    public RejectedBatches(Clock clock) {
        this.clock = clock;
    }

    /**
     * @param topic the name or the id, whichever the request has
     */
    public BatchOrder of(
            Object connection, Object topic, int partition, @Nullable ByteBuffer records) {
        if (records == null
                || records.remaining() < BatchHeader.SIZE_BYTES
                || (topic instanceof String name && name.length() > NAME_LENGTH_MAX)) {
            return BatchOrder.NONE;
        }
        var header = new BatchHeader().wrap(records, records.position());
        if (!header.hasProducerId()) {
            return BatchOrder.NONE;
        }
        var lane =
                new Lane(connection, topic, partition, header.producerId(), header.producerEpoch());
        return new Batch(lane, header.baseSequence());
    }

    private synchronized void remember(Lane lane, int sequence, Rejection rejection) {
        long nowMs = clock.stopwatchMs();
        failures.putLast(lane, new Failure(sequence, rejection, nowMs));
        while (failures.size() > REMEMBERED_MAX || failures.firstEntry().getValue().isOld(nowMs)) {
            failures.pollFirstEntry();
        }
    }

    /** A sequence that is not later than the rejected one shows that the producer is retrying. */
    private synchronized @Nullable Rejection inherit(Lane lane, int sequence) {
        Failure last = failures.remove(lane);
        if (last == null || last.isOld(clock.stopwatchMs()) || !last.precedes(sequence)) {
            return null;
        }
        remember(lane, sequence, last.rejection);
        return last.rejection;
    }

    /** One attempt to append a batch. It outlives the batch's bytes. */
    private final class Batch implements BatchOrder {

        private final Lane lane;
        private final int sequence;

        private Batch(Lane lane, int sequence) {
            this.lane = lane;
            this.sequence = sequence;
        }

        @Override
        public @Nullable Rejection takeRejection() {
            return inherit(lane, sequence);
        }

        @Override
        public void onRejected(Rejection rejection) {
            ErrorCode reason = rejection.reason();
            if (reason.isRetriable()) {
                remember(lane, sequence, rejection);
            } else if (reason == ErrorCode.MESSAGE_TOO_LARGE
                    || reason == ErrorCode.CORRUPT_MESSAGE) {
                // The Java producer splits or repeats such a batch, and keeps its sequences.
                remember(lane, sequence, BEHIND);
            }
        }
    }
}
