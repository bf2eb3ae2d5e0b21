package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogConfig;
import java.util.List;

/**
 * Which of the oldest segments may go. A pure decision: the caller removes the files.
 *
 * <p>Only whole segments go, oldest first, never one that holds records at or above the high
 * watermark. The active one goes last and only when all others do: it is rolled before.
 */
public final class Retention {

    private Retention() {}

    /**
     * @param endOffset the next segment's base, or the log's end for the active one
     * @param newestMs the newest timestamp or, where no record has one, when the file was last
     *     written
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
                    config.isDeleted()
                            && config.retentionMs() >= 0
                            && nowMs - segment.newestMs > config.retentionMs();
            boolean isTooMuch =
                    config.isDeleted()
                            && config.retentionBytes() >= 0
                            && totalBytes - segment.sizeBytes >= config.retentionBytes();
            boolean isBlank = isActive && segment.sizeBytes == 0;
            if (isBlank || !isReplicated || !(isBeforeStart || isTooOld || isTooMuch)) {
                break;
            }
            totalBytes -= segment.sizeBytes;
            count++;
        }
        return count;
    }
}
