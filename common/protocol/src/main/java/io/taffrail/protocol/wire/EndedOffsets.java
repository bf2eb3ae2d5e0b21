package io.taffrail.protocol.wire;

/**
 * The outcome of a transaction, for the offsets that it committed in one coordinator partition.
 *
 * @param coordinatorPartition the partition of {@code __consumer_offsets}
 * @param isEpochBumped whether the epoch is newer than that of all of the transaction's writes
 * @param startMs identifies the transaction within its producer epoch
 */
public record EndedOffsets(
        int coordinatorPartition,
        long producerId,
        short producerEpoch,
        boolean isEpochBumped,
        boolean isCommitted,
        long startMs) {

    public static final long UNKNOWN_START = -1;

    EndedOffsets startedAt(long timeMs) {
        return new EndedOffsets(
                coordinatorPartition,
                producerId,
                producerEpoch,
                isEpochBumped,
                isCommitted,
                timeMs);
    }
}
