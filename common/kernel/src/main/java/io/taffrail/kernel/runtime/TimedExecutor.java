package io.taffrail.kernel.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Runs tasks on one thread, now or after a delay. */
public interface TimedExecutor extends Executor {

    /** Runs the task once {@code delayMs} have passed, unless it is cancelled. */
    Loop.Timer schedule(long delayMs, Runnable task);

    /**
     * Like {@link CompletableFuture#completeOnTimeout}, but in this executor's time. Any thread.
     */
    default <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long timeoutMs) {
        execute(() -> {
            Loop.Timer timer = schedule(timeoutMs, () -> future.complete(value));
            future.whenComplete((_, _) -> execute(timer::cancel));
        });
        return future;
    }
}
