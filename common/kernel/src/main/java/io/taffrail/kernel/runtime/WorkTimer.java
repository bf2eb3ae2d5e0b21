package io.taffrail.kernel.runtime;

/** Charges the thread time spent on a request to the client's quota. Any thread may call it. */
public interface WorkTimer {

    WorkTimer NONE = new WorkTimer() {};

    /** Returns the argument for {@link #stop}. */
    default long start() {
        return 0;
    }

    default void stop(long startNs) {}
}
