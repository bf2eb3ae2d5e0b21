package io.taffrail.kernel.runtime;

import java.util.ArrayDeque;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An event loop on a platform thread. Callers submit tasks through a lock-free queue and wake the
 * thread only if it is parked, so submitting to a busy loop needs no system call.
 */
public final class ThreadLoop implements Loop {

    /**
     * With more at once, finished work would wait in the mailbox behind thousands of partitions.
     */
    private static final int IDLE_TASKS_PER_TURN = 64;

    private final WakeUps.LoopThread thread;
    private final Clock clock;
    private final int mailboxLimit;
    private final UncaughtFailure onFailure;

    private final ConcurrentLinkedQueue<Runnable> mailbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queued = new AtomicInteger();
    private final AtomicBoolean parked = new AtomicBoolean();
    private final AtomicLong timerSequence = new AtomicLong();
    private volatile boolean closed;

    // Owned by the loop's thread.
    private final TreeSet<ScheduledTask> timers = new TreeSet<>();
    private final ArrayDeque<Runnable> idleTasks = new ArrayDeque<>();

    /** Handles an exception from a task. It indicates a bug, so the owner decides what to stop. */
    @FunctionalInterface
    public interface UncaughtFailure {
        void onFailure(Throwable failure);
    }

    /**
     * @param mailboxLimit the number of queued tasks at which {@link #offer} rejects more
     */
    public ThreadLoop(String name, int mailboxLimit, Clock clock, UncaughtFailure onFailure) {
        this.clock = clock;
        this.mailboxLimit = mailboxLimit;
        this.onFailure = onFailure;
        this.thread = new WakeUps.LoopThread(this::run, name);
        this.thread.setDaemon(true);
        this.thread.start();
        OwnProcess.requireThread(thread, () -> closed);
    }

    @Override
    public boolean offer(Runnable task) {
        if (queued.get() >= mailboxLimit) {
            return false;
        }
        execute(task);
        return true;
    }

    @Override
    public void execute(Runnable task) {
        queued.incrementAndGet();
        mailbox.add(task);
        wake();
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        var scheduled =
                new ScheduledTask(
                        clock.nanoTime() + delayMs * 1_000_000L,
                        timerSequence.getAndIncrement(),
                        task);
        if (isCurrent()) {
            timers.add(scheduled);
        } else {
            execute(() -> {
                if (scheduled.task != null) {
                    timers.add(scheduled);
                }
            });
        }
        return scheduled;
    }

    @Override
    public void whenIdle(Runnable task) {
        if (isCurrent()) {
            idleTasks.add(task);
        } else {
            execute(() -> idleTasks.add(task));
        }
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        if (!isCurrent()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void wake() {
        if (parked.get() && parked.compareAndSet(true, false)) {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        while (!closed) {
            boolean worked = runMailbox();
            worked |= runDueTimers();
            worked |= runIdleTasks();
            if (!worked) {
                park();
            }
        }
    }

    private boolean runMailbox() {
        boolean worked = false;
        // Limited to the tasks that are already queued, so that timers and idle tasks are not
        // starved.
        for (int left = queued.get(); left > 0 && !closed; left--) {
            Runnable task = mailbox.poll();
            if (task == null) {
                break;
            }
            queued.decrementAndGet();
            runTask(task);
            worked = true;
        }
        return worked;
    }

    private boolean runDueTimers() {
        boolean worked = false;
        while (!timers.isEmpty() && timers.first().dueNs - clock.nanoTime() <= 0 && !closed) {
            Runnable task = timers.removeFirst().task;
            if (task != null) {
                runTask(task);
                worked = true;
            }
        }
        return worked;
    }

    private boolean runIdleTasks() {
        boolean worked = false;
        for (int left = Math.min(idleTasks.size(), IDLE_TASKS_PER_TURN);
                left > 0 && !closed;
                left--) {
            runTask(idleTasks.remove());
            worked = true;
        }
        return worked;
    }

    private void park() {
        parked.set(true);
        if (mailbox.isEmpty() && !closed) {
            if (timers.isEmpty()) {
                LockSupport.park(this);
            } else {
                long waitNs = timers.first().dueNs - clock.nanoTime();
                if (waitNs > 0) {
                    LockSupport.parkNanos(this, waitNs);
                }
            }
        }
        parked.set(false);
    }

    private void runTask(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) {
            OwnProcess.exitIfOutOfMemory(failure);
            onFailure.onFailure(failure);
        }
        thread.wakeAll();
    }

    private final class ScheduledTask implements Timer, Comparable<ScheduledTask> {
        final long dueNs;
        final long sequence;

        /** Null once cancelled, because the loop may remove the timer only later. */
        volatile @Nullable Runnable task;

        ScheduledTask(long dueNs, long sequence, Runnable task) {
            this.dueNs = dueNs;
            this.sequence = sequence;
            this.task = task;
        }

        @Override
        public void cancel() {
            task = null;
            if (isCurrent()) {
                timers.remove(this);
            } else {
                // Not worth waking the loop: it runs this by the time that the timer is due.
                queued.incrementAndGet();
                mailbox.add(() -> timers.remove(this));
            }
        }

        @Override
        public int compareTo(ScheduledTask other) {
            int byTime = Long.compare(dueNs - other.dueNs, 0);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }
}
