package io.taffrail.broker.storage.read;

/**
 * The compaction progress of a log.
 *
 * @param cleanOffset everything before it has been compacted
 * @param endedMs when the last compaction ended, in Unix milliseconds; -1 for never
 * @param savedBytes the total bytes that compactions have removed
 */
public record Compacted(long cleanOffset, long endedMs, long savedBytes) {

    public static final Compacted NEVER = new Compacted(0, -1, 0);

    /** The log may have lost records to compaction, and no part of it is known to be clean. */
    public static final Compacted IN_PART = new Compacted(1, -1, 0);

    /** The progress after a truncation to that offset: later records have not been compacted. */
    public Compacted truncatedTo(long offset) {
        return offset < cleanOffset ? new Compacted(offset, endedMs, savedBytes) : this;
    }

    /** No record before this offset belongs to an open or aborted transaction. */
    public long endedBeforeOffset() {
        return cleanOffset == IN_PART.cleanOffset ? 0 : cleanOffset;
    }
}
