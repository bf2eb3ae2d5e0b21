package io.taffrail.gateway.consume;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The streams that are being sent, alone or as a member of a group. A gateway that stops ends them
 * and waits until they have ended: a browser then goes on at another gateway, and a group does not
 * wait for a member that is gone. Any thread.
 */
public final class OpenStreams {

    private final Map<CompletableFuture<Void>, Runnable> open = new ConcurrentHashMap<>();
    private volatile boolean isEnding;

    /**
     * A stream begins; it completes what it gets when it has ended, and has left its group.
     *
     * @param stop has it end soon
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

    /** Ends all, also those that begin later, and waits until they have left, or for that long. */
    public void endAll(long timeoutMs) {
        announceEnd();
        open.values().forEach(Runnable::run);
        CompletableFuture.allOf(open.keySet().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }
}
