package io.taffrail.broker.storage.scheduler;

import io.taffrail.broker.storage.scheduler.ReaderTurns.Turn;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets event loops read without waiting for the disk. A read that needs the disk is run by a
 * worker, only to fill the caches. The loop then repeats it on the current log, so no result is
 * outdated. That second read is unrestricted, and so ends even where the caches cannot be
 * inspected. Thread-safe.
 */
public final class ColdReads {
    /**
     * The threads of one activity. None holds a batch in memory, so the heap does not limit them.
     */
    public static final int WORKERS = 16;

    private static final ScopedValue<Boolean> CACHED_ONLY = ScopedValue.newInstance();
    private static final long LOADED_NS = 2_000_000_000L;
    private static final int UNCLAIMED_MAX = 4096;

    private final Scheduling scheduling;
    private final Map<DiskActivity, Executor> workers = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<Load, Job> loading = new HashMap<>();
    private final Map<DiskActivity, ReaderTurns<Job>> turns = new EnumMap<>(DiskActivity.class);
    private final LinkedHashMap<Load, Long> loadedNs = new LinkedHashMap<>();

    /**
     * Loads whose reader has not returned yet. They do not expire, or a slow client would starve.
     */
    private final LinkedHashSet<Load> unclaimed = new LinkedHashSet<>();

    /** A live read never waits for the same read of another activity. */
    private record Load(Object key, DiskActivity activity) {}

    /** A load that has not ended. It starts in the first turn that one of its readers gets. */
    private static final class Job {
        final Load load;
        final DiskWork<?> work;
        final Set<ColdReader> readers = new LinkedHashSet<>();
        final Set<Runnable> wakes = new LinkedHashSet<>();
        boolean isStarted;

        Job(Load load, DiskWork<?> work) {
            this.load = load;
            this.work = work;
        }
    }

    ColdReads(Scheduling scheduling) {
        this.scheduling = scheduling;
    }

    /** Whether this thread must throw a {@link ColdReadException} instead of waiting. */
    public static boolean mustNotWait() {
        return CACHED_ONLY.isBound();
    }

    /**
     * Returns the result of the read, unless that needs the disk.
     *
     * @param key equal for reads that can share a load
     * @param load reads at least the same bytes, on any thread
     * @param wake runs once on any thread when the load has ended, whatever its outcome
     * @throws ColdReadException if the read must be repeated then
     */
    public <T extends @Nullable Object> T attempt(
            ColdReader reader,
            Object key,
            DiskActivity activity,
            DiskWork<T> read,
            DiskWork<?> load,
            Runnable wake)
            throws IOException {
        if (scheduling.readers() == null) {
            return read.call();
        }
        var wanted = new Load(key, activity);
        if (!activity.isLive() && join(reader, wanted, wake)) {
            throw new ColdReadException();
        }
        try {
            return ifCached(read);
        } catch (ColdReadException e) {
            if (await(reader, wanted, load, wake)) {
                throw e;
            }
        }
        return read.call();
    }

    /** Like {@link #attempt}, but loads nothing. */
    public <T extends @Nullable Object> T ifCached(DiskWork<T> read) throws IOException {
        return scheduling.readers() == null
                ? read.call()
                : ScopedValue.where(CACHED_ONLY, true).call(read::call);
    }

    /**
     * Runs the action when a small read needs no disk: at once, or on a worker that takes no turn.
     */
    public void whenCached(DiskWork<?> read, Runnable action) {
        try {
            var _ = ifCached(read);
        } catch (ColdReadException e) {
            workersOf(DiskActivity.TAIL_READ)
                    .execute(() -> run(DiskActivity.TAIL_READ, read, action));
            return;
        } catch (IOException e) {
            // The action meets the same failure, and reports it.
        }
        action.run();
    }

    private Executor workersOf(DiskActivity activity) {
        return workers.computeIfAbsent(activity, Objects.requireNonNull(scheduling.readers()));
    }

    private ReaderTurns<Job> turnsOf(Job job) {
        return turns.computeIfAbsent(job.load.activity, _ -> new ReaderTurns<>(WORKERS));
    }

    /** False unless it is being loaded. */
    private synchronized boolean join(ColdReader reader, Load load, Runnable wake) {
        claim(load);
        Job job = loading.get(load);
        if (job != null) {
            enqueue(reader, job, wake);
        }
        return job != null;
    }

    /** False if it has just been loaded. */
    private synchronized boolean await(
            ColdReader reader, Load load, DiskWork<?> work, Runnable wake) {
        claim(load);
        if (loadedNs.containsKey(load)) {
            return false;
        }
        enqueue(reader, loading.computeIfAbsent(load, _ -> new Job(load, work)), wake);
        return true;
    }

    private void enqueue(ColdReader reader, Job job, Runnable wake) {
        job.wakes.add(wake);
        if (!job.isStarted && job.readers.add(reader)) {
            turnsOf(job).add(reader, job);
            startNext(turnsOf(job));
        }
    }

    private void dequeue(Job job) {
        job.readers.forEach(reader -> turnsOf(job).remove(reader, job));
    }

    private void startNext(ReaderTurns<Job> queue) {
        while (queue.take() instanceof Turn<Job> turn) {
            Job job = turn.load();
            dequeue(job);
            if (isAbandoned(job)) {
                loading.remove(job.load);
                queue.onEnded(turn);
            } else {
                job.isStarted = true;
                workersOf(job.load.activity)
                        .execute(() -> run(job.load.activity, job.work, () -> finish(turn)));
            }
        }
    }

    /** A load keeps its place between a client's fetches, or its last partitions would starve. */
    private boolean isAbandoned(Job job) {
        return job.wakes.isEmpty()
                && (loading.size() > UNCLAIMED_MAX
                        || job.readers.stream().allMatch(ColdReader::isGone));
    }

    private void claim(Load load) {
        long nowNs = scheduling.clock().nanoTime();
        while (!loadedNs.isEmpty() && nowNs - loadedNs.firstEntry().getValue() > LOADED_NS) {
            loadedNs.pollFirstEntry();
        }
        if (unclaimed.remove(load)) {
            loadedNs.putLast(load, nowNs);
        }
    }

    private static void run(DiskActivity activity, DiskWork<?> work, Runnable afterwards) {
        try {
            var _ = activity.call(work);
        } catch (IOException | RuntimeException e) {
            // The repeated read meets the same failure, and reports it.
        } finally {
            afterwards.run();
        }
    }

    private void finish(Turn<Job> turn) {
        try {
            markLoaded(turn.load().load).forEach(Runnable::run);
        } finally {
            synchronized (this) {
                turnsOf(turn.load()).onEnded(turn);
                startNext(turnsOf(turn.load()));
            }
        }
    }

    private synchronized Set<Runnable> markLoaded(Load load) {
        unclaimed.add(load);
        if (unclaimed.size() > UNCLAIMED_MAX) {
            unclaimed.removeFirst();
        }
        return Objects.requireNonNull(loading.remove(load)).wakes;
    }

    /** Releases a reader that no longer waits. Its loads continue unless they are abandoned. */
    public synchronized void cancel(Runnable wake) {
        for (Iterator<Job> jobs = loading.values().iterator(); jobs.hasNext(); ) {
            Job job = jobs.next();
            if (job.wakes.remove(wake) && !job.isStarted && isAbandoned(job)) {
                dequeue(job);
                jobs.remove();
            }
        }
    }
}
