package io.taffrail.broker.queue.state;

import org.jspecify.annotations.Nullable;

/**
 * Finds a worker for a partition's next last attempt, which requires a worker that holds no
 * records. Under steady load there is none, so one worker is drained: it receives nothing until it
 * is idle.
 */
final class LastAttemptTurn {

    private long offset = SharePartition.NONE;
    private long sinceMs;
    private boolean needsWorker;
    private @Nullable WorkerLocks draining;

    /**
     * @param dueOffset the offset of the first ready record if its next delivery is its last
     *     attempt, otherwise {@link SharePartition#NONE}
     */
    void update(long dueOffset, long periodMs, long nowMs) {
        if (dueOffset != offset) {
            offset = dueOffset;
            sinceMs = nowMs;
        }
        needsWorker = offset != SharePartition.NONE && isDrainTime((nowMs - sinceMs) / periodMs);
        if (!needsWorker || (draining != null && draining.isClosed())) {
            clear();
        }
    }

    /**
     * Draining alternates with deliveries, so that one very long job does not keep its worker idle.
     * Both phases double in each round, or overlapping long jobs would outlast every drain.
     */
    private static boolean isDrainTime(long periods) {
        long phase = 1;
        long left = periods;
        while (left >= 2 * phase) {
            left -= 2 * phase;
            phase *= 2;
        }
        return left < phase;
    }

    /** Whether the worker can receive records of this partition now. */
    boolean admits(WorkerLocks worker) {
        if (draining == worker && !worker.isBusy()) {
            clear();
        } else if (draining == null && needsWorker && worker.isBusy() && worker.room() > 0) {
            draining = worker;
            worker.setDraining(true);
        }
        return worker.room() > 0;
    }

    boolean isDraining() {
        return draining != null;
    }

    void clear() {
        if (draining != null) {
            draining.setDraining(false);
            draining = null;
        }
    }
}
