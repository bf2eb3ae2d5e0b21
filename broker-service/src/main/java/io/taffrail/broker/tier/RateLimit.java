package io.taffrail.broker.tier;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Starts transfers in order, each when the earlier ones have been paid for at the current rate.
 * Thread-safe.
 */
final class RateLimit {
    /** A changed rate applies within this time. */
    private static final long WAIT_MS_MAX = 1_000;

    private record Transfer(long bytes, CompletableFuture<Void> granted) {}

    private final LongSupplier bytesPerSecond;
    private final Clock clock;
    private final Loop timers;
    private final Deque<Transfer> waiting = new ArrayDeque<>();
    private double owedBytes;
    private long paidMs;
    private boolean hasTimer;

    RateLimit(LongSupplier bytesPerSecond, Clock clock, Loop timers) {
        this.bytesPerSecond = bytesPerSecond;
        this.clock = clock;
        this.timers = timers;
        this.paidMs = clock.stopwatchMs();
    }

    /** Completes on any thread when the transfer may start. */
    CompletableFuture<Void> acquire(long bytes) {
        var transfer = new Transfer(bytes, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(transfer);
        }
        grant(false);
        return transfer.granted;
    }

    private void grant(boolean isTimer) {
        var granted = new ArrayList<Transfer>();
        synchronized (this) {
            double bytesPerMs = bytesPerSecond.getAsLong() / 1e3;
            long nowMs = clock.stopwatchMs();
            owedBytes = Math.max(0, owedBytes - (nowMs - paidMs) * bytesPerMs);
            paidMs = nowMs;
            // A timer is no more precise than this.
            while (!waiting.isEmpty() && owedBytes <= 10 * bytesPerMs) {
                granted.add(waiting.element());
                owedBytes += waiting.remove().bytes;
            }
            hasTimer &= !isTimer;
            if (!waiting.isEmpty() && !hasTimer) {
                hasTimer = true;
                timers.schedule(
                        Math.min(WAIT_MS_MAX, (long) (owedBytes / bytesPerMs)), () -> grant(true));
            }
        }
        granted.forEach(each -> each.granted.complete(null));
    }
}
