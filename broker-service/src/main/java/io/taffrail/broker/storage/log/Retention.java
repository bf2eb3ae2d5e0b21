package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.TierSettings;
import java.util.List;

/**
 * Selects the oldest segments for deletion. A pure function: the caller removes the files.
 *
 * <p>Only whole segments are deleted, oldest first, and never one with records at or above the high
 * watermark. The active segment is deleted only with all others, and is rolled first.
 */
public final class Retention {

    private Retention() {}

    /**
     * @param endOffset the next segment's base offset, or the log end offset for the active segment
     * @param newestMs the largest timestamp or, if no record has one, the file's modification time
     */
    public record SegmentAge(long endOffset, long sizeBytes, long newestMs) {}

    /**
     * @param ms the maximum age, or -1
     * @param bytes the size to keep, or -1
     */
    public record Limits(long ms, long bytes) {
        public static final Limits NONE = new Limits(-1, -1);

        /**
         * The limits of the local segments. Those of a tiered log delete no record, so they always
         * apply.
         */
        public static Limits local(LogConfig config, long nowMs) {
            return config.tier() != null || config.appliesRetention(nowMs)
                    ? new Limits(config.retentionMs(), config.retentionBytes())
                    : NONE;
        }

        /** The limits of both tiers together. */
        public static Limits total(LogConfig config, long nowMs) {
            TierSettings tier = config.tier();
            return tier != null && config.appliesRetention(nowMs)
                    ? new Limits(tier.retentionMs(), tier.retentionBytes())
                    : NONE;
        }

        /**
         * @param newerBytes the size of the log without the records in question
         */
        public boolean expires(long newestMs, long newerBytes, long nowMs) {
            return (ms >= 0 && nowMs - newestMs > ms) || (bytes >= 0 && newerBytes >= bytes);
        }
    }

    /** Applies the limits of the local segments. */
    public static int segmentsToDelete(
            List<SegmentAge> segments,
            long logStartOffset,
            long highWatermark,
            LogConfig config,
            long nowMs) {
        return segmentsToDelete(
                segments, logStartOffset, highWatermark, Limits.local(config, nowMs), nowMs);
    }

    /**
     * @param segments oldest first, the active one last
     * @return how many of the oldest to delete
     */
    public static int segmentsToDelete(
            List<SegmentAge> segments,
            long logStartOffset,
            long highWatermark,
            Limits limits,
            long nowMs) {
        long totalBytes = 0;
        for (SegmentAge segment : segments) {
            totalBytes += segment.sizeBytes;
        }
        int count = 0;
        for (SegmentAge segment : segments) {
            boolean isReplicated = segment.endOffset <= highWatermark;
            boolean isActive = count == segments.size() - 1;
            boolean isBeforeStart = segment.endOffset <= logStartOffset && !isActive;
            boolean isExpired =
                    limits.expires(segment.newestMs, totalBytes - segment.sizeBytes, nowMs);
            boolean isBlank = isActive && segment.sizeBytes == 0;
            if (isBlank || !isReplicated || !(isBeforeStart || isExpired)) {
                break;
            }
            totalBytes -= segment.sizeBytes;
            count++;
        }
        return count;
    }
}
