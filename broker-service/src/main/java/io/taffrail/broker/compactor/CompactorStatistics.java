package io.taffrail.broker.compactor;

import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.compact.KeyCompaction;
import io.taffrail.broker.storage.compact.LogCompaction;

/** Accumulates the statistics of the {@link Compactor} threads. Thread-safe. */
final class CompactorStatistics {

    private CompactorActivity all = new CompactorActivity(0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 0);

    synchronized CompactorActivity activity(int threads) {
        return new CompactorActivity(
                threads,
                all.deadThreads(),
                all.runs(),
                all.failures(),
                all.bytesRead(),
                all.bytesWritten(),
                all.recordsRead(),
                all.recordsKept(),
                all.lastRunMs(),
                all.longestRunMs(),
                all.keyMapUtilization());
    }

    synchronized void ended(LogCompaction run, long tookMs) {
        // The figures about records and keys are those of compactions.
        KeyCompaction keys = run.cleaning() instanceof KeyCompaction found ? found : null;
        all =
                new CompactorActivity(
                        0,
                        all.deadThreads(),
                        all.runs() + 1,
                        all.failures(),
                        all.bytesRead() + run.bytesRead(),
                        all.bytesWritten() + run.bytesWritten(),
                        all.recordsRead() + (keys == null ? 0 : keys.recordsRead()),
                        all.recordsKept() + (keys == null ? 0 : keys.recordsKept()),
                        tookMs,
                        Math.max(all.longestRunMs(), tookMs),
                        keys == null ? all.keyMapUtilization() : keys.keyMapUtilization());
    }

    synchronized void failed() {
        all = withFaults(all.deadThreads(), all.failures() + 1);
    }

    synchronized void threadDied() {
        all = withFaults(all.deadThreads() + 1, all.failures());
    }

    private CompactorActivity withFaults(int deadThreads, long failures) {
        return new CompactorActivity(
                0,
                deadThreads,
                all.runs(),
                failures,
                all.bytesRead(),
                all.bytesWritten(),
                all.recordsRead(),
                all.recordsKept(),
                all.lastRunMs(),
                all.longestRunMs(),
                all.keyMapUtilization());
    }
}
