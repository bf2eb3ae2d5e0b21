package io.taffrail.kernel.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * {@link Scheduler#SYSTEM}. Most of its timers are timeouts that are cancelled at once. {@code
 * completeOnTimeout} would wake its thread twice for each of them.
 */
final class SystemScheduler implements Scheduler {

    private static final long GUARD_MS = 1_000;

    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("step-timers").factory());
    private final AtomicBoolean isGuarded = new AtomicBoolean();

    SystemScheduler() {
        timers.setRemoveOnCancelPolicy(true);
    }

    @Override
    public void execute(Runnable task) {
        Thread.ofVirtual().name("step").start(task);
    }

    @Override
    public <T> CompletableFuture<T> completeAfter(
            long delayMs, CompletableFuture<T> future, T value) {
        if (future.isDone()) {
            return future;
        }
        // The thread is woken only for a new earliest timer, so an empty one goes first.
        if (delayMs > GUARD_MS && !isGuarded.getAndSet(true)) {
            var _ = timers.schedule(() -> isGuarded.set(false), GUARD_MS, TimeUnit.MILLISECONDS);
        }
        var timer = timers.schedule(() -> future.complete(value), delayMs, TimeUnit.MILLISECONDS);
        var _ = future.whenComplete((_, _) -> timer.cancel(false));
        return future;
    }
}
