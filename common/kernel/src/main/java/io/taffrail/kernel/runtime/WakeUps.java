package io.taffrail.kernel.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Lets a task of a {@link ThreadLoop} queue many items for another thread and wake it once. If it
 * were woken for the first item, that thread would handle only that item and go back to sleep.
 */
public final class WakeUps {
    private static final Runnable NOTHING = () -> {};

    private WakeUps() {}

    /**
     * Submits an empty task to the executor when the current task ends.
     *
     * @return false, without doing anything, if the current thread is not a loop thread
     */
    public static boolean afterTask(Executor sleeper) {
        if (!(Thread.currentThread() instanceof LoopThread thread)) {
            return false;
        }
        if (!thread.sleepers.contains(sleeper)) {
            thread.sleepers.add(sleeper);
        }
        return true;
    }

    static final class LoopThread extends Thread {
        private final List<Executor> sleepers = new ArrayList<>();

        LoopThread(Runnable work, String name) {
            super(work, name);
        }

        void wakeAll() {
            while (!sleepers.isEmpty()) {
                try {
                    sleepers.removeLast().execute(NOTHING);
                } catch (RejectedExecutionException closed) {
                    // The executor drained its queue when it closed.
                }
            }
        }
    }
}
