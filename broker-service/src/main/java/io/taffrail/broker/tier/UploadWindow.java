package io.taffrail.broker.tier;

import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Limits the bytes that a broker uploads at a time to what its link carries in about five seconds,
 * so that no request reaches its deadline because of the others or of its own size. Thread-safe.
 */
final class UploadWindow {
    private static final long TARGET_MS = 5_000;
    private static final int BYTES_MIN = 64 << 10;
    private static final int BYTES_MAX = 32 << 20;
    private static final int BYTES_AT_START = 5 << 20;

    private record Waiter(long bytes, CompletableFuture<Void> granted) {}

    private final Clock clock;
    private final Deque<Waiter> waiting = new ArrayDeque<>();
    private long windowBytes = BYTES_AT_START;
    private long takenBytes;

    UploadWindow(Clock clock) {
        this.clock = clock;
    }

    /** No object should be larger than this now. */
    synchronized int bytes() {
        return (int) windowBytes;
    }

    /** Completes on any thread, in order. Call {@link #release} afterwards. */
    CompletableFuture<Void> acquire(long bytes) {
        var waiter = new Waiter(bytes, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(waiter);
        }
        release(0);
        return waiter.granted;
    }

    void release(long bytes) {
        var granted = new ArrayList<Waiter>();
        synchronized (this) {
            takenBytes -= bytes;
            while (!waiting.isEmpty()
                    && (takenBytes == 0 || takenBytes + waiting.element().bytes <= windowBytes)) {
                takenBytes += waiting.element().bytes;
                granted.add(waiting.remove());
            }
        }
        granted.forEach(each -> each.granted.complete(null));
    }

    /** Adapts the window to a request that has just been sent with acquired bytes. */
    synchronized CompletableFuture<Void> measured(CompletableFuture<Void> request) {
        long beganMs = clock.stopwatchMs();
        long sharedBytes = takenBytes;
        return request.whenComplete(
                (_, failure) -> adapt(clock.stopwatchMs() - beganMs, sharedBytes, failure == null));
    }

    private synchronized void adapt(long elapsedMs, long sharedBytes, boolean hasSucceeded) {
        long carriedBytes = Math.max(sharedBytes, takenBytes) * TARGET_MS / Math.max(1, elapsedMs);
        if (elapsedMs > TARGET_MS) {
            // A request that has failed shows only that the link is slower than this.
            windowBytes =
                    Math.clamp(
                            hasSucceeded ? carriedBytes : carriedBytes / 2, BYTES_MIN, windowBytes);
        } else if (hasSucceeded) {
            windowBytes =
                    Math.clamp(carriedBytes, windowBytes, Math.min(BYTES_MAX, 2 * windowBytes));
        }
    }
}
