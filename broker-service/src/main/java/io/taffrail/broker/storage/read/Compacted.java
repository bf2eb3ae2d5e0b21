package io.taffrail.broker.storage.read;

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
}
