package io.taffrail.gateway.lag;

import io.taffrail.kernel.fault.Rejection;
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
    private @Nullable Update newest;
    private boolean wasServed;
    private boolean isClosed;

    /** The result of a round. */
    public sealed interface Update {

        /**
         * Groups by name.
         *
         * @param unavailable existing groups whose coordinator did not respond
         */
        record Groups(Map<String, WatchedGroup> groups, Set<String> unavailable)
                implements Update {}

        /** The watch has ended with an error. */
        record Nothing(Rejection why) implements Update {}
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
     *
     * @return null if the watch has ended
     */
    public synchronized @Nullable Update take() throws InterruptedException {
        while (newest == null && !isClosed) {
            wait();
        }
        Update update = isClosed ? null : newest;
        newest = null;
        return update;
    }

    synchronized void offer(Update update) {
        newest = update;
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
