package io.taffrail.kernel.runtime;

/** Wall-clock and monotonic time. It is injected so that a simulation can control both. */
public interface Clock {

    /**
     * Milliseconds since the epoch, for times that are stored, shown or compared between processes.
     * It steps in either direction when the machine's clock is set.
     */
    long nowMs();

    /** A monotonic reading in nanoseconds, for measuring durations only. */
    long nanoTime();

    /** {@link #nanoTime} in milliseconds. Its origin is arbitrary, so 0 does not mean "never". */
    default long stopwatchMs() {
        return Math.floorDiv(nanoTime(), 1_000_000);
    }

    default Moment now() {
        return new Moment(nowMs(), stopwatchMs());
    }

    /** The system clock. No other code reads it directly. */
    static Clock system() {
        return SystemClock.INSTANCE;
    }
}
