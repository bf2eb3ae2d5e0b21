package io.taffrail.broker.storage.read;

import org.jspecify.annotations.Nullable;

/**
 * The compaction status of one log.
 *
 * @param cleanOffset everything before it has been compacted
 * @param cleanBytes the size of the compacted closed segments
 * @param dirtyBytes the size of the uncompacted closed segments; the active segment never counts
 * @param compactedMs when the last compaction ended, in Unix milliseconds; -1 for never
 * @param savedBytes the total bytes that compactions have removed from this replica
 * @param failure why the log currently cannot be compacted, or null
 */
public record LogCompactionStatus(
        long cleanOffset,
        long cleanBytes,
        long dirtyBytes,
        long compactedMs,
        long savedBytes,
        @Nullable String failure) {

    /**
     * The dirty fraction of the closed segments, which is compared with {@code
     * min.cleanable.dirty.ratio}.
     */
    public double dirtyRatio() {
        long all = cleanBytes + dirtyBytes;
        return all == 0 ? 0 : (double) dirtyBytes / all;
    }
}
