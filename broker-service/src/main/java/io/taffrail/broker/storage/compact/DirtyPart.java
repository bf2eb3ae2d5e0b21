package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.CompactionRules;
import java.util.List;

/**
 * The part of a log that a compaction would read for its keys. A pure decision, by Kafka's rules:
 * whole segments only, from the first that no compaction has been through, up to the first with a
 * record that is too new or not replicated yet.
 *
 * @param fromOffset everything before it is clean
 * @param toOffset where the part ends, exclusive
 * @param cleanBytes of the segments before it
 * @param dirtyBytes of the segments in it
 */
public record DirtyPart(long fromOffset, long toOffset, long cleanBytes, long dirtyBytes) {

    /**
     * @param closed all segments but the active one, oldest first
     * @param cleanOffset up to where the log has been compacted
     * @param upToOffset nothing at or above it may go: it may yet be cut, or be a transaction's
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
     * Whether it is time.
     *
     * @param oldestMs the time of the first record of the part, or -1 when it has none
     */
    public boolean isDue(CompactionRules rules, long oldestMs, long nowMs) {
        boolean isOverdue = oldestMs >= 0 && nowMs - oldestMs > rules.lagMaxMs();
        return !isEmpty() && (isOverdue || ratio() > rules.dirtyRatioMin());
    }
}
