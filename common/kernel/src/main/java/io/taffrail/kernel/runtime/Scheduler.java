package io.taffrail.kernel.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs and delays the steps of code that never blocks. Unlike a {@link Loop}, it may run several
 * tasks at once. A simulation supplies its own, in virtual time.
 */
public interface Scheduler extends Executor {

    /** Runs each task on a virtual thread, so that a long one delays no network thread. */
    Scheduler SYSTEM = new SystemScheduler();

    /** Completes the future with the value, unless it is complete by then, and returns it. */
    <T> CompletableFuture<T> completeAfter(long delayMs, CompletableFuture<T> future, T value);

    /** Starts a step after a delay. */
    default <T> CompletableFuture<T> after(long delayMs, Supplier<CompletableFuture<T>> step) {
        return completeAfter(delayMs, new CompletableFuture<>(), step)
                .thenComposeAsync(Supplier::get, this);
    }
}
