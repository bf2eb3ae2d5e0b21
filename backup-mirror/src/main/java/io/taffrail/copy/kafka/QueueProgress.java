package io.taffrail.copy.kafka;

import io.taffrail.kernel.metadata.FieldReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of a queue's state in one partition that workers change. It is equal for a state and its
 * copy, whose times and leader epochs differ. See docs/formats/share-group-state.md.
 *
 * @param finished how many records were accepted, dead-lettered or discarded
 * @param unfinished in offset order. The last has no end
 * @param backlogs by the hash of a key, the offset from which its records are unfinished too
 */
public record QueueProgress(long finished, List<Range> unfinished, Map<Long, Long> backlogs) {

    private static final int IS_DELAYED = 1;
    private static final int IS_DEAD_LETTER = 2;
    private static final int HAS_REASON = 4;

    public record Range(long startOffset, long endOffset, int deliveries, boolean isDeadLetter) {}

    /** A queue that was reset to the offset. */
    public static QueueProgress startingAt(long offset, long logStartOffset) {
        return new QueueProgress(
                0,
                List.of(new Range(Math.max(offset, logStartOffset), Long.MAX_VALUE, 0, false)),
                Map.of());
    }

    /**
     * @param logStartOffset earlier records are left out, because only a loaded queue forgets them
     */
    public static QueueProgress of(byte[] snapshot, long logStartOffset) {
        FieldReader in = Positions.atFrontier(snapshot);
        long frontier = in.number();
        in.list(() -> List.of(in.number(), in.number()));
        long finished = in.number() + in.number() + in.number();
        in.number();
        List<Range> ranges = new ArrayList<>();
        long end = 0;
        for (int left = in.integer(); left > 0; left--) {
            long start = end + in.number();
            end = start + in.number() + 1;
            int deliveries = in.integer();
            int flags = in.u8();
            if ((flags & IS_DELAYED) != 0) {
                in.number();
            }
            if ((flags & HAS_REASON) != 0) {
                in.text();
            }
            add(
                    ranges,
                    Math.max(start, logStartOffset),
                    Math.min(end, frontier),
                    deliveries,
                    (flags & IS_DEAD_LETTER) != 0);
        }
        add(ranges, Math.max(frontier, logStartOffset), Long.MAX_VALUE, 0, false);
        Map<Long, Long> backlogs = new HashMap<>();
        long backlogStart = 0;
        for (int left = in.hasMore() ? in.integer() : 0; left > 0; left--) {
            long key = in.fixed64();
            backlogStart += in.number();
            in.number();
            if (Math.max(backlogStart, logStartOffset) < frontier) {
                backlogs.put(key, Math.max(backlogStart, logStartOffset));
            }
        }
        return new QueueProgress(finished, List.copyOf(ranges), Map.copyOf(backlogs));
    }

    /** For a queue without backlogs. */
    public boolean isUnfinished(long offset) {
        return unfinished.stream()
                .anyMatch(range -> range.startOffset() <= offset && offset < range.endOffset());
    }

    private static void add(
            List<Range> ranges, long start, long end, int deliveries, boolean isDeadLetter) {
        if (start >= end) {
            return;
        }
        boolean continues =
                !ranges.isEmpty()
                        && ranges.getLast().endOffset() == start
                        && ranges.getLast().deliveries() == deliveries
                        && ranges.getLast().isDeadLetter() == isDeadLetter;
        long from = continues ? ranges.removeLast().startOffset() : start;
        ranges.add(new Range(from, end, deliveries, isDeadLetter));
    }
}
