package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.runtime.Loop;

/** Makes the logs of one directory durable. */
public interface LogSyncs extends AutoCloseable {

    /**
     * Requests a sync of the whole log. Call on the log's loop.
     *
     * @param onSynced runs on the loop each time the synced offset may have advanced or a sync has
     *     failed on a full disk
     */
    void request(PartitionLog log, Loop loop, Runnable onSynced);

    /** Completes the syncs in progress, and starts no more. */
    @Override
    void close();
}
