package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;

/**
 * Closes a log cleanly, so that the next start need not scan it. Call on the loop that owns the
 * log.
 */
final class LogClose {

    private LogClose() {}

    /**
     * @param wasClean whether the log was opened without recovery
     */
    static void prepare(LogState state, LogSync sync, boolean wasClean) throws IOException {
        state.finishChange();
        long wrongFromOffset = state.abortedCheck.wrongFromOffset();
        if (wrongFromOffset < state.endOffset) {
            // Not earlier: readers search the index without a lock.
            new ProducerRecovery(state).rebuild(wrongFromOffset);
            state.isTouched = true;
        }
        if (wasClean && !state.isTouched && !sync.isDirty()) {
            return;
        }
        state.active().seal();
        state.unsyncedSealed.add(state.active());
        state.deleteSnapshotsOutside(state.logStartOffset, state.endOffset);
        state.writeSnapshot();
        state.isDirectoryDirty = true;
        state.isTouched = true;
        SyncTask task = sync.begin();
        if (task == null) {
            throw new IllegalStateException(
                    "closing " + state.directory + " while it is being synced");
        }
        try {
            task.run();
        } catch (DiskFullException e) {
            sync.abandon(task);
            throw e;
        }
        sync.complete(task);
    }

    /**
     * Call after {@link #prepare} has failed on a full disk. The journal cannot sync the files once
     * they are closed.
     */
    static void syncRecords(LogState state) throws IOException {
        for (Segment segment : state.unsyncedSealed) {
            segment.settle();
        }
        state.active().settle();
    }
}
