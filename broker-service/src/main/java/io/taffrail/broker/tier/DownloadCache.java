package io.taffrail.broker.tier;

import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Downloaded parts of objects, within a memory pool. Readers share a download, and it outlives
 * their requests. Memory is reserved first, and downloads wait for it in order. Thread-safe.
 *
 * <p>The least recently used part is evicted, but not before its reader has had time to use it.
 * Otherwise many readers would evict each other's parts and make no progress.
 *
 * @param <V> a decoded part
 */
final class DownloadCache<V> {
    private static final long MS = 1_000_000;
    private static final long KEEP_NS = 2_000 * MS;

    /** A fetch can read a part twice before it responds. */
    private static final long KEEP_CONSUMED_MS = 20;

    private static final long RETRY_NS = 1_000 * MS;

    /**
     * A download that waits for memory, or a failure, is dropped when no reader has asked for it.
     */
    private static final long UNWANTED_NS = 10_000 * MS;

    /** A range of an object. */
    record Part(String key, int position) {}

    /**
     * @param heapBytes the memory that the decoded part needs
     */
    record Download<V>(Part part, long heapBytes, Supplier<CompletableFuture<V>> begin) {}

    private final class Entry {
        final Download<V> download;
        final CompletableFuture<Void> settled = new CompletableFuture<>();
        final Set<Runnable> waiters = new LinkedHashSet<>();
        @Nullable V value;
        long wantedNs = clock.nanoTime();
        long keepUntilNs;

        Entry(Download<V> download) {
            this.download = download;
        }

        boolean isEvictable(long nowNs) {
            return value != null && nowNs - keepUntilNs >= 0;
        }
    }

    private record Failure(RemoteStorageException cause, long atNs) {}

    private final SharedPool memory;
    private final int entriesMin;
    private final Clock clock;
    private final Loop timers;

    /** The entries that have their memory, least recently used first. */
    private final LinkedHashMap<Part, Entry> admitted = new LinkedHashMap<>();

    private final LinkedHashMap<Part, Entry> waiting = new LinkedHashMap<>();
    private final LinkedHashMap<Part, Failure> failures = new LinkedHashMap<>();
    private boolean hasTimer;

    /**
     * @param entriesMin how many parts one read needs together, however large they are
     */
    DownloadCache(SharedPool memory, int entriesMin, Clock clock, Loop timers) {
        this.memory = memory;
        this.entriesMin = entriesMin;
        this.clock = clock;
        this.timers = timers;
    }

    /**
     * Returns the part, or starts to download it. A failure is reported until a retry succeeds.
     *
     * @param wake runs once, on any thread, when a download ends that this call waits for
     */
    V get(Download<V> download, Runnable wake) throws NotLoadedException, RemoteStorageException {
        Entry entry;
        Failure failure;
        synchronized (this) {
            long nowNs = clock.nanoTime();
            entry = admitted.get(download.part);
            if (entry != null && entry.value != null) {
                admitted.putLast(download.part, entry);
                return entry.value;
            }
            failure = failures.get(download.part);
            if (failure != null && entry == null && nowNs - failure.atNs > UNWANTED_NS) {
                failures.remove(download.part);
                failure = null;
            }
            if (failure != null && nowNs - failure.atNs < RETRY_NS) {
                throw failure.cause;
            }
            if (entry == null) {
                entry = waiting.computeIfAbsent(download.part, _ -> new Entry(download));
            }
            entry.wantedNs = nowNs;
            entry.waiters.add(wake);
        }
        admit();
        if (failure != null) {
            throw failure.cause;
        }
        throw new NotLoadedException(entry.settled);
    }

    /**
     * Downloads a part that no reader needs yet, while half of the memory stays free for those that
     * do.
     *
     * @return whether it is cached or on its way
     */
    boolean prefetch(Download<V> download) {
        Entry entry;
        synchronized (this) {
            if (admitted.containsKey(download.part)) {
                return true;
            }
            long nowNs = clock.nanoTime();
            long heldBytes = download.heapBytes;
            for (Entry each : admitted.values()) {
                heldBytes += each.isEvictable(nowNs) ? 0 : each.download.heapBytes;
            }
            if (!waiting.isEmpty()
                    || failures.containsKey(download.part)
                    || heldBytes > memory.bytesMax() / 2
                    || !reserve(download.heapBytes)) {
                return false;
            }
            entry = new Entry(download);
            admitted.put(download.part, entry);
        }
        begin(entry);
        return true;
    }

    /** Lets other downloads have the memory of a part that has been read to its end. */
    synchronized void onConsumed(Part part) {
        Entry entry = admitted.get(part);
        long untilNs = clock.nanoTime() + KEEP_CONSUMED_MS * MS;
        if (entry != null && entry.value != null && untilNs - entry.keepUntilNs < 0) {
            entry.keepUntilNs = untilNs;
        }
    }

    private void admit() {
        var begun = new ArrayList<Entry>();
        var dropped = new ArrayList<Entry>();
        synchronized (this) {
            for (var all = waiting.values().iterator(); all.hasNext(); all.remove()) {
                Entry next = all.next();
                if (clock.nanoTime() - next.wantedNs > UNWANTED_NS) {
                    dropped.add(next);
                } else if (reserve(next.download.heapBytes)) {
                    admitted.put(next.download.part, next);
                    begun.add(next);
                } else {
                    break;
                }
            }
            if (!waiting.isEmpty() && !hasTimer) {
                hasTimer = true;
                timers.schedule(KEEP_CONSUMED_MS, this::onTimer);
            }
        }
        begun.forEach(this::begin);
        dropped.forEach(this::notifyWaiters);
    }

    private void onTimer() {
        synchronized (this) {
            hasTimer = false;
        }
        admit();
    }

    private boolean reserve(long bytes) {
        long nowNs = clock.nanoTime();
        var oldest = admitted.values().iterator();
        while (!memory.tryReserve(bytes)) {
            if (admitted.size() < entriesMin) {
                memory.add(bytes);
                return true;
            }
            if (!oldest.hasNext()) {
                return false;
            }
            Entry each = oldest.next();
            if (each.isEvictable(nowNs)) {
                oldest.remove();
                memory.release(each.download.heapBytes);
            }
        }
        return true;
    }

    private void begin(Entry entry) {
        var _ =
                entry.download
                        .begin
                        .get()
                        .whenComplete((value, failure) -> onSettled(entry, value, failure));
    }

    private void onSettled(Entry entry, @Nullable V value, @Nullable Throwable failure) {
        synchronized (this) {
            Part part = entry.download.part;
            long nowNs = clock.nanoTime();
            failures.remove(part);
            while (!failures.isEmpty()
                    && nowNs - failures.firstEntry().getValue().atNs > UNWANTED_NS) {
                failures.pollFirstEntry();
            }
            entry.value = value;
            entry.keepUntilNs = nowNs + KEEP_NS;
            if (failure != null) {
                admitted.remove(part);
                memory.release(entry.download.heapBytes);
                failures.put(part, new Failure(RemoteStorageException.of(failure), nowNs));
            }
        }
        notifyWaiters(entry);
    }

    /** No waiter is added once an entry has settled or was dropped. */
    private void notifyWaiters(Entry entry) {
        entry.waiters.forEach(Runnable::run);
        entry.waiters.clear();
        entry.settled.complete(null);
    }

    /** Evicts the downloaded parts that no reader will need again. */
    synchronized void evict(Predicate<Part> isObsolete) {
        admitted.values()
                .removeIf(entry -> {
                    boolean isEvicted = entry.value != null && isObsolete.test(entry.download.part);
                    if (isEvicted) {
                        memory.release(entry.download.heapBytes);
                    }
                    return isEvicted;
                });
    }

    /** Returns the memory to the pool, which outlives the broker. */
    synchronized void clear() {
        waiting.clear();
        evict(_ -> true);
    }
}
