package io.taffrail.broker.tier;

/**
 * The sizes in which records move to the object store. A simulation makes them small.
 *
 * @param blockBytes the unit of downloads; a larger batch is a block of its own
 * @param objectBytes the unit of uploads and deletions
 * @param uploadBytes how much one commit adds at most
 * @param pageBlocks the number of blocks that move from an index to one page
 * @param fullSweepMs the interval at which a leader checks all objects of a partition
 */
public record TierLimits(
        int blockBytes, int objectBytes, long uploadBytes, int pageBlocks, long fullSweepMs) {
    /** A block fits into the default fetch of Kafka's clients. */
    public static final TierLimits DEFAULT =
            new TierLimits(1 << 20, 4 << 20, 128 << 20, 512, 24 * 60 * 60 * 1000L);
}
