package io.taffrail.kernel.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Starts and blocks virtual threads. A simulation supplies its own, in virtual time. */
@FunctionalInterface
public interface Sleeper {

    /** Adds up to 20% of jitter, so that requests that failed together do not retry together. */
    Sleeper SYSTEM =
            ms ->
                    LockSupport.parkNanos(
                            ms * ThreadLocalRandom.current().nextLong(1_000_000, 1_200_000));

    /** Returns early when the thread is interrupted, and leaves it interrupted. */
    void sleep(long ms);

    /** Runs a task that may block. */
    default void start(Runnable task) {
        Thread.ofVirtual().name("reader").start(task);
    }

    /** Waits until the future is complete or the time has passed; the future is not changed. */
    default void await(CompletableFuture<?> future, long timeoutMs) {
        future.handle((_, _) -> true)
                .completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }
}
