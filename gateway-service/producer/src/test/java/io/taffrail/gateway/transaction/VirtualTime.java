package io.taffrail.gateway.transaction;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** A clock that advances when no task is ready, for loops that run on the test's thread. */
public final class VirtualTime implements Clock {

    private static final long START_MS = 1_700_000_000_000L;
    private static final long NS_PER_MS = 1_000_000;

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparing(Task::dueNs).thenComparing(Task::number));
    private long nowNs;
    private long number;

    private record Task(long dueNs, long number, Runnable what) {}

    private void add(long delayMs, Runnable what) {
        tasks.add(new Task(nowNs + delayMs * NS_PER_MS, number++, what));
    }

    /** Advances to the next task and runs it. */
    public boolean step() {
        Task next = tasks.poll();
        if (next != null) {
            nowNs = Math.max(nowNs, next.dueNs());
            next.what().run();
        }
        return next != null;
    }

    public void runUntil(BooleanSupplier isReached) {
        for (int i = 0; !isReached.getAsBoolean(); i++) {
            if (i == 5_000_000 || !step()) {
                throw new AssertionError("it is never reached");
            }
        }
    }

    @Override
    public long nowMs() {
        return START_MS + nowNs / NS_PER_MS;
    }

    @Override
    public long nanoTime() {
        return nowNs;
    }

    /** A loop in virtual time. Once closed, it runs no more tasks. */
    public final class SteppedLoop implements Loop {
        private boolean isClosed;

        @Override
        public boolean offer(Runnable task) {
            execute(task);
            return true;
        }

        @Override
        public void execute(Runnable task) {
            schedule(0, task);
        }

        @Override
        public Timer schedule(long delayMs, Runnable task) {
            var isOver = new boolean[1];
            add(
                    delayMs,
                    () -> {
                        if (!isClosed && !isOver[0]) {
                            task.run();
                        }
                    });
            return () -> isOver[0] = true;
        }

        @Override
        public void whenIdle(Runnable task) {
            execute(task);
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public void close() {
            isClosed = true;
        }

        public boolean isClosed() {
            return isClosed;
        }
    }
}
