package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A transactional id with its latest transaction, and its state transitions.
 *
 * @param producerId the id of the producer, and of the markers while the transaction ends
 * @param previousProducerId the same producer's previous id, or {@link #NONE}
 * @param nextProducerId the id that the producer gets at the end if its epochs are exhausted, or
 *     {@link #NONE}
 * @param lastEpoch the previous epoch if it belonged to the same producer, or {@link #NONE}; not in
 *     the log
 * @param startMs when the first partition was added, or {@link #NONE}
 * @param isEpochBumped whether the latest end bumped the epoch, so that its markers have a higher
 *     epoch than all records of the transaction
 */
public record Transaction(
        String transactionalId,
        long producerId,
        short producerEpoch,
        long previousProducerId,
        long nextProducerId,
        short lastEpoch,
        int timeoutMs,
        TransactionStatus status,
        Set<TopicPartition> partitions,
        long startMs,
        long updatedMs,
        boolean isEpochBumped) {

    public static final short NONE = -1;

    private static final long CLOCK_SKEW_MS_MAX = 60_000;

    /** The highest epoch that a producer gets. The next one is reserved for markers. */
    static final short EPOCH_MAX = Short.MAX_VALUE - 1;

    public Transaction {
        // In insertion order, so that simulations are deterministic.
        partitions = Collections.unmodifiableSet(new LinkedHashSet<>(partitions));
    }

    /** Whether a producer may have the epoch. Earlier releases also stored others. */
    static boolean isUsable(short epoch) {
        return epoch >= 0 && epoch <= EPOCH_MAX;
    }

    /** The state for the first producer of an id, or for one whose epochs are exhausted. */
    static Transaction begun(
            String transactionalId, long producerId, long previousId, int timeoutMs, long nowMs) {
        return new Transaction(
                transactionalId,
                producerId,
                (short) 0,
                previousId,
                NONE,
                NONE,
                timeoutMs,
                TransactionStatus.EMPTY,
                Set.of(),
                NONE,
                nowMs,
                false);
    }

    /**
     * Bumps the epoch, which fences the previous one.
     *
     * @param isSameProducer whether the holder of the previous epoch sent the request. Only it may
     *     retry the request: a replaced producer would get its successor's epoch
     */
    Transaction taken(int newTimeoutMs, boolean isSameProducer, long nowMs) {
        return new Transaction(
                transactionalId,
                producerId,
                (short) (producerEpoch + 1),
                previousProducerId,
                NONE,
                isSameProducer ? producerEpoch : NONE,
                newTimeoutMs,
                TransactionStatus.EMPTY,
                Set.of(),
                NONE,
                nowMs,
                false);
    }

    /** The producer starts over in the epoch that the end of its last transaction gave it. */
    Transaction emptied(int newTimeoutMs, long nowMs) {
        return emptied(newTimeoutMs, nowMs, false);
    }

    private Transaction emptied(int newTimeoutMs, long nowMs, boolean isEpochUnclaimed) {
        return new Transaction(
                transactionalId,
                producerId,
                producerEpoch,
                previousProducerId,
                NONE,
                isEpochBumped ? (short) (producerEpoch - 1) : lastEpoch,
                newTimeoutMs,
                TransactionStatus.EMPTY,
                Set.of(),
                NONE,
                nowMs,
                isEpochUnclaimed);
    }

    /** The producer knows of the abort, but transaction version 1 cannot tell it the new epoch. */
    Transaction withUnclaimedEpoch(long nowMs) {
        return emptied(timeoutMs, nowMs, true);
    }

    /** Whether the producer must request the current epoch; see {@link #withUnclaimedEpoch}. */
    boolean hasUnclaimedEpochFor(ProducerIdentity producer) {
        return status == TransactionStatus.EMPTY && wasEndedBy(producer);
    }

    Transaction with(Collection<TopicPartition> more, long nowMs) {
        boolean isOpen = status == TransactionStatus.ONGOING;
        var all = new LinkedHashSet<TopicPartition>(isOpen ? partitions : Set.of());
        all.addAll(more);
        return new Transaction(
                transactionalId,
                producerId,
                producerEpoch,
                previousProducerId,
                NONE,
                lastEpoch,
                timeoutMs,
                TransactionStatus.ONGOING,
                all,
                isOpen ? startMs : nextStartMs(nowMs),
                nowMs,
                false);
    }

    /** The start time identifies a transaction within its epoch, so it must not repeat. */
    private long nextStartMs(long nowMs) {
        return nowMs <= startMs && startMs - nowMs < CLOCK_SKEW_MS_MAX ? startMs + 1 : nowMs;
    }

    /** A timeout has used the last epoch, so the producer continues with another id. */
    Transaction continuedAs(long nextId, long nowMs) {
        return new Transaction(
                transactionalId,
                nextId,
                (short) 0,
                producerId,
                NONE,
                NONE,
                timeoutMs,
                status,
                Set.of(),
                startMs,
                nowMs,
                true);
    }

    /**
     * The outcome is decided.
     *
     * @param raisesEpoch whether the producer's earlier requests are rejected from now on
     * @param nextId the producer's next id if its epochs are exhausted, or {@link #NONE}
     */
    Transaction ending(boolean isCommitted, boolean raisesEpoch, long nextId, long nowMs) {
        // A marker with an overflowed epoch would be rejected, and leave its partition open.
        boolean isBumped = raisesEpoch && producerEpoch < Short.MAX_VALUE;
        return new Transaction(
                transactionalId,
                producerId,
                isBumped ? (short) (producerEpoch + 1) : producerEpoch,
                previousProducerId,
                nextId,
                isBumped ? producerEpoch : lastEpoch,
                timeoutMs,
                isCommitted ? TransactionStatus.PREPARE_COMMIT : TransactionStatus.PREPARE_ABORT,
                partitions,
                startMs,
                nowMs,
                isBumped);
    }

    /** Every partition has its marker. */
    Transaction ended(long nowMs) {
        ProducerIdentity next = next();
        boolean isOther = next.id() != producerId;
        return new Transaction(
                transactionalId,
                next.id(),
                next.epoch(),
                isOther ? producerId : previousProducerId,
                NONE,
                isOther ? NONE : lastEpoch,
                timeoutMs,
                status.isCommitted()
                        ? TransactionStatus.COMPLETE_COMMIT
                        : TransactionStatus.COMPLETE_ABORT,
                Set.of(),
                startMs,
                nowMs,
                isEpochBumped);
    }

    /** The identity that the producer uses after the transaction ends. */
    ProducerIdentity next() {
        return nextProducerId == NONE
                ? new ProducerIdentity(producerId, producerEpoch)
                : new ProducerIdentity(nextProducerId, (short) 0);
    }

    boolean isOf(ProducerIdentity producer) {
        return producer.id() == producerId && producer.epoch() == producerEpoch;
    }

    /**
     * Whether that identity ended the latest transaction, and has been replaced by a newer one
     * since.
     */
    boolean wasEndedBy(ProducerIdentity producer) {
        boolean isSameId = producer.id() == producerId && producer.epoch() + 1 == producerEpoch;
        boolean isLastOfFormerId =
                producer.id() == previousProducerId
                        && producer.epoch() == EPOCH_MAX
                        && producerEpoch == 0;
        return isEpochBumped && (isSameId || isLastOfFormerId);
    }
}
