package io.taffrail.broker.partition;

import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;

/** A loop on the test's own thread: tasks run immediately, and timers when the test fires them. */
final class HandLoop implements Loop {

    private final List<Scheduled> timers = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isBusy;

    private record Scheduled(long delayMs, Runnable task) {}

    @Override
    public boolean offer(Runnable task) {
        task.run();
        return true;
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        var scheduled = new Scheduled(delayMs, task);
        timers.add(scheduled);
        return () -> timers.remove(scheduled);
    }

    /** The delays of the scheduled timers. */
    List<Long> delaysMs() {
        return timers.stream().map(Scheduled::delayMs).toList();
    }

    void fireTimers() {
        fireTimers(Long.MAX_VALUE);
    }

    /** Fires the timers with at most that delay. */
    void fireTimers(long delayMsMax) {
        List<Scheduled> due = timers.stream().filter(each -> each.delayMs() <= delayMsMax).toList();
        timers.removeAll(due);
        due.forEach(each -> each.task().run());
    }

    @Override
    public void whenIdle(Runnable task) {
        if (isBusy) {
            waiting.add(task);
        } else {
            task.run();
        }
    }

    /** Makes the loop busy until {@link #rest} is called. */
    void beBusy() {
        isBusy = true;
    }

    void rest() {
        isBusy = false;
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(Runnable::run);
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public void close() {
        timers.clear();
    }
}
