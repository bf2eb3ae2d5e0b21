package io.taffrail.kernel.runtime;

/**
 * An event loop: one thread that runs tasks one at a time, in submission order. Only that thread
 * accesses the loop's state, so the state needs no lock.
 */
public interface Loop extends TimedExecutor {

    /**
     * Queues a task unless the mailbox is full. A caller that gets {@code false} must apply
     * backpressure to the sender.
     *
     * @return whether the task was queued
     */
    boolean offer(Runnable task);

    /**
     * Queues a task regardless of the mailbox limit. Use it only to complete work that was admitted
     * through {@link #offer}, which limits the number of such tasks.
     */
    @Override
    void execute(Runnable task);

    /**
     * Runs the task on this loop after all tasks that are currently queued, before the loop sleeps.
     */
    void whenIdle(Runnable task);

    boolean isCurrent();

    /** Stops after the task that is running; queued tasks and timers are dropped. */
    void close();

    /** A scheduled task that can be cancelled. */
    interface Timer {
        void cancel();
    }
}
