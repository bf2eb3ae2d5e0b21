package io.taffrail.gateway.consume;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The open streams, with or without a group. On shutdown, a gateway closes them and waits until
 * they have ended, so that browsers continue at another gateway and groups do not wait for a
 * missing member. Thread-safe.
 */
public final class OpenStreams {

    private final Map<CompletableFuture<Void>, Runnable> open = new ConcurrentHashMap<>();
    private volatile boolean isEnding;

    /**
     * Registers a stream. The stream completes the returned future when it has ended and left its
     * group.
     *
     * @param stop requests the stream to stop
     */
    public CompletableFuture<Void> opened(Runnable stop) {
        var left = new CompletableFuture<Void>();
        open.put(left, stop);
        left.whenComplete((_, _) -> open.remove(left));
        if (isEnding) {
            stop.run();
        }
        return left;
    }

    /** Called before the gateway closes its sockets. Streams that begin later end at once. */
    public void announceEnd() {
        isEnding = true;
    }

    public boolean isEnding() {
        return isEnding;
    }

    /**
     * Stops all streams, including those that start later, and waits until they have left or the
     * timeout expires.
     */
    public void endAll(long timeoutMs) {
        announceEnd();
        open.values().forEach(Runnable::run);
        CompletableFuture.allOf(open.keySet().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }
}
