package io.taffrail.broker.api;

import io.taffrail.broker.storage.validation.Predecessor;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.ProducerSequence;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The batches of idempotent producers that this broker has rejected with a retriable error. The
 * cause can end while the next batch is in flight, which then gets the same error. Otherwise it
 * would overtake a new producer's first batch, or get OUT_OF_ORDER_SEQUENCE_NUMBER, which is fatal
 * for librdkafka before 2.3 after a lost connection. Thread-safe.
 */
final class RejectedBatches {

    // Entries only have to outlast the batches that are in flight.
    private static final int REMEMBERED_MAX = 4_096;
    private static final long REMEMBERED_MS = 300_000;

    /** Longer than any valid topic name. */
    private static final int NAME_LENGTH_MAX = 255;

    /** Includes the connection, because a closed one can still deliver what the next repeats. */
    private record Lane(Object connection, Object topic, int partition, long id, short epoch) {}

    private record Position(Lane lane, int sequence) {}

    private record Failure(Rejection rejection, long atMs) {}

    private final Clock clock;
    private final LinkedHashMap<Position, Failure> bySuccessor = new LinkedHashMap<>();

    RejectedBatches(Clock clock) {
        this.clock = clock;
    }

    /**
     * @param topic the name or the id, whichever the request has
     * @return null if the records have no sequence numbers
     */
    @Nullable Batch of(
            Object connection, Object topic, int partition, @Nullable ByteBuffer records) {
        if (records == null
                || records.remaining() < BatchHeader.SIZE_BYTES
                || topic instanceof String name && name.length() > NAME_LENGTH_MAX) {
            return null;
        }
        var header = new BatchHeader().wrap(records, records.position());
        if (!header.hasProducerId()) {
            return null;
        }
        var lane =
                new Lane(connection, topic, partition, header.producerId(), header.producerEpoch());
        return new Batch(lane, header);
    }

    private synchronized void remember(Position successor, Rejection rejection) {
        long nowMs = clock.nowMs();
        bySuccessor.putLast(successor, new Failure(rejection, nowMs));
        while (bySuccessor.size() > REMEMBERED_MAX
                || isOld(bySuccessor.firstEntry().getValue(), nowMs)) {
            bySuccessor.pollFirstEntry();
        }
    }

    private synchronized @Nullable Rejection take(Position position) {
        Failure failure = bySuccessor.remove(position);
        return failure == null || isOld(failure, clock.nowMs()) ? null : failure.rejection;
    }

    private static boolean isOld(Failure failure, long nowMs) {
        return nowMs - failure.atMs > REMEMBERED_MS;
    }

    /** One attempt to append a batch. It outlives the batch's bytes. */
    final class Batch implements Predecessor {

        private final Position position;
        private final int nextSequence;

        private Batch(Lane lane, BatchHeader header) {
            this.position = new Position(lane, header.baseSequence());
            this.nextSequence = ProducerSequence.plus(header.lastSequence(), 1);
        }

        @Override
        public @Nullable Rejection takeRejection() {
            Rejection inherited = take(position);
            if (inherited != null) {
                // The next batch may be checked before this one's result is delivered.
                rememberAs(inherited);
            }
            return inherited;
        }

        /** Records the rejection, and returns the one that the producer receives. */
        Rejection onRejected(Rejection rejection) {
            if (rejection.reason().isRetriable()) {
                rememberAs(rejection);
            }
            Rejection inherited =
                    rejection.reason() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                            ? takeRejection()
                            : null;
            return inherited == null ? rejection : inherited;
        }

        private void rememberAs(Rejection rejection) {
            remember(new Position(position.lane, nextSequence), rejection);
        }
    }
}
