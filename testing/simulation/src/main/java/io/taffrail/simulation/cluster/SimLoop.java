package io.taffrail.simulation.cluster;

import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * An event loop in virtual time. Tasks run in submission order, each as a separate event, so that
 * other nodes' events and the checks can run between any two.
 */
public final class SimLoop implements Loop {

    private static final long NANOS_PER_MS = 1_000_000;

    private final SimProcess process;
    private final int capacity;
    private final Queue<Runnable> mailbox = new ArrayDeque<>();
    private final List<Runnable> idle = new ArrayList<>();
    private boolean isTurnDue;
    private boolean isCurrent;
    private boolean isClosed;

    /**
     * @param capacity the number of queued tasks at which {@link #offer} rejects new ones
     */
    public SimLoop(SimProcess process, int capacity) {
        this.process = process;
        this.capacity = capacity;
    }

    @Override
    public boolean offer(Runnable task) {
        if (isClosed || mailbox.size() >= capacity) {
            return false;
        }
        execute(task);
        return true;
    }

    @Override
    public void execute(Runnable task) {
        if (!isClosed) {
            mailbox.add(task);
            scheduleTurn();
        }
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        var timer = new CancellableTask(task);
        process.after(Math.max(0, delayMs) * NANOS_PER_MS, () -> execute(timer));
        return timer;
    }

    /**
     * Checks for cancellation when it runs, because the process can pause after the task becomes
     * due.
     */
    private static final class CancellableTask implements Runnable, Timer {
        private final Runnable task;
        private boolean isCancelled;

        private CancellableTask(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (!isCancelled) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            isCancelled = true;
        }
    }

    @Override
    public void whenIdle(Runnable task) {
        if (!isClosed) {
            idle.add(task);
            scheduleTurn();
        }
    }

    @Override
    public boolean isCurrent() {
        return isCurrent;
    }

    @Override
    public void close() {
        isClosed = true;
        mailbox.clear();
        idle.clear();
    }

    private void scheduleTurn() {
        if (!isTurnDue) {
            isTurnDue = true;
            process.after(0, this::turn);
        }
    }

    private void turn() {
        isTurnDue = false;
        Runnable queued = mailbox.poll();
        Runnable task = queued != null || idle.isEmpty() ? queued : idle.removeFirst();
        if (task == null) {
            return;
        }
        if (!mailbox.isEmpty() || !idle.isEmpty()) {
            scheduleTurn();
        }
        isCurrent = true;
        try {
            task.run();
        } finally {
            isCurrent = false;
        }
    }
}
