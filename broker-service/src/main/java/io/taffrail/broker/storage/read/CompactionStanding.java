package io.taffrail.broker.storage.read;

import org.jspecify.annotations.Nullable;

/**
 * How far one log is compacted.
 *
 * @param cleanOffset everything before it has been through a compaction
 * @param cleanBytes of closed segments that have been compacted
 * @param dirtyBytes of closed segments that have not; the active one never counts
 * @param compactedMs when the last compaction ended, in milliseconds since 1970; -1 for never
 * @param savedBytes what compactions have taken off this replica so far
 * @param failure why the log cannot be compacted at present, or null
 */
public record CompactionStanding(
        long cleanOffset,
        long cleanBytes,
        long dirtyBytes,
        long compactedMs,
        long savedBytes,
        @Nullable String failure) {

    /**
     * The share of the closed segments that is dirty, which {@code min.cleanable.dirty.ratio}
     * bounds.
     */
    public double dirtyRatio() {
        long all = cleanBytes + dirtyBytes;
        return all == 0 ? 0 : (double) dirtyBytes / all;
    }
}
