package io.taffrail.gateway.stream;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs many short tasks on few threads, because starting a thread for each of a thousand
 * subscribers costs about as much as preparing their frames. A task may still block: while any
 * others wait, one more thread is about to start.
 */
final class RunQueue implements Executor {

    /** Virtual threads are not preempted, so each leaves its processor after this many. */
    private static final int TASKS_PER_THREAD = 64;

    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isThreadStarting = new AtomicBoolean();

    /**
     * @param threads starts a thread for each task
     */
    RunQueue(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        startThread();
    }

    private void startThread() {
        if (!isThreadStarting.get() && isThreadStarting.compareAndSet(false, true)) {
            threads.execute(this::runSome);
        }
    }

    private void runSome() {
        isThreadStarting.set(false);
        for (int i = 0; i < TASKS_PER_THREAD && !Thread.currentThread().isInterrupted(); i++) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            if (!tasks.isEmpty()) {
                startThread();
            }
            task.run();
        }
    }
}
