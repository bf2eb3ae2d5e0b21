package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogConfig;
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
     * @param segments oldest first, the active one last
     * @return how many of the oldest to delete
     */
    public static int segmentsToDelete(
            List<SegmentAge> segments,
            long logStartOffset,
            long highWatermark,
            LogConfig config,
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
            boolean isTooOld =
                    config.appliesRetention(nowMs)
                            && config.retentionMs() >= 0
                            && nowMs - segment.newestMs > config.retentionMs();
            boolean isTooLarge =
                    config.appliesRetention(nowMs)
                            && config.retentionBytes() >= 0
                            && totalBytes - segment.sizeBytes >= config.retentionBytes();
            boolean isBlank = isActive && segment.sizeBytes == 0;
            if (isBlank || !isReplicated || !(isBeforeStart || isTooOld || isTooLarge)) {
                break;
            }
            totalBytes -= segment.sizeBytes;
            count++;
        }
        return count;
    }
}
