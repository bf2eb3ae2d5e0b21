package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Resolves a {@link StartPosition} to offsets by querying the partition leaders, and waits for the
 * responses.
 */
public final class Positions {

    private static final int ATTEMPTS_MAX = 8;
    private static final Backoff BACKOFF = new Backoff(100, 1_000);

    private final PartitionReader reader;
    private final TailOffsetFinder lastRecords;
    private final Predicate<String> hasEmptyOffsets;

    /** For topics that have a record at each offset. */
    public Positions(PartitionReader reader) {
        this(reader, _ -> false);
    }

    /**
     * @param hasEmptyOffsets whether a topic's records must be counted instead of its offsets
     */
    public Positions(PartitionReader reader, Predicate<String> hasEmptyOffsets) {
        this.reader = reader;
        this.lastRecords = new TailOffsetFinder(reader);
        this.hasEmptyOffsets = hasEmptyOffsets;
    }

    /**
     * Retries for a few seconds during a leader change. A short wait is better than rejecting a
     * thousand subscribers, which would all reconnect at once.
     */
    public CallResult<Map<TopicPartition, Long>> resolve(
            StartPosition from, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> known = new HashMap<>();
        List<TopicPartition> open = partitions;
        for (int attempt = 1; ; attempt++) {
            Map<TopicPartition, Rejection> rejected = queryAll(from, open, known);
            if (rejected.isEmpty()) {
                return CallResult.of(inOrder(partitions, known));
            }
            for (Rejection why : rejected.values()) {
                // Each attempt has already waited for object storage.
                boolean isLast = attempt == ATTEMPTS_MAX || (attempt > 1 && Read.isOfStorage(why));
                if (isLast || !Read.isRetriable(why)) {
                    return CallResult.failure(why);
                }
            }
            open = List.copyOf(rejected.keySet());
            reader.sleeper().sleep(BACKOFF.delayMs(attempt));
        }
    }

    /** Adds the resolved offsets to {@code known}, and returns the partitions that failed. */
    private Map<TopicPartition, Rejection> queryAll(
            StartPosition from, List<TopicPartition> partitions, Map<TopicPartition, Long> known) {
        Map<TopicPartition, Rejection> rejected = new LinkedHashMap<>();
        query(from, partitions)
                .join()
                .forEach((partition, response) -> {
                    switch (response) {
                        case CallResult.Success<Long> given -> known.put(partition, given.value());
                        case CallResult.Failure<Long> failure ->
                                rejected.put(partition, failure.rejected());
                    }
                });
        return rejected;
    }

    private static Map<TopicPartition, Long> inOrder(
            List<TopicPartition> partitions, Map<TopicPartition, Long> known) {
        Map<TopicPartition, Long> positions = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            Long position = known.get(partition);
            if (position != null) {
                positions.put(partition, position);
            }
        }
        return positions;
    }

    /**
     * One attempt, which does not block. Each leader gets one request, or two for the last N
     * records.
     */
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> query(
            StartPosition from, List<TopicPartition> partitions) {
        return switch (from) {
            case StartPosition.Earliest _, StartPosition.Table _ ->
                    reader.offsets(partitions, PartitionReader.EARLIEST);
            case StartPosition.Latest _ -> reader.offsets(partitions, PartitionReader.LATEST);
            case StartPosition.Since since ->
                    reader.offsets(partitions, Math.max(0, since.timestampMs()));
            case StartPosition.Last last -> last(partitions, last.count());
            case StartPosition.At at -> at(partitions, at.nextOffsets());
        };
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> last(
            List<TopicPartition> partitions, long count) {
        return reader.offsets(partitions, PartitionReader.EARLIEST)
                .thenCombine(
                        reader.offsets(partitions, PartitionReader.LATEST),
                        (starts, ends) -> last(starts, ends, count))
                .thenCompose(all -> all);
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> last(
            Map<TopicPartition, CallResult<Long>> starts,
            Map<TopicPartition, CallResult<Long>> ends,
            long count) {
        CompletableFuture<Map<TopicPartition, CallResult<Long>>> all =
                CompletableFuture.completedFuture(new HashMap<>());
        for (var start : starts.entrySet()) {
            TopicPartition partition = start.getKey();
            all =
                    all.thenCombine(
                            last(
                                    partition,
                                    start.getValue(),
                                    ends.getOrDefault(partition, start.getValue()),
                                    count),
                            (positions, response) -> {
                                positions.put(partition, response);
                                return positions;
                            });
        }
        return all;
    }

    private CompletableFuture<CallResult<Long>> last(
            TopicPartition partition,
            CallResult<Long> earliest,
            CallResult<Long> latest,
            long count) {
        if (!(earliest instanceof CallResult.Success<Long>(Long start))) {
            return CompletableFuture.completedFuture(earliest);
        }
        boolean isCounted =
                count <= TailOffsetFinder.COUNT_MAX && hasEmptyOffsets.test(partition.topic());
        return isCounted && latest instanceof CallResult.Success<Long>(Long end)
                ? lastRecords.find(new TailOffsetFinder.Log(partition, start, end), (int) count)
                : CompletableFuture.completedFuture(
                        latest.map(end -> Math.max(start, end - count)));
    }

    /** A partition that the position does not name is read from its start. */
    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> at(
            List<TopicPartition> partitions, Map<TopicPartition, Long> nextOffsets) {
        List<TopicPartition> others =
                partitions.stream().filter(each -> !nextOffsets.containsKey(each)).toList();
        return reader.offsets(others, PartitionReader.EARLIEST)
                .thenApply(starts -> {
                    Map<TopicPartition, CallResult<Long>> positions = new HashMap<>(starts);
                    for (TopicPartition partition : partitions) {
                        Long offset = nextOffsets.get(partition);
                        if (offset != null) {
                            positions.put(partition, CallResult.of(offset));
                        }
                    }
                    return positions;
                });
    }
}
