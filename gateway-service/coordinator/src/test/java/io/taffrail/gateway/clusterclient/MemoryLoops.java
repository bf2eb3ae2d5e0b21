package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.Loop.Timer;
import io.taffrail.kernel.runtime.ThreadLoop;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The event loops of all nodes of a {@link MemoryCluster}, which run one task at a time. In real
 * time they share one thread. In virtual time the caller runs them, and timers above 1 ms fire only
 * while it waits for a result or advances the time.
 */
final class MemoryLoops implements Clock, AutoCloseable {
    private static final long WAIT_MS_MAX = 60_000;
    private static final long MS = 1_000_000;

    private final @Nullable ThreadLoop thread;
    private final Clock base;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Runnable> afterTasks = new ArrayDeque<>();
    private final Queue<VirtualTimer> timers =
            new PriorityQueue<>(
                    Comparator.comparingLong(VirtualTimer::dueNs)
                            .thenComparingLong(VirtualTimer::number));
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private boolean isBusy;
    private long timerCount;
    private volatile @Nullable Thread runner;
    private volatile @Nullable Loop current;
    private volatile long virtualNs;

    private record VirtualTimer(long dueNs, long number, Runnable action) {}

    /**
     * @param base the clock, to which the virtual time that has passed is added
     */
    MemoryLoops(boolean isVirtual, Clock base) {
        this.base = base;
        thread = isVirtual ? null : new ThreadLoop("memory-cluster", 1, base, failures::add);
    }

    @Override
    public long nowMs() {
        return base.nowMs() + virtualNs / MS;
    }

    @Override
    public long nanoTime() {
        return thread == null ? virtualNs : base.nanoTime();
    }

    Loop newLoop() {
        return new NodeLoop();
    }

    /** Runs the task once no loop has any other work. */
    void whenSettled(Runnable task) {
        submit(afterTasks, task);
    }

    /** Returns once no loop has any work. */
    void settle() {
        var settled = new CompletableFuture<Void>();
        whenSettled(() -> settled.complete(null));
        join(settled);
    }

    <T> T join(CompletableFuture<T> result) {
        if (runner == Thread.currentThread() && !result.isDone()) {
            throw new IllegalStateException("a task of the cluster cannot wait for the cluster");
        }
        if (thread == null) {
            runTimersUntil(result::isDone, WAIT_MS_MAX);
        }
        try {
            return result.get(thread == null ? 0 : WAIT_MS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError("no result from the cluster; failed tasks: " + failures, e);
        }
    }

    /** Advances virtual time. */
    void advance(long ms) {
        runTimersUntil(() -> false, ms);
    }

    private void runTimersUntil(BooleanSupplier isDone, long msMax) {
        long endNs = virtualNs + msMax * MS;
        while (!isDone.getAsBoolean() && virtualNs < endNs) {
            nextTimer(endNs).run();
        }
    }

    private synchronized Runnable nextTimer(long endNs) {
        boolean isDue = !timers.isEmpty() && timers.element().dueNs() <= endNs;
        virtualNs = isDue ? timers.element().dueNs() : endNs;
        return isDue ? timers.remove().action() : () -> {};
    }

    private synchronized void addTimer(long delayMs, Runnable action) {
        timers.add(new VirtualTimer(virtualNs + Math.max(0, delayMs) * MS, timerCount++, action));
    }

    private void submit(Queue<Runnable> queue, Runnable task) {
        synchronized (this) {
            queue.add(task);
            if (isBusy) {
                return;
            }
            isBusy = true;
        }
        if (thread == null) {
            runTasks();
        } else {
            thread.execute(this::runTasks);
        }
    }

    private void runTasks() {
        for (Runnable task = nextTask(); task != null; task = nextTask()) {
            try {
                task.run();
            } catch (RuntimeException | AssertionError | LinkageError e) {
                failures.add(e);
            }
        }
    }

    private synchronized @Nullable Runnable nextTask() {
        Runnable task = tasks.isEmpty() ? afterTasks.poll() : tasks.remove();
        isBusy = task != null;
        runner = isBusy ? Thread.currentThread() : null;
        current = null;
        return task;
    }

    /** Fails if any task has failed. */
    @Override
    public void close() {
        if (thread != null) {
            thread.close();
        }
        if (!failures.isEmpty()) {
            throw new AssertionError("a task of the cluster failed", failures.getFirst());
        }
    }

    private final class NodeLoop implements Loop {
        private volatile boolean isClosed;

        @Override
        public void execute(Runnable task) {
            submit(
                    tasks,
                    () -> {
                        if (!isClosed) {
                            current = this;
                            task.run();
                        }
                    });
        }

        @Override
        public boolean offer(Runnable task) {
            execute(task);
            return true;
        }

        @Override
        public void whenIdle(Runnable task) {
            execute(task);
        }

        @Override
        public Timer schedule(long delayMs, Runnable task) {
            var pending = new AtomicReference<Runnable>(task);
            Runnable fire = () -> execute(() -> pending.get().run());
            if (thread == null && delayMs <= 1) {
                fire.run();
            } else if (thread == null) {
                addTimer(delayMs, fire);
            } else {
                thread.schedule(delayMs, fire);
            }
            return () -> pending.set(() -> {});
        }

        @Override
        public boolean isCurrent() {
            return runner == Thread.currentThread() && current == this;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
