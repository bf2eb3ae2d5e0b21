package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.runtime.Loop;

/** Makes the logs of one directory durable. */
public interface LogSyncs extends AutoCloseable {

    /**
     * Requests that everything in the log becomes durable. On the log's loop.
     *
     * @param onSynced runs on the loop each time the synced offset has moved, or a sync has met a
     *     full disk
     */
    void request(PartitionLog log, Loop loop, Runnable onSynced);

    /** Completes the syncs that have begun, and begins no more. */
    @Override
    void close();
}
