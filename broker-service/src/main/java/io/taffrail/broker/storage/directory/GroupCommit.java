package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.journal.CommitPlan;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.journal.WriteOnce;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the logs of a directory durable, so that loops never wait for a disk. The committer writes
 * all waiting tails to the {@link Journal} while the next ones accumulate. Logs that need their own
 * files synced run in parallel, and do not delay the journal. The checkpointer syncs the journaled
 * segments in the background.
 *
 * <p>This class makes the decisions. A subclass only provides the threads ({@link ThreadedCommit}),
 * or the events of a simulation.
 *
 * <p>The queues need no limit, since each log has at most one sync in progress.
 */
public abstract class GroupCommit implements LogSyncs {

    private static final long FULL_DISK_RETRY_MS = 1000;

    /** This many tails are worth a commit, which then runs while their loop writes the next. */
    private static final int EARLY_COMMIT_TAILS = 128;

    private final LogDirectory directory;
    private final Journal journal;
    private final CommitPlan plan;
    private final WriteOnce writeOnce;
    private final Clock clock;
    private final DiskObserver observer;

    // Guarded by this.
    private final CommitQueue<Sync> waiting;
    private final Set<Loop> aboutToWake = new HashSet<>();

    /**
     * Written under the lock: a sync that started after the threads had stopped would never run.
     */
    private volatile boolean closed;

    private record Sync(PartitionLog log, Loop loop, SyncTask task, Runnable onSynced) {}

    /**
     * @param observer receives the duration of each sync
     */
    protected GroupCommit(LogDirectory directory, Clock clock, DiskObserver observer) {
        this.directory = directory;
        this.clock = clock;
        this.observer = observer;
        journal = directory.journal();
        waiting = new CommitQueue<>(journal.roomBytes(), clock.nanoTime());
        writeOnce = new WriteOnce(clock.nanoTime());
        plan =
                new CommitPlan(
                        journal.roomBytes(),
                        bytes -> writeOnce.onLargeTail(bytes, clock.nanoTime()));
    }

    /** Makes the committer call {@link #commitWaiting} soon. */
    protected abstract void wakeCommitter();

    /** Makes the checkpointer call {@link #checkpoint} soon. */
    protected abstract void wakeCheckpointer();

    /**
     * Runs the job outside the loops and the committer. Jobs that wait for turns must not occupy
     * the threads of another activity.
     */
    protected abstract void runFileSync(Runnable job, DiskActivity activity);

    /** Returns after one more {@link #commitWaiting}, once all file syncs have run. */
    protected abstract void finish();

    @Override
    public synchronized void request(PartitionLog log, Loop loop, Runnable onSynced) {
        // After this is closed, closing a log makes it durable.
        SyncTask task = closed ? null : log.beginSync();
        if (task == null) {
            return;
        }
        var sync = new Sync(log, loop, task, onSynced);
        if (!plan.isForJournal(task)) {
            syncFiles(sync);
            return;
        }
        waiting.add(sync, task.log(), task.tailBytes());
        if (waiting.size() == EARLY_COMMIT_TAILS) {
            wakeCommitter();
        }
        if (aboutToWake.add(loop)) {
            // The other logs of this loop iteration go into the same frame.
            loop.whenIdle(() -> wake(loop));
        }
    }

    private void wake(Loop loop) {
        synchronized (this) {
            aboutToWake.remove(loop);
            if (waiting.isEmpty()) {
                return;
            }
        }
        wakeCommitter();
    }

    private synchronized List<Sync> takeWaiting() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Sync> taken =
                waiting.take(closed ? Long.MAX_VALUE : scheduler().commitBytes(), clock.nanoTime());
        if (!waiting.isEmpty()) {
            wakeCommitter();
        }
        return taken;
    }

    /**
     * Commits the syncs that are waiting. Called by one thread.
     *
     * @return false if there were none
     */
    protected final boolean commitWaiting() {
        List<Sync> syncs = takeWaiting();
        if (syncs.isEmpty()) {
            return false;
        }
        plan.frames(syncs, Sync::task).forEach(this::commit);
        return true;
    }

    private void commit(List<Sync> syncs) {
        try {
            var tasks = new ArrayList<SyncTask>(syncs.size());
            long bytes = 0;
            for (Sync each : syncs) {
                tasks.add(each.task);
                bytes += each.task.tailBytes();
            }
            long beganNs = clock.nanoTime();
            if (scheduler().call(DiskActivity.COMMIT, bytes, () -> journal.commit(tasks)) == 0) {
                syncs.forEach(this::syncFiles);
                return;
            }
            onCommitted(beganNs);
            onLoops(syncs, this::complete);
            if (journal.needsCheckpoint()) {
                wakeCheckpointer();
            }
        } catch (IOException e) {
            onLoops(syncs, sync -> sync.log.failSync(sync.task, e));
        } catch (RuntimeException | Error bug) {
            syncs.getFirst().loop.execute(thrown(bug));
        }
    }

    private DiskScheduler scheduler() {
        return directory.volume().scheduler();
    }

    private void onCommitted(long beganNs) {
        long tookNs = clock.nanoTime() - beganNs;
        observer.onSynced(tookNs);
        scheduler().onCommitted(tookNs);
    }

    /** Does one step of each kind of background work, and wakes the checkpointer for the next. */
    protected final void checkpoint() {
        try {
            long beganNs = clock.nanoTime();
            if (DiskActivity.SEGMENT_WRITE.call(journal::syncPiece)) {
                writeOnce.onPieceSynced(beganNs, clock.nanoTime());
            }
            DiskActivity.SEGMENT_WRITE.call(journal::syncOld);
            DiskActivity.SEGMENT_WRITE.call(journal::grow);
            if (journal.needsCheckpoint() && !closed) {
                wakeCheckpointer();
            }
        } catch (DiskFullException e) {
            // No space or no file descriptor was available. The next commit retries.
        } catch (IOException e) {
            directory.fail(e);
        }
    }

    /** One task for each loop: waking it for each log would cost as much CPU time as the sync. */
    private static void onLoops(List<Sync> syncs, Consumer<Sync> action) {
        Map<Loop, List<Sync>> byLoop = new LinkedHashMap<>(2);
        for (Sync each : syncs) {
            byLoop.computeIfAbsent(each.loop, _ -> new ArrayList<>()).add(each);
        }
        byLoop.forEach((loop, own) -> loop.execute(() -> own.forEach(action)));
    }

    private void syncFiles(Sync sync) {
        runFileSync(() -> sync.loop.execute(outcome(sync)), sync.task.activity());
    }

    /** Syncs one log, and returns the follow-up task for its loop. */
    private Runnable outcome(Sync job) {
        try {
            long beganNs = clock.nanoTime();
            job.task.runInTurns(scheduler());
            if (!job.task.isCatchUp()) {
                onCommitted(beganNs);
            }
            return () -> complete(job);
        } catch (DiskFullException e) {
            return () -> tryLater(job);
        } catch (IOException e) {
            return () -> job.log.failSync(job.task, e);
        } catch (RuntimeException | Error bug) {
            return thrown(bug);
        }
    }

    /** Rethrows on the loop: if the error ended this thread, all logs would wait forever. */
    private static Runnable thrown(Throwable bug) {
        return () -> {
            switch (bug) {
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                default -> throw new IllegalStateException(bug);
            }
        };
    }

    private void complete(Sync job) {
        job.log.completeSync(job.task);
        job.onSynced.run();
    }

    /** Only directory entries and epochs remained to be written; retry until there is space. */
    private void tryLater(Sync job) {
        job.log.abandonSync(job.task);
        job.onSynced.run();
        job.loop.schedule(FULL_DISK_RETRY_MS, () -> request(job.log, job.loop, job.onSynced));
    }

    protected final boolean isClosed() {
        return closed;
    }

    /** Completes every started sync, because its log is waiting for it. */
    @Override
    public final void close() {
        synchronized (this) {
            closed = true;
        }
        finish();
    }
}
