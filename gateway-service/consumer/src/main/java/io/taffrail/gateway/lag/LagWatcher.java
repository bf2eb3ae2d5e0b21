package io.taffrail.gateway.lag;

import io.taffrail.kernel.fault.Rejected;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the latest lag of the watched groups whenever it is ready. A slow watcher skips older
 * results, and does not delay the others.
 */
public final class LagWatcher implements AutoCloseable {

    private final @Nullable String group;
    private final Consumer<LagWatcher> onClose;
    private @Nullable Seen newest;
    private boolean wasServed;
    private boolean isClosed;

    /** The result of a round. */
    public sealed interface Seen {

        /**
         * Groups by name.
         * @param silent existing groups whose coordinator did not respond
         */
        record Groups(Map<String, WatchedGroup> groups, Set<String> silent) implements Seen {}

        /** The watch has ended with an error. */
        record Nothing(Rejected why) implements Seen {}
    }

    LagWatcher(@Nullable String group, Consumer<LagWatcher> onClose) {
        this.group = group;
        this.onClose = onClose;
    }

    /** The watched group, or null for all groups. */
    public @Nullable String group() {
        return group;
    }

    /**
     * Waits for a result that is newer than the previous one.
     * @return null if the watch has ended
     */
    public synchronized @Nullable Seen take() throws InterruptedException {
        while (newest == null && !isClosed) {
            wait();
        }
        Seen seen = isClosed ? null : newest;
        newest = null;
        return seen;
    }

    synchronized void offer(Seen seen) {
        newest = seen;
        wasServed = true;
        notifyAll();
    }

    synchronized boolean wasServed() {
        return wasServed;
    }

    /** Ends the watch. Thread-safe and idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            notifyAll();
        }
        onClose.accept(this);
    }
}
