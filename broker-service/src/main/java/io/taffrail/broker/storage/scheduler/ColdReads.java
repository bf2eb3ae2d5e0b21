package io.taffrail.broker.storage.scheduler;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets event loops read without waiting for the disk. A read that needs the disk is run by a
 * worker, only to fill the caches. The loop then repeats it on the current log, so no result is
 * outdated. That second read is unrestricted, and so ends even where the caches cannot be
 * inspected. Thread-safe.
 */
public final class ColdReads {
    private static final ScopedValue<Boolean> CACHED_ONLY = ScopedValue.newInstance();
    private static final long LOADED_NS = 2_000_000_000L;
    private static final int UNCLAIMED_MAX = 4096;

    private final Scheduling scheduling;
    private final Map<DiskActivity, Executor> workers = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<Load, Set<Runnable>> loading = new HashMap<>();
    private final LinkedHashMap<Load, Long> loadedNs = new LinkedHashMap<>();

    /**
     * Loads whose reader has not returned yet. They do not expire, or a slow client would starve.
     */
    private final LinkedHashSet<Load> unclaimed = new LinkedHashSet<>();

    /** A live read never waits for the same read of another activity. */
    private record Load(Object key, DiskActivity activity) {}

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
            Object key, DiskActivity activity, DiskWork<T> read, DiskWork<?> load, Runnable wake)
            throws IOException {
        Function<DiskActivity, Executor> readers = scheduling.readers();
        if (readers == null) {
            return read.call();
        }
        var wanted = new Load(key, activity);
        if (!activity.isLive() && join(wanted, wake)) {
            throw new ColdReadException();
        }
        try {
            return ifCached(read);
        } catch (ColdReadException e) {
            if (await(wanted, load, wake, workers.computeIfAbsent(activity, readers))) {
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
            workers.computeIfAbsent(
                            DiskActivity.TAIL_READ, Objects.requireNonNull(scheduling.readers()))
                    .execute(() -> run(DiskActivity.TAIL_READ, read, action));
            return;
        } catch (IOException e) {
            // The action meets the same failure, and reports it.
        }
        action.run();
    }

    /** False unless it is being loaded. */
    private synchronized boolean join(Load load, Runnable wake) {
        claim(load);
        Set<Runnable> waiting = loading.get(load);
        if (waiting != null) {
            waiting.add(wake);
        }
        return waiting != null;
    }

    /** False if it has just been loaded. */
    private synchronized boolean await(
            Load load, DiskWork<?> work, Runnable wake, Executor worker) {
        claim(load);
        if (loadedNs.containsKey(load)) {
            return false;
        }
        if (!loading.containsKey(load)) {
            worker.execute(
                    () -> run(load.activity, work, () -> finish(load).forEach(Runnable::run)));
        }
        loading.computeIfAbsent(load, _ -> new LinkedHashSet<>()).add(wake);
        return true;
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

    private synchronized Set<Runnable> finish(Load load) {
        unclaimed.add(load);
        if (unclaimed.size() > UNCLAIMED_MAX) {
            unclaimed.removeFirst();
        }
        return Objects.requireNonNull(loading.remove(load));
    }

    /** Releases a reader that no longer waits. Its loads continue. */
    public synchronized void cancel(Runnable wake) {
        loading.values().forEach(waiting -> waiting.remove(wake));
    }
}
