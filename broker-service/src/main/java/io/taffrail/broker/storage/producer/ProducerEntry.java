package io.taffrail.broker.storage.producer;

import io.taffrail.protocol.records.ProducerSequence;

/**
 * A log's state for one producer. It holds the epoch and the last five batches, so that a retry of
 * any of them gets its original offset. Immutable, so that a failed append is undone by restoring
 * the old entry.
 *
 * @param batchCount the number of used array slots; the newest batch is last
 * @param lastAppendMs when the last batch was appended, by this broker's clock and not by record
 *     timestamps: a retry closely follows its first attempt, however old the records are
 * @param txnFirstOffset the first offset of the open transaction, or -1
 * @param coordinatorEpoch the coordinator epoch of the last marker, or -1
 */
public record ProducerEntry(
        long producerId,
        short epoch,
        int batchCount,
        int[] firstSequences,
        int[] lastSequences,
        long[] firstOffsets,
        long[] lastOffsets,
        long lastAppendMs,
        long txnFirstOffset,
        int coordinatorEpoch) {

    static final int NO_COORDINATOR = -1;
    public static final int BATCHES_MAX = 5;

    /** Half of the range after which sequences wrap around. */
    private static final int SEQUENCES_BEHIND_MAX = 1 << 30;

    static ProducerEntry empty(long producerId, short epoch, long appendMs) {
        return empty(producerId, epoch, appendMs, NO_COORDINATOR);
    }

    private static ProducerEntry empty(
            long producerId, short epoch, long appendMs, int coordinatorEpoch) {
        return new ProducerEntry(
                producerId,
                epoch,
                0,
                new int[0],
                new int[0],
                new long[0],
                new long[0],
                appendMs,
                -1,
                coordinatorEpoch);
    }

    /** The sequence of the newest record, or -1 when this epoch has none yet. */
    int lastSequence() {
        return batchCount == 0 ? -1 : lastSequences[batchCount - 1];
    }

    /** The offset of the newest record, or -1. */
    long lastOffset() {
        return batchCount == 0 ? -1 : lastOffsets[batchCount - 1];
    }

    /** The slot of exactly this batch, or -1 if it is not among the retained batches. */
    int slotOf(int firstSequence, int lastSequence) {
        for (int slot = 0; slot < batchCount; slot++) {
            if (firstSequences[slot] == firstSequence && lastSequences[slot] == lastSequence) {
                return slot;
            }
        }
        return -1;
    }

    /** Whether the sequence is not after the newest retained batch whose transaction has ended. */
    boolean isOfEndedTransaction(int sequence) {
        for (int slot = batchCount - 1; slot >= 0; slot--) {
            if (txnFirstOffset < 0 || firstOffsets[slot] < txnFirstOffset) {
                return ProducerSequence.distance(sequence, lastSequences[slot])
                        < SEQUENCES_BEHIND_MAX;
            }
        }
        return false;
    }

    /** An epoch started by a marker begins at sequence 0, regardless of rejected batches. */
    boolean isNext(int firstSequence) {
        return firstSequence == (batchCount == 0 ? 0 : ProducerSequence.plus(lastSequence(), 1));
    }

    /** Whether a batch of that epoch belongs to the transaction that is open. */
    boolean isInTransaction(short batchEpoch) {
        return txnFirstOffset >= 0 && batchEpoch == epoch;
    }

    /** Adds a batch, and drops the oldest if there are more than five. */
    ProducerEntry with(
            short batchEpoch,
            int firstSequence,
            int lastSequence,
            long firstOffset,
            long lastOffset,
            long appendMs,
            boolean isTransactional) {
        int kept = batchEpoch == epoch ? Math.min(batchCount, BATCHES_MAX - 1) : 0;
        int from = batchCount - kept;
        int[] newFirstSequences = new int[kept + 1];
        int[] newLastSequences = new int[kept + 1];
        long[] newFirstOffsets = new long[kept + 1];
        long[] newLastOffsets = new long[kept + 1];
        System.arraycopy(firstSequences, from, newFirstSequences, 0, kept);
        System.arraycopy(lastSequences, from, newLastSequences, 0, kept);
        System.arraycopy(firstOffsets, from, newFirstOffsets, 0, kept);
        System.arraycopy(lastOffsets, from, newLastOffsets, 0, kept);
        newFirstSequences[kept] = firstSequence;
        newLastSequences[kept] = lastSequence;
        newFirstOffsets[kept] = firstOffset;
        newLastOffsets[kept] = lastOffset;
        long openSince = isTransactional && txnFirstOffset < 0 ? firstOffset : txnFirstOffset;
        return new ProducerEntry(
                producerId,
                batchEpoch,
                kept + 1,
                newFirstSequences,
                newLastSequences,
                newFirstOffsets,
                newLastOffsets,
                appendMs,
                openSince,
                coordinatorEpoch);
    }

    /** A copy without an open transaction. */
    public ProducerEntry ended() {
        return withMarker(epoch, coordinatorEpoch, lastAppendMs);
    }

    /**
     * The state after the marker that ends the transaction. A newer epoch restarts the sequences.
     */
    ProducerEntry withMarker(short markerEpoch, int markerCoordinatorEpoch, long appendMs) {
        if (markerEpoch != epoch) {
            return empty(producerId, markerEpoch, appendMs, markerCoordinatorEpoch);
        }
        return new ProducerEntry(
                producerId,
                epoch,
                batchCount,
                firstSequences,
                lastSequences,
                firstOffsets,
                lastOffsets,
                appendMs,
                -1,
                markerCoordinatorEpoch);
    }
}
