package io.taffrail.broker.storage.scheduler;

import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Makes the threads that use one file system wait for their {@link DiskTurns}. A thread must hold
 * no lock while it waits. Thread-safe.
 */
public final class DiskScheduler {
    private static final ScopedValue<Boolean> HAS_TURN = ScopedValue.newInstance();

    private final Clock clock;
    private final DiskTurns turns;
    private final ColdReads coldReads;
    private final Map<DiskActivity, Use> uses = new EnumMap<>(DiskActivity.class);

    /**
     * The totals of an activity.
     *
     * @param waitNs from the request of each step to its end
     */
    public record Use(DiskActivity activity, long steps, long bytes, long waitNs) {
        private Use plus(Use other) {
            return new Use(
                    activity, steps + other.steps, bytes + other.bytes, waitNs + other.waitNs);
        }
    }

    public DiskScheduler(Scheduling scheduling) {
        clock = scheduling.clock();
        turns = new DiskTurns(scheduling.stepBytesMin(), clock.nanoTime());
        coldReads = new ColdReads(scheduling);
        for (DiskActivity each : DiskActivity.values()) {
            uses.put(each, new Use(each, 0, 0, 0));
        }
    }

    public Clock clock() {
        return clock;
    }

    public ColdReads coldReads() {
        return coldReads;
    }

    /** The size into which work should be divided now. */
    public synchronized int stepBytes() {
        return turns.stepBytes();
    }

    /** The size that the next commit should not exceed. */
    public synchronized int commitBytes() {
        return turns.commitBytes();
    }

    /** Runs a step of this thread's activity in its turn; at once if it has no activity. */
    public void run(long bytes, DiskWork.Action action) throws IOException {
        var _ = call(bytes, DiskWork.of(action));
    }

    /** Like {@link #run}, with a result. */
    public <T> T call(long bytes, DiskWork<T> work) throws IOException {
        DiskActivity activity = DiskActivity.current();
        return activity == null ? work.call() : call(activity, bytes, work);
    }

    /** Runs a step in its turn. Steps within it are part of that turn. */
    public <T> T call(DiskActivity activity, long bytes, DiskWork<T> work) throws IOException {
        if (HAS_TURN.isBound()) {
            return work.call();
        }
        var turn = new Semaphore(0);
        var step = new DiskTurns.Step(activity, bytes, turn::release);
        long requestedNs = request(step);
        turn.acquireUninterruptibly();
        try {
            return ScopedValue.where(HAS_TURN, true).call(work::call);
        } finally {
            end(step, requestedNs);
        }
    }

    private synchronized long request(DiskTurns.Step step) {
        long nowNs = clock.nanoTime();
        turns.request(step, nowNs);
        return nowNs;
    }

    private synchronized void end(DiskTurns.Step step, long requestedNs) {
        long nowNs = clock.nanoTime();
        turns.onEnded(step, nowNs);
        uses.merge(
                step.activity(),
                new Use(step.activity(), 1, step.bytes(), nowNs - requestedNs),
                Use::plus);
    }

    /** Reports a successful commit. */
    public synchronized void onCommitted(long tookNs) {
        turns.onCommitted(tookNs, clock.nanoTime());
    }

    /** See {@link DiskTurns#onBacklog}. */
    public synchronized void onBacklog(long bytes) {
        turns.onBacklog(bytes);
    }

    public synchronized List<Use> uses() {
        return List.copyOf(uses.values());
    }
}
