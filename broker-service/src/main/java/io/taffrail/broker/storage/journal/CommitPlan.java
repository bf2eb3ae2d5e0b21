package io.taffrail.broker.storage.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Decides which logs are made durable through the journal. The journal writes their bytes a second
 * time, but into preallocated space, which takes a third of the time of syncing a file that has
 * grown. Sizes are fractions of a frame, so that a simulation with small frames takes every path.
 */
public final class CommitPlan {
    /**
     * A tail longer than this fraction of a frame is written only once, and synced in its own file.
     */
    private static final int LONG_TAIL_DIVISOR = 4;

    /** 12 kB of a 1 MB frame, so that a full batch of Kafka's producer is bulk data. */
    private static final int BULK_TAIL_DIVISOR = 85;

    // A sync in place costs as much as journaling 128 kB for the group and 24 kB for each file.
    private static final int GROUP_COST_DIVISOR = 8;
    private static final int FILE_COST_DIVISOR = 43;

    private final int roomBytes;

    /**
     * @param roomBytes the payload capacity of a journal frame
     */
    public CommitPlan(int roomBytes) {
        this.roomBytes = roomBytes;
    }

    public boolean isForJournal(SyncTask task) {
        LogTail tail = task.tail();
        return tail != null && tail.bytes() <= roomBytes / LONG_TAIL_DIVISOR;
    }

    /** Whether such a tail can be in a bulk group. Smaller writers never wait for one. */
    public boolean isBulk(int tailBytes) {
        return tailBytes >= roomBytes / BULK_TAIL_DIVISOR
                && tailBytes <= roomBytes / LONG_TAIL_DIVISOR;
    }

    /** The waiting syncs with bulk tails, or none if the journal is cheaper for them. */
    public <T> List<T> bulkGroup(List<T> waiting, Function<T, SyncTask> taskOf) {
        var group = new ArrayList<T>(0);
        long savedBytes = -roomBytes / GROUP_COST_DIVISOR;
        for (T each : waiting) {
            LogTail tail = taskOf.apply(each).tail();
            if (tail != null && isBulk(tail.bytes())) {
                group.add(each);
                savedBytes += tail.bytes() - roomBytes / FILE_COST_DIVISOR;
            }
        }
        return savedBytes > 0 ? group : List.of();
    }

    /** Splits the waiting syncs into frames, in order. */
    public <T> List<List<T>> frames(List<T> waiting, Function<T, SyncTask> taskOf) {
        var frames = new ArrayList<List<T>>();
        int from = 0;
        int room = roomBytes;
        for (int i = 0; i < waiting.size(); i++) {
            LogTail tail = taskOf.apply(waiting.get(i)).tail();
            int bytes = tail == null ? 0 : JournalFrame.sizeOf(tail);
            if (bytes > room && i > from) {
                frames.add(waiting.subList(from, i));
                from = i;
                room = roomBytes;
            }
            room -= bytes;
        }
        if (from < waiting.size()) {
            frames.add(waiting.subList(from, waiting.size()));
        }
        return frames;
    }
}
