package io.taffrail.broker.storage;

import java.io.IOException;

/**
 * Lowers the recovery point on disk before a log is cut, and has the journal forget the log. A
 * crash could otherwise leave a log that is half its old and half its new self before a point up to
 * which everything counts as whole.
 */
public interface BeforeCut {
    void lowerRecoveryPoint(long offset) throws IOException;

    /** Lowers only the offset up to which the log counts as compacted; durable on return. */
    void lowerCleanOffset(long offset) throws IOException;

    /** Has the journal alone forget the log as it is now; any thread. */
    void forgetLog() throws IOException;
}
