package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.journal.CommitPlan;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.JournalCheckpointer;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.OwnProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Makes the logs of a directory durable, so that loops never wait for a disk. One thread writes all
 * waiting tails to the {@link Journal} while the next ones accumulate. Logs that need their own
 * files synced run in parallel on other threads, and do not delay the journal.
 *
 * <p>The queues need no limit, since each log has at most one sync in progress.
 */
public final class GroupCommit implements LogSyncs {
    private static final long FULL_DISK_RETRY_MS = 1000;
    private static final int FILE_SYNCS_MAX = 8;
    private static final long IDLE_THREAD_SECONDS = 10;

    private final Thread thread;
    private final ThreadPoolExecutor fileSyncs;
    private final Journal journal;
    private final JournalCheckpointer checkpointer;
    private final CommitPlan plan;
    private final Clock clock;
    private final DiskObserver observer;

    // Guarded by this.
    private List<Sync> waiting = new ArrayList<>();
    private final Set<Loop> aboutToWake = new HashSet<>();

    /**
     * Written under the lock: a sync that started after the threads had stopped would never run.
     */
    private volatile boolean closed;

    private record Sync(PartitionLog log, Loop loop, SyncTask task, Runnable onSynced) {}

    /**
     * @param observer receives the duration of each sync
     */
    public GroupCommit(LogDirectory directory, Clock clock, DiskObserver observer) {
        this.clock = clock;
        this.observer = observer;
        journal = directory.journal();
        plan = new CommitPlan(journal.roomBytes());
        String name = String.valueOf(directory.path().getFileName());
        checkpointer = new JournalCheckpointer(name, journal, directory::fail);
        fileSyncs =
                new ThreadPoolExecutor(
                        FILE_SYNCS_MAX,
                        FILE_SYNCS_MAX,
                        IDLE_THREAD_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name("file-sync-" + name + "-", 0).daemon().factory());
        fileSyncs.allowCoreThreadTimeOut(true);
        thread = Thread.ofPlatform().name("sync-" + name).daemon().start(this::run);
        OwnProcess.requireThread(thread, () -> closed);
    }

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
        waiting.add(sync);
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
        LockSupport.unpark(thread);
    }

    private synchronized List<Sync> takeWaiting() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Sync> taken = waiting;
        waiting = new ArrayList<>();
        return taken;
    }

    /** This thread is never interrupted: that would close the file that is being written. */
    private void run() {
        while (true) {
            boolean isLast = closed;
            List<Sync> syncs = takeWaiting();
            plan.frames(syncs, Sync::task).forEach(this::commit);
            if (isLast) {
                return;
            }
            if (syncs.isEmpty()) {
                LockSupport.park(this);
            }
        }
    }

    private void commit(List<Sync> syncs) {
        try {
            var tasks = new ArrayList<SyncTask>(syncs.size());
            syncs.forEach(sync -> tasks.add(sync.task));
            long beganNs = clock.nanoTime();
            if (journal.commit(tasks) == 0) {
                syncs.forEach(this::syncFiles);
                return;
            }
            observer.onSynced(clock.nanoTime() - beganNs);
            onLoops(syncs, this::complete);
            checkpointer.afterCommit();
        } catch (IOException e) {
            onLoops(syncs, sync -> sync.log.failSync(sync.task, e));
        } catch (RuntimeException | Error bug) {
            syncs.getFirst().loop.execute(thrown(bug));
        }
    }

    /** One task for each loop: waking it for each log would cost as much CPU time as the sync. */
    private static void onLoops(List<Sync> syncs, Consumer<Sync> action) {
        Map<Loop, List<Sync>> byLoop = new LinkedHashMap<>(2);
        for (Sync sync : syncs) {
            byLoop.computeIfAbsent(sync.loop, _ -> new ArrayList<>()).add(sync);
        }
        byLoop.forEach((loop, those) -> loop.execute(() -> those.forEach(action)));
    }

    private void syncFiles(Sync sync) {
        fileSyncs.execute(() -> sync.loop.execute(outcome(sync)));
    }

    /** Syncs one log, and returns the follow-up task for its loop. */
    private Runnable outcome(Sync job) {
        try {
            long beganNs = clock.nanoTime();
            job.task.run();
            observer.onSynced(clock.nanoTime() - beganNs);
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

    /**
     * Stops the threads after they have completed every started sync, because its log is waiting
     * for it.
     */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        LockSupport.unpark(thread);
        try {
            thread.join();
            // Not close(), which interrupts the syncs if this thread is interrupted.
            fileSyncs.shutdown();
            var unused = fileSyncs.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        checkpointer.close();
    }
}
