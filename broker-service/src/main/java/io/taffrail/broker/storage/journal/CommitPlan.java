package io.taffrail.broker.storage.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Decides which logs are made durable through the journal. The journal writes their bytes a second
 * time, but into preallocated space, which takes a third of the time of syncing a file that has
 * grown.
 */
public final class CommitPlan {
    /**
     * A tail longer than this fraction of a frame is written only once, and synced in its own file.
     */
    private static final int LONG_TAIL_DIVISOR = 4;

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
