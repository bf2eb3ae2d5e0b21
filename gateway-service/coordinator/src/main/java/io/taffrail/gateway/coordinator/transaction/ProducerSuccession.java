package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Begin;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.AbortTarget;
import org.jspecify.annotations.Nullable;

/**
 * Decides which producer owns a transactional id: the one that requested it last. A pure decision.
 */
sealed interface ProducerSuccession {

    record Taken(Transaction next) implements ProducerSuccession {}

    /** A retry after a lost response. */
    record Unchanged(Transaction same) implements ProducerSuccession {}

    /** The previous producer has left a transaction open. */
    record MustAbort(Transaction open) implements ProducerSuccession {}

    record NeedsNewId() implements ProducerSuccession {}

    record Rejected(Rejection why) implements ProducerSuccession {}

    static ProducerSuccession of(Begin begin, @Nullable Transaction known, long nowMs) {
        AbortTarget target = begin.onlyAborting();
        if (target != null && !isAbortable(known, target)) {
            return new Rejected(
                    new Rejection(
                            ErrorCode.INVALID_TXN_STATE,
                            "The transaction of "
                                    + begin.transactionalId()
                                    + " to abort has already ended."));
        }
        if (known == null) {
            return newProducer(begin, Transaction.NONE, nowMs);
        }
        ProducerIdentity expected = begin.expected();
        if (expected != null && !known.isOf(expected)) {
            if (!isRepeated(known, expected)) {
                return new Rejected(fenced(begin, expected));
            }
            if (!Transaction.isUsable(known.producerEpoch())) {
                // An abort by the coordinator has taken the epoch that is reserved for markers.
                return newProducer(begin, known.producerId(), nowMs);
            }
            return known.status() == TransactionStatus.EMPTY
                            && !known.hasUnclaimedEpochFor(expected)
                    ? new Unchanged(known)
                    : new Taken(known.emptied(begin.timeoutMs(), nowMs));
        }
        if (known.status() == TransactionStatus.ONGOING) {
            return new MustAbort(known);
        }
        if (Transaction.isUsable(known.producerEpoch())
                && known.producerEpoch() < Transaction.EPOCH_MAX) {
            return new Taken(known.taken(begin.timeoutMs(), expected != null, nowMs));
        }
        // The previous id lets its holder retry the request, which a replaced producer must not do.
        return newProducer(begin, expected == null ? Transaction.NONE : known.producerId(), nowMs);
    }

    /** The request is evaluated again after its abort, which has bumped the epoch. */
    private static boolean isAbortable(@Nullable Transaction known, AbortTarget target) {
        return known != null
                && known.startMs() == target.startMs()
                && !known.status().isCommitted()
                && (known.status() != TransactionStatus.ONGOING
                        || known.isOf(
                                new ProducerIdentity(target.producerId(), target.producerEpoch())));
    }

    private static ProducerSuccession newProducer(Begin begin, long previousId, long nowMs) {
        Long free = begin.newProducerId();
        return free == null
                ? new NeedsNewId()
                : new Taken(
                        Transaction.begun(
                                begin.transactionalId(),
                                free,
                                previousId,
                                begin.timeoutMs(),
                                nowMs));
    }

    private static boolean isRepeated(Transaction known, ProducerIdentity expected) {
        boolean isLastEpoch =
                expected.id() == known.producerId() && expected.epoch() == known.lastEpoch();
        boolean isFormerId =
                expected.id() == known.previousProducerId()
                        && expected.epoch() >= Transaction.EPOCH_MAX
                        && known.producerEpoch() == 0;
        return known.status() != TransactionStatus.ONGOING
                && (isLastEpoch || isFormerId || known.wasEndedBy(expected));
    }

    /** Returns a rejection if the producer may not change the transaction, or else null. */
    static @Nullable Rejection validate(
            TransactionRequest<?> request, ProducerIdentity producer, @Nullable Transaction known) {
        if (known == null || known.producerId() != producer.id()) {
            return new Rejection(
                    ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                    "producer %d does not own transactional id %s: call initTransactions"
                            .formatted(producer.id(), request.transactionalId()));
        }
        return known.isOf(producer) && Transaction.isUsable(producer.epoch())
                ? null
                : fenced(request, producer);
    }

    /** As {@link #validate}, but a producer with an unclaimed epoch is told to request it. */
    static @Nullable Rejection validateAdd(Add add, @Nullable Transaction known) {
        if (known == null || !known.hasUnclaimedEpochFor(add.producer())) {
            return validate(add, add.producer(), known);
        }
        return new Rejection(
                ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                "epoch %d of transactional id %s ended when its transaction timed out: abort, and repeat the transaction in a new epoch"
                        .formatted(add.producer().epoch(), add.transactionalId()));
    }

    static Rejection fenced(TransactionRequest<?> request, ProducerIdentity producer) {
        return new Rejection(
                ErrorCode.PRODUCER_FENCED,
                ("a newer producer has transactional id %s, or its transaction timed out: epoch %d of"
                                + " producer %d is fenced")
                        .formatted(request.transactionalId(), producer.epoch(), producer.id()));
    }
}
