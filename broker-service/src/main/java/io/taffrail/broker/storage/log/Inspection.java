package io.taffrail.broker.storage.log;

/**
 * The progress of scanning a segment for damage.
 *
 * @param position everything before this byte of the segment is intact
 * @param offset the expected base offset of the batch at that position
 */
public record Inspection(long segmentBaseOffset, long position, long offset, Finding finding) {

    /** What was found at the position. */
    public enum Finding {
        /** Data that has not been checked yet. */
        MORE,
        /** A corrupt batch. */
        DAMAGE,
        /** The end of the segment, or the segment is no longer in the log. */
        END
    }

    /** An inspection that starts at the beginning of the segment. */
    public static Inspection of(long segmentBaseOffset) {
        return new Inspection(segmentBaseOffset, 0, segmentBaseOffset, Finding.MORE);
    }

    Inspection found(long nextPosition, long nextOffset, Finding what) {
        return new Inspection(segmentBaseOffset, nextPosition, nextOffset, what);
    }
}
