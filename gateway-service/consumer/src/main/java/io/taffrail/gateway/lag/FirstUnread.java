package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LocalStarts;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first record at or after an offset, past transaction markers, aborted records and
 * compacted batches. It caches its progress, so a stalled group costs no reads, and a long gap is
 * crossed in several rounds. Thread-safe.
 */
public final class FirstUnread {
    /** No limit on the number of reads in one lookup. */
    public static final int ALL = Integer.MAX_VALUE;

    private static final int CONCURRENT_READS = 8;
    private static final int FETCHES_MAX = 5;

    /** The first fetch of a read returns one batch, and the others up to this much. */
    private static final int GAP_FETCH_BYTES = 256 * 1024;

    private static final int CACHED_MAX = 20_000;

    /** Few, because each occupies the cache that a broker has for consumers. */
    private static final int CONCURRENT_DOWNLOADS = 2;

    /** The rest of a block of object storage. */
    private static final int DOWNLOAD_BYTES = 1 << 20;

    private static final int DOWNLOAD_MS = 10_000;

    /**
     * So few offsets may be only markers and aborted records, which a download must show. For more,
     * it would double the downloads of a group that replays a topic.
     */
    private static final long DOWNLOADED_OFFSETS_MAX = 16;

    /** How long a lookup waits for its downloads. They continue, and serve the next lookup. */
    private static final long DOWNLOADS_AWAITED_MS = 750;

    /** The offsets that a group has not consumed. */
    record Range(TopicPartition partition, long startOffset, long endOffset) {}

    /**
     * @param offset the offset of the first record, or else where the search continues
     * @param timeMs null without a record, or if it has no timestamp
     */
    record Found(long offset, boolean isRecord, @Nullable Long timeMs) {
        static Found nothingBefore(long offset) {
            return new Found(offset, false, null);
        }

        boolean completes(Range range) {
            return isRecord || offset >= range.endOffset;
        }
    }

    /** A recreated topic has other records at the same offsets. */
    record Key(UUID topicId, int partition, long offset) {}

    private record Search(Range range, Key key, Found known) {}

    private final PartitionReader reader;
    private final ClusterMetadata metadata;
    private final LinkedHashMap<Key, Found> cache = new LinkedHashMap<>(16, 0.75f, true);

    private final DownloadedTimes downloaded = new DownloadedTimes();
    private final AtomicBoolean isDownloading = new AtomicBoolean();

    public FirstUnread(PartitionReader reader, ClusterMetadata metadata) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.metadata = metadata;
    }

    /** Reads at most {@code readsMax} of the ranges, and returns what is known of each. */
    CompletableFuture<Map<Range, Found>> find(Collection<Range> ranges, int readsMax) {
        Map<Range, Found> results = new ConcurrentHashMap<>();
        Deque<Search> due = new ArrayDeque<>();
        for (Range range : ranges) {
            TopicImage topic = metadata.image().topic(range.partition.topic());
            if (topic == null) {
                continue;
            }
            var key = new Key(topic.id(), range.partition.partition(), range.startOffset);
            Found cached = cached(key);
            if (cached == null && downloaded.estimate(key) instanceof Found estimated) {
                cached = store(key, estimated);
            }
            Found known =
                    cached != null ? cached : store(key, Found.nothingBefore(range.startOffset));
            results.put(range, known);
            if (cached == null) {
                due.addLast(new Search(range, key, known));
            } else if (!known.completes(range)) {
                // Groups that keep moving must not use up the reads of one that has stalled.
                due.addFirst(new Search(range, key, known));
            }
        }
        List<TopicPartition> partitions = due.stream().map(each -> each.range.partition).toList();
        return LocalStarts.of(reader, metadata.image(), partitions)
                .thenCompose(starts -> {
                    Queue<Search> local = new ConcurrentLinkedQueue<>();
                    Queue<Search> remote = new ConcurrentLinkedQueue<>();
                    Predicate<Search> isRemote =
                            each -> starts.isRemote(each.range.partition, each.known.offset);
                    due.stream().filter(isRemote.negate()).limit(readsMax).forEach(local::add);
                    due.stream().filter(isRemote).limit(readsMax).forEach(remote::add);
                    return drainAll(
                                    local,
                                    CONCURRENT_READS,
                                    each -> read(each.range, each.known, 1),
                                    results)
                            .thenCombine(downloadAll(remote, results), (_, _) -> results);
                });
    }

    /** One lookup downloads at a time, so that a slow store does not delay the others. */
    private CompletableFuture<Boolean> downloadAll(Queue<Search> due, Map<Range, Found> results) {
        if (due.isEmpty() || !isDownloading.compareAndSet(false, true)) {
            return CompletableFuture.completedFuture(false);
        }
        var awaited = new CompletableFuture<Boolean>();
        var _ =
                drainAll(due, CONCURRENT_DOWNLOADS, this::estimate, results)
                        .whenComplete((_, _) -> {
                            isDownloading.set(false);
                            awaited.complete(true);
                        });
        return Scheduler.SYSTEM.completeAfter(DOWNLOADS_AWAITED_MS, awaited, false);
    }

    private CompletableFuture<Void> drainAll(
            Queue<Search> due,
            int concurrency,
            Function<Search, CompletableFuture<Found>> read,
            Map<Range, Found> results) {
        var readers = new CompletableFuture<?>[concurrency];
        Arrays.setAll(readers, _ -> drain(due, read, results));
        return CompletableFuture.allOf(readers);
    }

    private CompletableFuture<Void> drain(
            Queue<Search> due,
            Function<Search, CompletableFuture<Found>> read,
            Map<Range, Found> results) {
        Search search = due.poll();
        if (search == null) {
            return CompletableFuture.completedFuture(null);
        }
        // Asynchronous, or responses that are already complete would nest the calls.
        return read.apply(search)
                .thenComposeAsync(found -> {
                    results.put(search.range, store(search.key, found));
                    return drain(due, read, results);
                });
    }

    private CompletableFuture<Found> estimate(Search search) {
        long offset = search.known.offset;
        if (search.range.endOffset - offset <= DOWNLOADED_OFFSETS_MAX) {
            return download(search);
        }
        return reader.estimatedTime(search.range.partition, offset)
                .thenCompose(time ->
                        time.fold(
                                ms ->
                                        CompletableFuture.completedFuture(
                                                new Found(offset, true, ms < 0 ? null : ms)),
                                why ->
                                        Read.isRetriable(why)
                                                ? CompletableFuture.completedFuture(search.known)
                                                : download(search)));
    }

    /** Waits for the download. The broker may have evicted it before the next round. */
    private CompletableFuture<Found> download(Search search) {
        long offset = search.known.offset;
        return new ReadCursor(reader, search.range.partition, offset)
                .read(DOWNLOAD_BYTES, DOWNLOAD_MS)
                .thenComposeAsync(read ->
                        switch (read) {
                            case Read.Records records -> {
                                downloaded.add(search.key, records);
                                yield CompletableFuture.completedFuture(first(records));
                            }
                            case Read.Failed failed when Read.isTooLarge(failed.why()) ->
                                    timeOfBatch(search.range, search.known);
                            // Each round would download a corrupt object again.
                            case Read.Failed _ ->
                                    CompletableFuture.completedFuture(
                                            new Found(offset, true, null));
                            default -> CompletableFuture.completedFuture(search.known);
                        });
    }

    /** Without an age, nothing would warn before retention deletes the records. */
    private CompletableFuture<Found> timeOfBatch(Range range, Found known) {
        return reader.estimatedTime(range.partition, known.offset)
                .thenApply(time ->
                        time.fold(
                                ms -> new Found(known.offset, true, ms < 0 ? null : ms),
                                _ -> known));
    }

    private CompletableFuture<Found> read(Range range, Found known, int fetch) {
        return new ReadCursor(reader, range.partition, known.offset)
                .read(fetch == 1 ? 1 : GAP_FETCH_BYTES, 0)
                .handleAsync((read, _) ->
                        read instanceof Read.Failed failed && Read.isTooLarge(failed.why())
                                ? timeOfBatch(range, known)
                                : CompletableFuture.completedFuture(
                                        read instanceof Read.Records records
                                                ? first(records)
                                                : known))
                .thenCompose(found -> found)
                .thenCompose(found ->
                        found.completes(range) || found.equals(known) || fetch == FETCHES_MAX
                                ? CompletableFuture.completedFuture(found)
                                : read(range, found, fetch + 1));
    }

    private static Found first(Read.Records records) {
        Found[] found = {Found.nothingBefore(records.nextOffset())};
        try {
            records.forEach(record -> {
                found[0] =
                        new Found(
                                record.offset(),
                                true,
                                record.timestamp() < 0 ? null : record.timestamp());
                return false;
            });
            return found[0];
        } catch (CorruptBatchException e) {
            return Found.nothingBefore(records.fromOffset());
        }
    }

    synchronized @Nullable Found cached(Key key) {
        return cache.get(key);
    }

    private synchronized Found store(Key key, Found found) {
        cache.put(key, found);
        if (cache.size() > CACHED_MAX) {
            cache.pollFirstEntry();
        }
        return found;
    }
}
