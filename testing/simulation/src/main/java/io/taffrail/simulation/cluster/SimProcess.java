package io.taffrail.simulation.cluster;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * One run of a node's process. While it is paused, due tasks are held, and they run in order when
 * it resumes. After it is killed, none of its tasks run. A restart creates a new process.
 */
public final class SimProcess {

    private final SimScheduler scheduler;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private Runnable onKill = () -> {};
    private boolean isPaused;
    private boolean isAlive = true;

    public SimProcess(SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Passes the task to {@link #run} after the given number of nanoseconds. */
    public void after(long delayNs, Runnable task) {
        scheduler.after(delayNs, () -> run(task));
    }

    /**
     * Runs the task immediately, holds it if the process is paused, or drops it if the process is
     * dead.
     */
    public void run(Runnable task) {
        if (!isAlive) {
            return;
        }
        if (isPaused) {
            held.add(task);
        } else {
            task.run();
        }
    }

    public boolean isAlive() {
        return isAlive;
    }

    void onKill(Runnable action) {
        onKill = action;
    }

    public void pause() {
        isPaused = true;
    }

    /** Resumes the process. Held tasks run before any new task. */
    public void resume() {
        isPaused = false;
        while (isAlive && !isPaused) {
            Runnable task = held.poll();
            if (task == null) {
                return;
            }
            task.run();
        }
    }

    public void kill() {
        isAlive = false;
        held.clear();
        onKill.run();
    }
}
