package io.taffrail.broker.partition;

import java.io.IOException;

/**
 * The previous log with this name has not been deleted yet; the deletion waits for a sync to
 * finish.
 */
public final class LogDeletionPendingException extends IOException {

    private static final long serialVersionUID = 1L;

    public LogDeletionPendingException(PartitionId id) {
        super("the previous log of " + id + " on this broker is being deleted: retry");
    }
}
