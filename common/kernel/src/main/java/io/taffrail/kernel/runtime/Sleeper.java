package io.taffrail.kernel.runtime;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** Blocks a virtual thread between two attempts. A simulation supplies its own, in virtual time. */
@FunctionalInterface
public interface Sleeper {

    /** Adds up to 20% of jitter, so that requests that failed together do not retry together. */
    Sleeper SYSTEM =
            ms ->
                    LockSupport.parkNanos(
                            ms * ThreadLocalRandom.current().nextLong(1_000_000, 1_200_000));

    /** Returns early when the thread is interrupted, and leaves it interrupted. */
    void sleep(long ms);
}
