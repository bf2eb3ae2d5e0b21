package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.CompactionRules;
import java.util.List;

/**
 * The part of a log whose keys a compaction would read. A pure function that follows Kafka's rules:
 * whole segments only, from the first uncompacted one up to the first with a record that is too new
 * or not yet replicated.
 *
 * @param fromOffset everything before it is clean
 * @param toOffset the end of the part, exclusive
 * @param cleanBytes the size of the segments before the part
 * @param dirtyBytes the size of the segments in the part
 */
public record DirtyPart(long fromOffset, long toOffset, long cleanBytes, long dirtyBytes) {

    /**
     * @param closed all segments except the active one, oldest first
     * @param cleanOffset the offset up to which the log has been compacted
     * @param upToOffset records at or above it must be kept, because they may still be truncated or
     *     belong to an open transaction
     */
    public static DirtyPart of(
            List<ClosedSegment> closed,
            long cleanOffset,
            long upToOffset,
            CompactionRules rules,
            long nowMs) {
        long logStart = closed.isEmpty() ? cleanOffset : closed.getFirst().baseOffset();
        long from = Math.max(cleanOffset, logStart);
        long to = from;
        long cleanBytes = 0;
        long dirtyBytes = 0;
        for (ClosedSegment segment : closed) {
            if (segment.endOffset() <= from) {
                cleanBytes += segment.sizeBytes();
                continue;
            }
            boolean isSafeYet =
                    rules.lagMinMs() > 0 && segment.newestMs() > nowMs - rules.lagMinMs();
            if (isSafeYet || segment.endOffset() > upToOffset) {
                break;
            }
            dirtyBytes += segment.sizeBytes();
            to = segment.endOffset();
        }
        return new DirtyPart(from, to, cleanBytes, dirtyBytes);
    }

    public boolean isEmpty() {
        return toOffset == fromOffset;
    }

    public double ratio() {
        long all = cleanBytes + dirtyBytes;
        return all == 0 ? 0 : (double) dirtyBytes / all;
    }

    /**
     * Whether the part is due for compaction.
     *
     * @param oldestMs the timestamp of the part's first record, or -1 if it has none
     */
    public boolean isDue(CompactionRules rules, long oldestMs, long nowMs) {
        boolean isOverdue = oldestMs >= 0 && nowMs - oldestMs > rules.lagMaxMs();
        return !isEmpty() && (isOverdue || ratio() > rules.dirtyRatioMin());
    }
}
