package io.taffrail.gateway.rest.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next records of several partitions by their time, ties by partition and offset. The
 * records of one partition keep their order. It knows no more of a record than its place, time and
 * size. Pure.
 */
final class TimeMerge {

    private final PriorityQueue<Upcoming> heads =
            new PriorityQueue<>(
                    Comparator.comparingLong(Upcoming::timestamp)
                            .thenComparingInt(Upcoming::partition));
    private final List<Upcoming> unknown = new ArrayList<>();
    private final List<Upcoming> chosen = new ArrayList<>();
    private long chosenBytes;

    /** The next records of one partition, as far as they are known. */
    static final class Upcoming {
        private final int partition;
        private long[] offsets = new long[16];
        private long[] timestamps = new long[16];
        private int[] sizes = new int[16];
        private int count;
        private int at;
        private long nextOffset;
        private boolean isAtEnd;

        /**
         * @param partition its place in the order of partitions
         * @param nextOffset the first offset that was not looked at
         */
        Upcoming(int partition, long nextOffset) {
            this.partition = partition;
            this.nextOffset = nextOffset;
        }

        void add(long offset, long timestamp, int size) {
            if (count == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * count);
                timestamps = Arrays.copyOf(timestamps, 2 * count);
                sizes = Arrays.copyOf(sizes, 2 * count);
            }
            offsets[count] = offset;
            timestamps[count] = timestamp;
            sizes[count++] = size;
        }

        /** All records before that offset were looked at. */
        void lookedUpTo(long offset, boolean isLast) {
            nextOffset = offset;
            isAtEnd = isLast;
        }

        int partition() {
            return partition;
        }

        int count() {
            return count;
        }

        long nextOffset() {
            return nextOffset;
        }

        private long timestamp() {
            return timestamps[at];
        }

        /** The offset of the first record that was not chosen. */
        long position() {
            return at < count ? offsets[at] : nextOffset;
        }
    }

    TimeMerge(List<Upcoming> partitions) {
        unknown.addAll(partitions);
    }

    /**
     * A partition whose next record must be known before another one can be chosen, or null. The
     * caller adds records to it, or says that there are none, and gives it back.
     */
    @Nullable Upcoming wanted() {
        return unknown.isEmpty() ? null : unknown.removeLast();
    }

    void giveBack(Upcoming partition) {
        if (partition.at < partition.count) {
            heads.add(partition);
        } else if (!partition.isAtEnd) {
            unknown.add(partition);
        }
    }

    /**
     * Chooses the oldest of the next records.
     *
     * @return false when there is none
     */
    boolean choose() {
        Upcoming oldest = heads.poll();
        if (oldest == null) {
            return false;
        }
        chosen.add(oldest);
        chosenBytes += oldest.sizes[oldest.at++];
        if (oldest.at == oldest.count) {
            oldest.at = 0;
            oldest.count = 0;
        }
        giveBack(oldest);
        return true;
    }

    /** The partition of each record that was chosen, in the order of the records. */
    List<Upcoming> chosen() {
        return chosen;
    }

    long chosenBytes() {
        return chosenBytes;
    }
}
