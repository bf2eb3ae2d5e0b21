package io.taffrail.broker.tier;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock and a loop on the test's own thread, whose time passes only in {@link #pass}. */
final class VirtualTime implements Clock, Loop {
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(
                    Comparator.comparingLong(Task::atMs).thenComparingLong(Task::number));
    private long elapsedMs;
    private long scheduled;

    private record Task(long atMs, long number, Runnable action) {}

    void pass(long ms) {
        long untilMs = elapsedMs + ms;
        while (!tasks.isEmpty() && tasks.element().atMs <= untilMs) {
            Task next = tasks.remove();
            elapsedMs = next.atMs;
            next.action.run();
        }
        elapsedMs = untilMs;
    }

    @Override
    public long nowMs() {
        return LogFixture.NOW_MS + elapsedMs;
    }

    @Override
    public long nanoTime() {
        return elapsedMs * 1_000_000;
    }

    @Override
    public Loop.Timer schedule(long delayMs, Runnable action) {
        var task = new Task(elapsedMs + delayMs, scheduled++, action);
        tasks.add(task);
        return () -> tasks.remove(task);
    }

    @Override
    public void execute(Runnable task) {
        schedule(0, task);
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
    public boolean isCurrent() {
        return true;
    }

    @Override
    public void close() {
        tasks.clear();
    }
}
