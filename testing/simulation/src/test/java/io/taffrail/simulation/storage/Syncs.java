package io.taffrail.simulation.storage;

import static io.taffrail.simulation.cluster.Violation.require;

import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the log in three separate steps, so that other actions can interleave: begin, run,
 * complete.
 */
final class Syncs {

    private final Stage stage;

    private @Nullable SyncTask running;
    private boolean isTaskDone;

    Syncs(Stage stage) {
        this.stage = stage;
    }

    boolean isIdle() {
        return running == null;
    }

    /** Whether a sync has begun but not run yet. */
    boolean isWaiting() {
        return running != null && !isTaskDone;
    }

    /** Drops the sync, because its process has ended. */
    void forget() {
        running = null;
    }

    void begin() {
        if (running == null) {
            running = stage.log().beginSync();
            isTaskDone = false;
        }
    }

    void run() {
        if (running != null && !isTaskDone) {
            try {
                commit(running);
                isTaskDone = true;
            } catch (DiskFullException e) {
                stage.log().abandonSync(running);
                running = null;
            } catch (IOException e) {
                fail(e);
            }
        }
    }

    /** Syncs through the journal if possible, otherwise through the log's own files. */
    private void commit(SyncTask task) throws IOException {
        Journal journal = stage.directory().journal();
        if (stage.random.nextInt(4) > 0 && journal.commit(List.of(task)) > 0) {
            stage.mark(Mark.JOURNALED);
            if (journal.needsCheckpoint()) {
                stage.mark(Mark.JOURNAL_FILE_FULL);
            }
        } else {
            task.run();
        }
        if (stage.poolBytes > 0 && journal.syncPiece() && stage.disk.preallocatedBytes() > 0) {
            stage.mark(Mark.WRITTEN_BEHIND);
        }
        if (stage.random.nextInt(6) == 0) {
            journal.syncOld();
            journal.grow();
        }
    }

    void complete() {
        if (running != null && isTaskDone && !stage.hasFailed()) {
            stage.log().completeSync(running);
            running = null;
            stage.model.synced(Math.max(stage.model.synced(), stage.view().syncedOffset()));
        }
    }

    void syncAll() {
        run();
        complete();
        begin();
        run();
        complete();
    }

    void checkpoint() {
        try {
            if (stage.random.nextInt(4) == 0) {
                erase();
            }
            stage.directory().volume().busyFiles().tick();
            if (stage.directory().checkpoint(name -> -1)) {
                stage.model.durableStart(stage.view().logStartOffset());
            }
        } catch (IOException e) {
            require(
                    stage.directory().isOffline(),
                    "a checkpoint failed and the directory serves on");
            fail(e);
        }
    }

    private void fail(IOException e) {
        stage.log().fail(e);
        running = null;
        stage.mark(Mark.SYNC_FAILED);
    }

    /** Erases the journal, as after the deletion of another log. */
    private void erase() {
        try {
            stage.directory().journal().requestErasure();
            while (stage.directory().journal().erase() && stage.random.nextInt(8) > 0) {
                // Sometimes other actions follow before the remaining steps.
            }
        } catch (IOException e) {
            fail(e);
        }
    }
}
