package io.taffrail.kernel.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Lets a task of a {@link ThreadLoop} queue much work for another thread and wake it once. Woken
 * for the first item, that thread would handle it alone and go back to sleep.
 */
public final class WakeUps {
    private static final Runnable NOTHING = () -> {};

    private WakeUps() {}

    /**
     * Gives the executor an empty task when the current task ends.
     *
     * @return false, and does nothing, unless this is the thread of a loop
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
                    // It ran its queue when it closed.
                }
            }
        }
    }
}
