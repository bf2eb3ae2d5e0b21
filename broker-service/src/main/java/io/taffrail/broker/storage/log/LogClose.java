package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.journal.SyncTask;
import java.io.IOException;

/**
 * Leaves a log's files so that the next start need not read them. On the loop that owns the log.
 */
final class LogClose {

    private LogClose() {}

    /**
     * @param wasClean whether the log was opened without recovery
     */
    static void prepare(LogState state, LogSync sync, boolean wasClean) throws IOException {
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
        task.run();
        sync.complete(task);
    }
}
