package io.taffrail.gateway.rest.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Merges the records of several partitions by timestamp, breaking ties by partition and offset. The
 * records of one partition keep their order. Uses only each record's position, timestamp and size.
 * Deterministic, without I/O.
 */
final class TimeMerge {

    private final PriorityQueue<Upcoming> heads =
            new PriorityQueue<>(
                    Comparator.comparingLong(Upcoming::timestamp)
                            .thenComparingInt(Upcoming::partition));
    private final List<Upcoming> unscanned = new ArrayList<>();
    private final List<Upcoming> chosen = new ArrayList<>();
    private long chosenBytes;

    /** The upcoming records of one partition that have been scanned so far. */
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
         * @param partition the index in the list of partitions
         * @param nextOffset the first offset that has not been scanned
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

        /** Records that the partition has been scanned up to the offset, exclusive. */
        void scannedUpTo(long offset, boolean isLast) {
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
        unscanned.addAll(partitions);
    }

    /**
     * Returns a partition that must be scanned further before another record can be chosen, or
     * null. The caller adds records or marks the end, and then calls {@link #requeue}.
     */
    @Nullable Upcoming nextToScan() {
        return unscanned.isEmpty() ? null : unscanned.removeLast();
    }

    void requeue(Upcoming partition) {
        if (partition.at < partition.count) {
            heads.add(partition);
        } else if (!partition.isAtEnd) {
            unscanned.add(partition);
        }
    }

    /**
     * Chooses the upcoming record with the earliest timestamp.
     *
     * @return false if there is none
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
        requeue(oldest);
        return true;
    }

    /** The partition of each chosen record, in merge order. */
    List<Upcoming> chosen() {
        return chosen;
    }

    long chosenBytes() {
        return chosenBytes;
    }
}
