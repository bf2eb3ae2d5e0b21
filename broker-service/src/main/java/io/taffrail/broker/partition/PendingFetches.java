package io.taffrail.broker.partition;

import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The fetches that wait for a partition to grow. Any thread may add and remove them. The
 * partition's loop wakes all of them at once, and a fetch that needs more data registers again. A
 * fetch registers before it reads the view and decides to wait, so no append is missed.
 */
public final class PendingFetches {

    private final ConcurrentLinkedQueue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private volatile boolean hasReaders;

    /**
     * @param wake called on the partition's loop, so it must be fast
     */
    public void add(Runnable wake) {
        waiting.add(wake);
    }

    public void remove(Runnable wake) {
        waiting.remove(wake);
    }

    /** Records that consumers were redirected to the followers that wait here. */
    public void markHasReaders() {
        hasReaders = true;
    }

    /**
     * Whether the waiting followers serve consumers and therefore need the high watermark
     * immediately. That costs one additional request per advance.
     */
    public boolean hasReaders() {
        return hasReaders;
    }

    void wakeAll() {
        for (Runnable wake = waiting.poll(); wake != null; wake = waiting.poll()) {
            wake.run();
        }
    }
}
