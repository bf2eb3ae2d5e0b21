package io.taffrail.kernel.runtime;

/** Wall-clock and monotonic time. It is injected so that a simulation can control both. */
public interface Clock {

    /** Milliseconds since the epoch; may jump when the machine's clock is set. */
    long nowMs();

    /** A monotonic reading in nanoseconds, for measuring durations only. */
    long nanoTime();

    /** The system clock. No other code reads it directly. */
    static Clock system() {
        return SystemClock.INSTANCE;
    }
}
