package io.taffrail.broker.storage.compact;

import java.io.IOException;

/**
 * The steps that give a compacted segment its final name. The compactor calls {@link #sync} before
 * each {@link #advance}, so that the log's loop does not wait for the disk.
 */
public interface SegmentSwap {
    /** False once the steps are done, or the log has taken them over. Thread-safe. */
    boolean isInProgress();

    /** Makes the last step durable. Thread-safe. */
    void sync() throws IOException;

    /** Does the next step, on the log's loop. */
    void advance() throws IOException;

    /** Leaves the remaining steps to the log. Thread-safe. */
    void abandon();
}
