package io.taffrail.broker.logdirs;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates, recovers and deletes logs outside the event loops, one job at a time for each partition
 * name. Jobs are started, and their waiters run, on the loop of that name.
 */
public final class LogWork {
    private static final int RECOVERY_THREADS = 4;
    private static final int DELETION_THREADS = 2;

    private final @Nullable Executor recoveries;
    private final @Nullable Executor creations;
    private final Executor deletions;
    private final Runnable awaitJobs;
    private final Map<PartitionName, List<Runnable>> waiters = new ConcurrentHashMap<>();
    private volatile boolean isStopped;

    /**
     * @param recoveries null to do all work on the calling loop
     * @param awaitJobs returns when both executors have run all their jobs
     */
    public LogWork(@Nullable Executor recoveries, Executor deletions, Runnable awaitJobs) {
        this(recoveries, recoveries, deletions, awaitJobs);
    }

    private LogWork(
            @Nullable Executor recoveries,
            @Nullable Executor creations,
            Executor deletions,
            Runnable awaitJobs) {
        this.creations = creations;
        this.recoveries = recoveries;
        this.deletions = recoveries == null ? deletions : DiskActivity.DELETION.on(deletions);
        this.awaitJobs = awaitJobs;
    }

    /** Does all work on the calling loop. */
    public static LogWork onLoops() {
        return new LogWork(null, Runnable::run, () -> {});
    }

    public static LogWork onThreads() {
        ExecutorService recoveries = threads("log-recovery-", RECOVERY_THREADS);
        ExecutorService deletions = threads("log-deletion-", DELETION_THREADS);
        ExecutorService creations = threads("log-creation-", RECOVERY_THREADS);
        return new LogWork(
                recoveries,
                creations,
                deletions,
                () -> {
                    creations.close();
                    recoveries.close();
                    deletions.close();
                });
    }

    /** The queue needs no limit: its jobs are bounded by the logs and their segments. */
    private static ExecutorService threads(String name, int count) {
        var pool =
                new ThreadPoolExecutor(
                        count,
                        count,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name(name, 0).daemon().factory(),
                        (job, _) -> job.run());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    public Executor deletions() {
        return deletions;
    }

    boolean isBusy(PartitionName name) {
        return waiters.containsKey(name);
    }

    /** Runs the action after the current job. False if there is none. */
    boolean await(PartitionName name, Runnable action) {
        List<Runnable> waiting = waiters.get(name);
        return waiting != null && waiting.add(action);
    }

    /**
     * @param last runs after the waiters
     * @return false if the caller has to do the work itself
     */
    boolean recover(PartitionName name, Loop loop, Runnable job, Runnable last) {
        return tryStart(recoveries, name, loop, job, last);
    }

    /** Like {@link #recover}, but it does not wait behind recoveries. */
    boolean create(PartitionName name, Loop loop, Runnable job, Runnable last) {
        return tryStart(creations, name, loop, job, last);
    }

    private synchronized boolean tryStart(
            @Nullable Executor threads,
            PartitionName name,
            Loop loop,
            Runnable job,
            Runnable last) {
        if (threads == null || isStopped) {
            return false;
        }
        start(threads, name, loop, job, last);
        return true;
    }

    void delete(PartitionName name, Loop loop, Runnable job) {
        synchronized (this) {
            if (recoveries != null && !isStopped) {
                start(deletions, name, loop, job, () -> {});
                return;
            }
        }
        job.run();
    }

    private void start(
            Executor threads, PartitionName name, Loop loop, Runnable job, Runnable last) {
        var waiting = new ArrayList<Runnable>();
        waiters.put(name, waiting);
        threads.execute(() -> {
            try {
                job.run();
            } catch (RuntimeException | Error bug) {
                // Rethrown on the loop, it shuts the broker down. Here it would only leave the
                // partition waiting.
                loop.execute(() -> {
                    throw bug;
                });
                return;
            }
            loop.execute(() -> {
                waiters.remove(name);
                waiting.forEach(Runnable::run);
                last.run();
            });
        });
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Returns when the result of every job has been passed to its loop. */
    void stop() {
        synchronized (this) {
            isStopped = true;
        }
        awaitJobs.run();
    }
}
