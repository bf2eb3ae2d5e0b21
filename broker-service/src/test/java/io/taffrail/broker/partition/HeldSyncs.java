package io.taffrail.broker.partition;

import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Starts syncs on request, and completes them when the test releases them. */
final class HeldSyncs extends UnusedStore {
    private @Nullable Runnable held;

    boolean isHeld() {
        return held != null;
    }

    void runHeld() {
        Runnable sync = held;
        held = null;
        sync.run();
    }

    @Override
    public void sync(PartitionLog log, Loop loop, Runnable onSynced) {
        SyncTask task = log.beginSync();
        if (task != null) {
            held =
                    () -> {
                        try {
                            task.run();
                        } catch (IOException e) {
                            throw new AssertionError(e);
                        }
                        log.completeSync(task);
                        onSynced.run();
                    };
        }
    }
}
