package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.coordinator.transaction.TransactionRequest.End;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a producer's request to end its transaction. A pure decision.
 *
 * <p>With transaction version 2, each end bumps the producer epoch (KIP-890), so a request with the
 * old epoch is a retry. The producer cannot know whether a partition appended a record for which it
 * got an error, so it may also abort when no transaction is open.
 */
sealed interface EndTxnDecision {

    record Decided(Transaction ending) implements EndTxnDecision {}

    /** A retry after a lost response. */
    record DecidedBefore(Transaction same) implements EndTxnDecision {}

    /** The producer still gets a new epoch. */
    record NothingToEnd(Transaction next) implements EndTxnDecision {}

    /** The request is evaluated again when the markers of the last transaction are written. */
    record AfterMarkers() implements EndTxnDecision {}

    record NeedsNewId() implements EndTxnDecision {}

    record Rejected(Rejection why) implements EndTxnDecision {}

    static EndTxnDecision of(End end, @Nullable Transaction known, long nowMs) {
        if (known != null && end.raisesEpoch() && known.wasEndedBy(end.producer())) {
            boolean hasTimedOutInLastEpoch =
                    !known.status().isCommitted() && !Transaction.isUsable(known.next().epoch());
            return hasTimedOutInLastEpoch && !end.isCommitted()
                    ? withNewId(end, known, nowMs)
                    : repeated(end, known);
        }
        if (known != null && isAbortAfterTimeout(end, known)) {
            if (known.hasUnclaimedEpochFor(end.producer())) {
                return new DecidedBefore(known);
            }
            // If a successor caused the abort, it takes over first, and this producer is fenced.
            return known.status().isEnding()
                    ? new AfterMarkers()
                    : new NothingToEnd(known.withUnclaimedEpoch(nowMs));
        }
        Rejection rejection = ProducerSuccession.validate(end, end.producer(), known);
        if (known == null || rejection != null) {
            return new Rejected(Objects.requireNonNull(rejection));
        }
        return switch (known.status()) {
            case ONGOING -> decided(end, known, nowMs);
            case PREPARE_COMMIT, PREPARE_ABORT ->
                    known.isEpochBumped() ? new AfterMarkers() : repeated(end, known);
            case COMPLETE_COMMIT, COMPLETE_ABORT, EMPTY ->
                    end.raisesEpoch() ? nothingOpen(end, known, nowMs) : repeated(end, known);
        };
    }

    /** With transaction version 1, only the coordinator's own abort bumps the epoch. */
    private static boolean isAbortAfterTimeout(End end, Transaction known) {
        return !end.isCommitted()
                && !known.status().isCommitted()
                && known.wasEndedBy(end.producer());
    }

    private static EndTxnDecision withNewId(End end, Transaction known, long nowMs) {
        if (known.status().isEnding()) {
            return new AfterMarkers();
        }
        Long free = end.newProducerId();
        return free == null ? new NeedsNewId() : new NothingToEnd(known.continuedAs(free, nowMs));
    }

    private static EndTxnDecision decided(End end, Transaction known, long nowMs) {
        boolean isLastEpoch = known.producerEpoch() >= Transaction.EPOCH_MAX;
        if (!end.raisesEpoch() || !isLastEpoch) {
            return new Decided(
                    known.ending(end.isCommitted(), end.raisesEpoch(), Transaction.NONE, nowMs));
        }
        Long free = end.newProducerId();
        return free == null
                ? new NeedsNewId()
                : new Decided(known.ending(end.isCommitted(), true, free, nowMs));
    }

    private static EndTxnDecision nothingOpen(End end, Transaction known, long nowMs) {
        if (end.isCommitted()) {
            return wrongState(end, known);
        }
        return switch (decided(end, known, nowMs)) {
            case Decided(Transaction ending) -> new NothingToEnd(ending.ended(nowMs));
            case EndTxnDecision other -> other;
        };
    }

    private static EndTxnDecision repeated(End end, Transaction known) {
        boolean isEnd = known.status() != TransactionStatus.EMPTY;
        boolean hasEpochLeft = known.next().epoch() <= Transaction.EPOCH_MAX;
        if (isEnd && known.status().isCommitted() == end.isCommitted()) {
            return hasEpochLeft
                    ? new DecidedBefore(known)
                    : new Rejected(ProducerSuccession.fenced(end, end.producer()));
        }
        boolean wasAborted = isEnd && end.isCommitted() && end.raisesEpoch();
        return wasAborted
                ? new Rejected(
                        new Rejection(
                                ErrorCode.TRANSACTION_ABORTABLE,
                                ("the transaction of %s was aborted by its producer, by a new producer with the same id, or"
                                                + " after its timeout of %d ms: abort it and start a new one")
                                        .formatted(end.transactionalId(), known.timeoutMs())))
                : wrongState(end, known);
    }

    private static EndTxnDecision wrongState(End end, Transaction known) {
        return new Rejected(
                new Rejection(
                        ErrorCode.INVALID_TXN_STATE,
                        "%s has no transaction to %s: its state is %s"
                                .formatted(
                                        end.transactionalId(),
                                        end.isCommitted() ? "commit" : "abort",
                                        known.status().wireName())));
    }
}
