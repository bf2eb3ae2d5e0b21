package io.taffrail.kernel.runtime;

/** Counts the time that a thread works for a request against its client's quota. Any thread. */
public interface WorkTimer {

    WorkTimer NONE = new WorkTimer() {};

    /** Returns the argument for {@link #stop}. */
    default long start() {
        return 0;
    }

    default void stop(long startNs) {}
}
