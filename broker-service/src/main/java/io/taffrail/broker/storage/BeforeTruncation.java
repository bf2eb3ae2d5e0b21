package io.taffrail.broker.storage;

import java.io.IOException;

/**
 * Lowers the recovery point on disk and invalidates the log's journal entries before the log is
 * truncated. Otherwise a crash could leave a mix of old and new data below the recovery point,
 * where everything is assumed to be intact.
 */
public interface BeforeTruncation {
    void lowerRecoveryPoint(long offset) throws IOException;

    /** Lowers only the offset up to which the log counts as compacted; durable on return. */
    void lowerCleanOffset(long offset) throws IOException;

    /** Invalidates only the log's current journal entries. Thread-safe. */
    void forgetLog() throws IOException;

    /** Has the records that the log has dropped so far overwritten in the journal. */
    void eraseJournal();
}
