package io.taffrail.broker.storage.read;

import io.taffrail.protocol.records.BatchHeader;

/**
 * What compactions have done to a log.
 *
 * @param cleanOffset everything before it has been through one
 * @param endedMs when the last one ended, in milliseconds since 1970; -1 for never
 * @param savedBytes what they have taken off the log
 */
public record Compacted(long cleanOffset, long endedMs, long savedBytes) {

    public static final Compacted NEVER = new Compacted(0, -1, 0);

    /** The log may have lost records to compaction, and no part of it is known to be clean. */
    public static final Compacted IN_PART = new Compacted(1, -1, 0);

    /** The log was cut there: what comes behind it now has been through none. */
    public Compacted cutTo(long offset) {
        return offset < cleanOffset ? new Compacted(offset, endedMs, savedBytes) : this;
    }

    /** No record before this offset belongs to an open or aborted transaction. */
    public long endedBeforeOffset() {
        return cleanOffset == IN_PART.cleanOffset ? 0 : cleanOffset;
    }

    /** Whether a compaction has rewritten the batch, so that replicas may differ in it. */
    public static boolean hasChanged(BatchHeader batch) {
        return batch.recordCount() <= batch.lastOffsetDelta() || batch.hasDeleteHorizon();
    }
}
