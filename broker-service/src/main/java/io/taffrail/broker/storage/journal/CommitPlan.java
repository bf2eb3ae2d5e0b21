package io.taffrail.broker.storage.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;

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

    /** 12 kB of a 1 MB frame, so that a full batch of Kafka's producer is large. */
    private static final int LARGE_TAIL_DIVISOR = 85;

    private final int roomBytes;
    private final IntPredicate isWrittenOnce;

    /**
     * @param roomBytes the payload capacity of a journal frame
     * @param isWrittenOnce gets the size of each large tail; see {@link WriteOnce}
     */
    public CommitPlan(int roomBytes, IntPredicate isWrittenOnce) {
        this.roomBytes = roomBytes;
        this.isWrittenOnce = isWrittenOnce;
    }

    public boolean isForJournal(SyncTask task) {
        LogTail tail = task.tail();
        if (tail == null || tail.bytes() < roomBytes / LARGE_TAIL_DIVISOR) {
            return tail != null;
        }
        return !isWrittenOnce.test(tail.bytes()) && tail.bytes() <= roomBytes / LONG_TAIL_DIVISOR;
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
