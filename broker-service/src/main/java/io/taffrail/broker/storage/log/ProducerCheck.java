package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.producer.ProducerStates.MarkerVerdict;
import io.taffrail.broker.storage.producer.ProducerStates.Verdict;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Awaited;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a batch against its producer's state: it must have the next sequence number, belong to a
 * transaction that the coordinator has confirmed, and not be a duplicate. Confined to the loop that
 * owns the log.
 */
final class ProducerCheck {

    private static final Rejected UNCONFIRMED =
            new Rejected(
                    new Rejection(
                            ErrorCode.INVALID_TXN_STATE,
                            "the coordinator has not confirmed that the partition is part of the producer's transaction"),
                    List.of(),
                    Awaited.COORDINATOR);

    private static final Rejected NO_MEMORY =
            new Rejected(
                    new Rejection(
                            ErrorCode.KAFKA_STORAGE_ERROR,
                            "the broker has no memory for the state of another producer (pool producer_state): retry, reuse producers instead of creating new ones, or increase TAFFRAIL_HEAP"));

    private final LogState state;
    private final BatchHeader header = new BatchHeader();

    /**
     * Producers with an unconfirmed batch in the current write; their later batches must wait
     * behind it.
     */
    private final Set<Producer> unconfirmedProducers = new HashSet<>();

    private record Producer(long id, short epoch) {}

    ProducerCheck(LogState state) {
        this.state = state;
    }

    /** Resets the state for the next write. */
    void beginTurn() {
        if (!unconfirmedProducers.isEmpty()) {
            unconfirmedProducers.clear();
        }
    }

    /**
     * @param nextOffset the offset after all preceding batches, written or pending
     * @return the result if the request is decided without a write, otherwise null
     */
    @Nullable AppendResult check(AppendRequest request, long nextOffset) throws IOException {
        ByteBuffer batch = request.batches();
        header.wrap(batch, batch.position());
        if (!header.hasProducerId()) {
            return null;
        }
        if (header.isControl()) {
            return request.origin().isMarker() ? checkMarker(request, nextOffset) : null;
        }
        boolean isBehindUnconfirmed =
                !unconfirmedProducers.isEmpty()
                        && header.isTransactional()
                        && unconfirmedProducers.contains(producer());
        if (isBehindUnconfirmed) {
            return unconfirmed();
        }
        boolean isNew =
                request.origin().isClient() && state.producers.entryOf(header.producerId()) == null;
        // Sequences do not reveal a missing batch if it was the first, or reused an aborted one's.
        boolean mayOvertake = isNew || header.isTransactional();
        Rejection inherited = mayOvertake ? request.order().takeRejection() : null;
        if (inherited != null) {
            return new Rejected(inherited);
        }
        if (isNew && !state.producers.hasRoom()) {
            return NO_MEMORY;
        }
        return switch (state.producers.check(header)) {
            case Verdict.InOrder() -> null;
            case Verdict.BeginsTransaction() -> begin(request.origin());
            case Verdict.Duplicate(long first, long last) ->
                    new Appended(first, last, logAppendTimeOf(first), state.logStartOffset(), true);
            // Now, because retries in the same write can replace the rejection that it inherits.
            case Verdict.Invalid(Rejection wrong) -> request.order().report(new Rejected(wrong));
        };
    }

    /** A retry gets the time of its first attempt, which only the stored batch has. */
    private long logAppendTimeOf(long offset) throws IOException {
        if (!header.isLogAppendTime()) {
            return BatchHeader.NO_TIMESTAMP;
        }
        if (offset >= state.endOffset()) {
            // The first attempt is part of the same write.
            return header.maxTimestamp();
        }
        return storedAppendTimeOf(offset);
    }

    private long storedAppendTimeOf(long offset) throws IOException {
        for (Segment segment : state.segments.reversed()) {
            if (segment.baseOffset() <= offset) {
                BatchScanner scanner = segment.scanFrom(offset, segment.sizeBytes());
                BatchHeader stored = scanner.header();
                while (scanner.next() && stored.baseOffset() <= offset) {
                    if (stored.baseOffset() == offset && stored.isLogAppendTime()) {
                        return stored.maxTimestamp();
                    }
                }
                break;
            }
        }
        return BatchHeader.NO_TIMESTAMP;
    }

    private @Nullable AppendResult begin(AppendOrigin origin) {
        if (origin == AppendOrigin.CONFIRMED_CLIENT) {
            return null;
        }
        boolean misses =
                origin == AppendOrigin.NEXT_EPOCH_CLIENT
                        && header.baseSequence() != 0
                        && state.producers.entryOf(header.producerId()) == null;
        return misses
                ? new Rejected(
                        new Rejection(
                                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                                "sequence "
                                        + header.baseSequence()
                                        + " cannot be the first of producer "
                                        + header.producerId()
                                        + " in a transaction: earlier batches are missing"))
                : unconfirmed();
    }

    private Producer producer() {
        return new Producer(header.producerId(), header.producerEpoch());
    }

    private AppendResult unconfirmed() {
        unconfirmedProducers.add(producer());
        if (header.isLogAppendTime()) {
            header.unstampLogAppendTime();
        }
        return UNCONFIRMED;
    }

    private @Nullable AppendResult checkMarker(AppendRequest request, long nextOffset)
            throws IOException {
        TransactionMarker marker = TransactionMarker.in(request.batches(), header.position());
        if (marker == null) {
            return new Rejected(
                    new Rejection(
                            ErrorCode.INVALID_RECORD,
                            "the control batch is not a transaction marker"));
        }
        if (marker.equals(TransactionMarker.FENCE)
                && state.producers.batchBefore(header)
                        instanceof Verdict.Duplicate(long first, long last)) {
            return new Appended(
                    first, last, storedAppendTimeOf(first), state.logStartOffset(), true);
        }
        boolean isOfNextEpoch = request.origin() == AppendOrigin.NEXT_EPOCH_MARKER;
        MarkerVerdict verdict = state.producers.checkMarker(header, marker, isOfNextEpoch);
        return switch (verdict) {
            case NEEDED -> null;
            // The marker's offset is unknown, but it is replicated once all preceding records are.
            case DONE ->
                    new Appended(
                            Appended.UNKNOWN_OFFSET,
                            nextOffset - 1,
                            BatchHeader.NO_TIMESTAMP,
                            state.logStartOffset(),
                            true);
            case OF_OLD_EPOCH ->
                    new Rejected(
                            new Rejection(
                                    ErrorCode.INVALID_PRODUCER_EPOCH,
                                    "a marker with epoch "
                                            + header.producerEpoch()
                                            + " cannot complete a transaction of producer "
                                            + header.producerId()
                                            + " in a newer epoch"));
            case OF_OLD_COORDINATOR ->
                    new Rejected(
                            new Rejection(
                                    ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                                    "coordinator epoch "
                                            + marker.coordinatorEpoch()
                                            + " is older than that of the last marker of producer "
                                            + header.producerId()));
        };
    }
}
