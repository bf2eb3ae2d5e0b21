package io.taffrail.kernel.metadata;

/**
 * The part of a partition that is in object storage, and the partition's start offset. An index
 * object lists the rest (docs/formats/tiered-storage.md).
 *
 * @param version incremented by every change except {@link #startingAt}; fences stale changes
 * @param startOffset all earlier records are deleted, in both tiers
 * @param endOffset the offset after the last uploaded record; never below the start offset
 * @param lastEpoch the leader epoch of that record, or -1 if it is unknown
 * @param oldestMs the time from which retention counts for the first block, or {@link #UNKNOWN}
 *     until the leader has recounted it and the size
 * @param maxTimestamp no uploaded block has a later timestamp or retention time
 */
public record TierImage(
        long version,
        long startOffset,
        long endOffset,
        int lastEpoch,
        Index index,
        long sizeBytes,
        long oldestMs,
        long maxTimestamp) {
    public static final long UNKNOWN = -1;

    /** A partition that was never tiered. */
    public static final TierImage NONE = empty(0, 0);

    /**
     * Together with the end offset, this identifies the index object.
     *
     * @param leaderEpoch the epoch of the leader that wrote it
     * @param lengthBytes the length of its first part, which readers need
     */
    public record Index(int leaderEpoch, long nonce, int lengthBytes) {}

    public static TierImage empty(long version, long startOffset) {
        return new TierImage(
                version, startOffset, startOffset, -1, new Index(-1, 0, 0), 0, UNKNOWN, -1);
    }

    /** Whether no record is in object storage. */
    public boolean isEmpty() {
        return startOffset >= endOffset;
    }

    /** Without the records before the offset. */
    public TierImage startingAt(long offset) {
        if (offset <= startOffset) {
            return this;
        }
        return offset >= endOffset
                ? empty(version, offset)
                : new TierImage(
                        version,
                        offset,
                        endOffset,
                        lastEpoch,
                        index,
                        sizeBytes,
                        UNKNOWN,
                        maxTimestamp);
    }

    /** The next version, with the same objects and an exact count of those that remain. */
    public TierImage recounted(long newStartOffset, long newSizeBytes, long newOldestMs) {
        return new TierImage(
                version + 1,
                newStartOffset,
                endOffset,
                lastEpoch,
                index,
                newSizeBytes,
                newOldestMs,
                maxTimestamp);
    }

    void write(FieldWriter out) {
        out.number(version);
        out.number(startOffset);
        out.number(endOffset);
        out.number(lastEpoch);
        out.number(index.leaderEpoch);
        out.number(index.nonce);
        out.number(index.lengthBytes);
        out.number(sizeBytes);
        out.number(oldestMs);
        out.number(maxTimestamp);
    }

    static TierImage read(FieldReader in) {
        return new TierImage(
                in.number(),
                in.number(),
                in.number(),
                in.integer(),
                new Index(in.integer(), in.number(), in.integer()),
                in.number(),
                in.number(),
                in.number());
    }
}
