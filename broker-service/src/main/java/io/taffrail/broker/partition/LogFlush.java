package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.runtime.Loop;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a log is synced. With {@code flush.messages} set to 1 it syncs immediately, because
 * acknowledgements wait for it. Otherwise it syncs when that many records are unsynced or the
 * oldest has been unsynced for {@code flush.ms}, whichever comes first. A new log start offset is
 * always synced immediately. {@link Partition#maintain} syncs the remainder.
 *
 * <p>Confined to the partition's loop.
 */
final class LogFlush {

    private final LogStore store;
    private final Loop loop;
    private final Runnable onSynced;
    private Loop.@Nullable Timer timer;

    /**
     * @param onSynced called on the loop each time that more of the log is durable
     */
    LogFlush(LogStore store, Loop loop, Runnable onSynced) {
        this.store = store;
        this.loop = loop;
        this.onSynced = onSynced;
    }

    /** Call when the log has grown or its start offset has moved. */
    void onAppended(PartitionLog log) {
        LogView view = log.view();
        LogConfig config = log.config();
        long unsynced = view.endOffset() - view.syncedOffset();
        if (unsynced >= config.flushMessages()
                || log.syncedStartOffset() != view.logStartOffset()) {
            syncNow(log);
        } else if (unsynced > 0 && config.flushMs() < Long.MAX_VALUE && timer == null) {
            timer = loop.schedule(config.flushMs(), () -> syncNow(log));
        }
    }

    /** Syncs the log if it is dirty. Appends made during the sync are handled afterwards. */
    void syncNow(PartitionLog log) {
        cancel();
        if (log.isDirty()) {
            store.sync(log, loop, () -> afterSync(log));
        }
    }

    /** Acknowledgements may be waiting for records that were written during the sync. */
    private void afterSync(PartitionLog log) {
        onSynced.run();
        if (log.isSyncWaitingForSpace()) {
            // A retry is already scheduled.
            return;
        }
        if (log.config().isSyncedBeforeAck()) {
            syncNow(log);
        } else {
            onAppended(log);
        }
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
