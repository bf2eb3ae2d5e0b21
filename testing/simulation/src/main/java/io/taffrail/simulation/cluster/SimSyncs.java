package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.GroupCommit;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.kernel.runtime.Clock;

/**
 * Events in place of the threads of a {@link GroupCommit}. A sync takes time, during which the logs
 * can grow.
 */
final class SimSyncs extends GroupCommit {

    private final SimWork threads;
    private boolean isCommitDue;
    private boolean isCheckpointDue;

    SimSyncs(LogDirectory directory, Clock clock, DiskObserver observer, SimWork threads) {
        super(directory, clock, observer);
        this.threads = threads;
    }

    @Override
    protected void wakeCommitter() {
        if (!isCommitDue) {
            isCommitDue = true;
            threads.execute(() -> {
                isCommitDue = false;
                commitWaiting();
            });
        }
    }

    @Override
    protected void wakeCheckpointer() {
        if (!isCheckpointDue) {
            isCheckpointDue = true;
            threads.execute(() -> {
                isCheckpointDue = false;
                checkpoint();
            });
        }
    }

    @Override
    protected void runFileSync(Runnable job, DiskActivity activity) {
        threads.execute(job);
    }

    @Override
    protected void finish() {
        commitWaiting();
        threads.runAll();
    }
}
