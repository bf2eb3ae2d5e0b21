package io.taffrail.broker.tier;

import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Downloaded parts of objects, within a memory pool. Readers share a download, and it outlives
 * their requests. Memory is reserved first, and downloads wait for it in order. Thread-safe.
 *
 * <p>Parts that have been read to their end are evicted first. The others may fill three quarters
 * of the pool. Beyond that they are evicted too, but not before their readers have had time to use
 * them. Otherwise many readers would evict each other's parts and make no progress.
 *
 * @param <V> a decoded part
 */
final class DownloadCache<V> {
    private static final long MS = 1_000_000;
    private static final long KEEP_NS = 2_000 * MS;

    /** A part that is unused for so long counts as read. */
    private static final long ABANDONED_NS = 30_000 * MS;

    private static final long ADMIT_INTERVAL_MS = 50;
    private static final long RETRY_NS = 1_000 * MS;

    /**
     * A download that waits for memory, or a failure, is dropped when no reader has asked for it.
     */
    private static final long UNWANTED_NS = 10_000 * MS;

    /** A range of an object. */
    record Part(String folder, ObjectName object, int position) {
        String key() {
            return folder + object;
        }
    }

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
        long loadedNs;

        Entry(Download<V> download) {
            this.download = download;
        }
    }

    private record Failure(RemoteStorageException cause, long atNs) {}

    private final SharedPool memory;
    private final long unreadBytesMax;
    private final int entriesMin;
    private final Consumer<V> onEvicted;
    private final Clock clock;
    private final Loop timers;

    /** The entries that have their memory. */
    private final Map<Part, Entry> admitted = new HashMap<>();

    // The downloaded entries, least recently used first.
    private final LinkedHashSet<Entry> unread = new LinkedHashSet<>();
    private final LinkedHashSet<Entry> consumed = new LinkedHashSet<>();

    private final LinkedHashMap<Part, Entry> waiting = new LinkedHashMap<>();
    private final LinkedHashMap<Part, Failure> failures = new LinkedHashMap<>();
    private long unreadBytes;
    private long loadingBytes;
    private boolean hasTimer;

    /**
     * @param entriesMin how many parts one read needs together, however large they are
     */
    DownloadCache(
            SharedPool memory, int entriesMin, Consumer<V> onEvicted, Clock clock, Loop timers) {
        this.memory = memory;
        this.unreadBytesMax = memory.bytesMax() / 4 * 3;
        this.entriesMin = entriesMin;
        this.onEvicted = onEvicted;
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
            V value = use(download.part, wake);
            if (value != null) {
                return value;
            }
            failure = failure(download.part);
            if (failure != null && clock.nanoTime() - failure.atNs < RETRY_NS) {
                throw failure.cause;
            }
            entry = admitted.get(download.part);
            if (entry == null) {
                entry = waiting.computeIfAbsent(download.part, _ -> new Entry(download));
            }
            entry.waiters.add(wake);
        }
        admit();
        if (failure != null) {
            throw failure.cause;
        }
        throw new NotLoadedException(entry.settled);
    }

    /** Like {@link #get}, but returns null instead of starting a download. */
    synchronized @Nullable V getIfLoaded(Part part, Runnable wake) throws RemoteStorageException {
        V value = use(part, wake);
        if (value == null && failure(part) instanceof Failure failure) {
            throw failure.cause;
        }
        return value;
    }

    /** Whether the part is cached or on its way. */
    synchronized boolean has(Part part) {
        return admitted.containsKey(part) || waiting.containsKey(part);
    }

    private @Nullable V use(Part part, Runnable wake) {
        Entry entry = admitted.getOrDefault(part, waiting.get(part));
        if (entry == null) {
            return null;
        }
        entry.wantedNs = clock.nanoTime();
        if (entry.value == null) {
            entry.waiters.add(wake);
        } else {
            unreadBytes += consumed.remove(entry) ? entry.download.heapBytes : 0;
            unread.addLast(entry);
        }
        return entry.value;
    }

    private @Nullable Failure failure(Part part) {
        Failure failure = failures.get(part);
        if (failure != null && !has(part) && clock.nanoTime() - failure.atNs > UNWANTED_NS) {
            failures.remove(part);
            return null;
        }
        return failure;
    }

    /**
     * Downloads a part that no reader needs yet, unless that could evict one that is not read.
     *
     * @return whether it is cached or on its way
     */
    boolean prefetch(Download<V> download) {
        Entry entry;
        synchronized (this) {
            if (has(download.part)) {
                return true;
            }
            expire();
            entry = new Entry(download);
            if (!waiting.isEmpty()
                    || failure(download.part) != null
                    || unreadBytes + loadingBytes + download.heapBytes > unreadBytesMax
                    || !tryAdmit(entry)) {
                return false;
            }
        }
        begin(entry);
        return true;
    }

    /** Lets other downloads have the memory of a part that has been read to its end. */
    void onConsumed(Part part) {
        synchronized (this) {
            Entry entry = admitted.get(part);
            if (entry != null && removeUnread(entry)) {
                consumed.addLast(entry);
            }
            if (waiting.isEmpty()) {
                return;
            }
        }
        // Later, so that the reader can finish with it first.
        timers.execute(this::admit);
    }

    private boolean removeUnread(Entry entry) {
        boolean wasUnread = unread.remove(entry);
        unreadBytes -= wasUnread ? entry.download.heapBytes : 0;
        return wasUnread;
    }

    private void expire() {
        while (!unread.isEmpty() && clock.nanoTime() - unread.getFirst().wantedNs > ABANDONED_NS) {
            Entry abandoned = unread.getFirst();
            removeUnread(abandoned);
            consumed.addLast(abandoned);
        }
    }

    private void admit() {
        var begun = new ArrayList<Entry>();
        var dropped = new ArrayList<Entry>();
        synchronized (this) {
            expire();
            for (var all = waiting.values().iterator(); all.hasNext(); all.remove()) {
                Entry next = all.next();
                if (clock.nanoTime() - next.wantedNs > UNWANTED_NS) {
                    dropped.add(next);
                } else if (tryAdmit(next)) {
                    begun.add(next);
                } else {
                    break;
                }
            }
            if (!waiting.isEmpty() && !hasTimer) {
                hasTimer = true;
                timers.schedule(ADMIT_INTERVAL_MS, this::onTimer);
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

    private boolean tryAdmit(Entry entry) {
        long bytes = entry.download.heapBytes;
        while (!memory.tryReserve(bytes)) {
            if (admitted.size() < entriesMin) {
                memory.add(bytes);
                break;
            }
            Entry victim = victim(bytes);
            if (victim == null) {
                return false;
            }
            remove(victim);
        }
        admitted.put(entry.download.part, entry);
        loadingBytes += bytes;
        return true;
    }

    private @Nullable Entry victim(long neededBytes) {
        if (!consumed.isEmpty()) {
            return consumed.getFirst();
        }
        // Otherwise the downloads in progress make room when they have been read.
        boolean mustEvict =
                unreadBytes > unreadBytesMax || unreadBytes + neededBytes > memory.bytesMax();
        long nowNs = clock.nanoTime();
        return mustEvict
                ? unread.stream()
                        .filter(each -> nowNs - each.loadedNs >= KEEP_NS)
                        .findFirst()
                        .orElse(null)
                : null;
    }

    private void remove(Entry entry) {
        removeUnread(entry);
        consumed.remove(entry);
        admitted.remove(entry.download.part);
        if (entry.value != null) {
            onEvicted.accept(entry.value);
        }
        memory.release(entry.download.heapBytes);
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
            loadingBytes -= entry.download.heapBytes;
            if (failure == null) {
                entry.value = value;
                entry.loadedNs = nowNs;
                entry.wantedNs = nowNs;
                unread.addLast(entry);
                unreadBytes += entry.download.heapBytes;
            } else {
                remove(entry);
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
        List<Entry> obsolete =
                admitted.values().stream()
                        .filter(entry ->
                                entry.value != null && isObsolete.test(entry.download.part))
                        .toList();
        obsolete.forEach(this::remove);
    }

    /** Returns the memory to the pool, which outlives the broker. */
    synchronized void clear() {
        waiting.clear();
        evict(_ -> true);
    }
}
