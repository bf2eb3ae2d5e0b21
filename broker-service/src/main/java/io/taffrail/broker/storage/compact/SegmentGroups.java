package io.taffrail.broker.storage.compact;

import java.util.ArrayList;
import java.util.List;

/**
 * Groups the segments that a compaction merges, so that the log does not end up as many small
 * files. A pure function.
 */
public final class SegmentGroups {

    private SegmentGroups() {}

    /**
     * @param segments consecutive segments
     * @param bytesMax the maximum size of a group before compaction
     * @param offsetsMax the number of offsets that a segment can address
     * @return the groups in order, each as a range of segment indexes
     */
    public static List<Group> of(List<ClosedSegment> segments, long bytesMax, long offsetsMax) {
        var groups = new ArrayList<Group>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < segments.size(); i++) {
            ClosedSegment each = segments.get(i);
            boolean isTooLarge =
                    bytes + each.sizeBytes() > bytesMax
                            || each.endOffset() - segments.get(from).baseOffset() > offsetsMax;
            if (i > from && isTooLarge) {
                groups.add(new Group(from, i));
                from = i;
                bytes = 0;
            }
            bytes += each.sizeBytes();
        }
        if (from < segments.size()) {
            groups.add(new Group(from, segments.size()));
        }
        return groups;
    }

    /** A range of segment indexes; the end is exclusive. */
    public record Group(int from, int to) {

        public int size() {
            return to - from;
        }
    }
}
