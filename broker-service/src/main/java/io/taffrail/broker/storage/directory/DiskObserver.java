package io.taffrail.broker.storage.directory;

/**
 * Receives disk latencies and failures. Called on the thread that did the I/O, so it must be fast.
 */
public interface DiskObserver {

    DiskObserver NONE =
            new DiskObserver() {
                @Override
                public void onAppended(long tookNs) {}

                @Override
                public void onSynced(long tookNs) {}
            };

    /** A partition's appends of one loop iteration were validated and written. */
    void onAppended(long tookNs);

    /** A log was synced up to its end offset. */
    void onSynced(long tookNs);

    /** A log directory has failed, and is offline from now on. */
    default void onOffline(LogDirectory directory) {}
}
