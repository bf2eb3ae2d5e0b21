package io.taffrail.broker.api;

import io.taffrail.broker.partition.PendingFetches;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A registration in a partition's pending fetches that persists across the requests of a session
 * and is renewed only after it has fired. It can fire on any thread; one request at a time
 * registers it.
 */
final class FetchWatch {

    private final Runnable onGrown;
    private final Runnable wake = this::wake;
    private final AtomicReference<@Nullable PendingFetches> registeredWith =
            new AtomicReference<>();

    /**
     * @param onGrown called on the partition's loop, so it must be fast
     */
    FetchWatch(Runnable onGrown) {
        this.onGrown = onGrown;
    }

    /** Registers unless already registered. Call before the read that may find nothing. */
    void register(PendingFetches waiting) {
        if (registeredWith.compareAndSet(null, waiting)) {
            waiting.add(wake);
        }
    }

    void unregister() {
        PendingFetches waiting = registeredWith.getAndSet(null);
        if (waiting != null) {
            waiting.remove(wake);
        }
    }

    private void wake() {
        registeredWith.set(null);
        onGrown.run();
    }
}
