package io.taffrail.broker.tier;

import io.taffrail.broker.replication.ByteRate;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Starts transfers in order, each when a {@link ByteRate} allows it. Thread-safe. */
final class TransferQueue {
    /** A changed rate applies within this time. */
    private static final long WAIT_MS_MAX = 1_000;

    /** A timer is no more precise than this. */
    private static final long WAIT_MS_MIN = 10;

    private record Transfer(long bytes, CompletableFuture<Void> granted) {}

    private final LongSupplier bytesPerSecond;
    private final ByteRate rate;
    private final Loop timers;
    private final Deque<Transfer> waiting = new ArrayDeque<>();
    private boolean hasTimer;

    TransferQueue(LongSupplier bytesPerSecond, Clock clock, Loop timers) {
        this.bytesPerSecond = bytesPerSecond;
        this.rate = new ByteRate(clock);
        this.timers = timers;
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
            rate.limit(bytesPerSecond.getAsLong());
            while (!waiting.isEmpty() && rate.waitMs() <= WAIT_MS_MIN) {
                granted.add(waiting.element());
                rate.used(waiting.remove().bytes);
            }
            hasTimer &= !isTimer;
            if (!waiting.isEmpty() && !hasTimer) {
                hasTimer = true;
                timers.schedule(Math.min(WAIT_MS_MAX, rate.waitMs()), () -> grant(true));
            }
        }
        granted.forEach(each -> each.granted.complete(null));
    }
}
