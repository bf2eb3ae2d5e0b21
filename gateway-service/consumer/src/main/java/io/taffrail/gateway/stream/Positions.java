package io.taffrail.gateway.stream;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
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
    private final LastRecords lastRecords;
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
        this.lastRecords = new LastRecords(reader);
        this.hasEmptyOffsets = hasEmptyOffsets;
    }

    /**
     * Retries for a few seconds during a leader change. A short wait is better than rejecting a
     * thousand subscribers, which would all reconnect at once.
     */
    public Answer<Map<TopicPartition, Long>> resolve(
            StartPosition from, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> known = new HashMap<>();
        List<TopicPartition> open = partitions;
        for (int attempt = 1; ; attempt++) {
            Map<TopicPartition, Rejected> refused = askAll(from, open, known);
            if (refused.isEmpty()) {
                return Answer.of(inOrder(partitions, known));
            }
            for (Rejected why : refused.values()) {
                if (attempt == ATTEMPTS_MAX || !Read.isRetriable(why)) {
                    return Answer.refused(why);
                }
            }
            open = List.copyOf(refused.keySet());
            reader.sleeper().sleep(BACKOFF.delayMs(attempt));
        }
    }

    /** Adds the resolved offsets to {@code known}, and returns the partitions that failed. */
    private Map<TopicPartition, Rejected> askAll(
            StartPosition from, List<TopicPartition> partitions, Map<TopicPartition, Long> known) {
        Map<TopicPartition, Rejected> refused = new LinkedHashMap<>();
        ask(from, partitions)
                .join()
                .forEach((partition, answer) -> {
                    switch (answer) {
                        case Answer.Given<Long> given -> known.put(partition, given.value());
                        case Answer.Refused<Long> no -> refused.put(partition, no.rejected());
                    }
                });
        return refused;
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
    public CompletableFuture<Map<TopicPartition, Answer<Long>>> ask(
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

    private CompletableFuture<Map<TopicPartition, Answer<Long>>> last(
            List<TopicPartition> partitions, long count) {
        return reader.offsets(partitions, PartitionReader.EARLIEST)
                .thenCombine(
                        reader.offsets(partitions, PartitionReader.LATEST),
                        (starts, ends) -> last(starts, ends, count))
                .thenCompose(all -> all);
    }

    private CompletableFuture<Map<TopicPartition, Answer<Long>>> last(
            Map<TopicPartition, Answer<Long>> starts,
            Map<TopicPartition, Answer<Long>> ends,
            long count) {
        CompletableFuture<Map<TopicPartition, Answer<Long>>> all =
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
                            (positions, answer) -> {
                                positions.put(partition, answer);
                                return positions;
                            });
        }
        return all;
    }

    private CompletableFuture<Answer<Long>> last(
            TopicPartition partition, Answer<Long> earliest, Answer<Long> latest, long count) {
        if (!(earliest instanceof Answer.Given<Long>(Long start))) {
            return CompletableFuture.completedFuture(earliest);
        }
        boolean isCounted =
                count <= LastRecords.COUNT_MAX && hasEmptyOffsets.test(partition.topic());
        return isCounted && latest instanceof Answer.Given<Long>(Long end)
                ? lastRecords.find(new LastRecords.Log(partition, start, end), (int) count)
                : CompletableFuture.completedFuture(
                        latest.map(end -> Math.max(start, end - count)));
    }

    /** A partition that the position does not name is read from its start. */
    private CompletableFuture<Map<TopicPartition, Answer<Long>>> at(
            List<TopicPartition> partitions, Map<TopicPartition, Long> nextOffsets) {
        List<TopicPartition> others =
                partitions.stream().filter(each -> !nextOffsets.containsKey(each)).toList();
        return reader.offsets(others, PartitionReader.EARLIEST)
                .thenApply(starts -> {
                    Map<TopicPartition, Answer<Long>> positions = new HashMap<>(starts);
                    for (TopicPartition partition : partitions) {
                        Long offset = nextOffsets.get(partition);
                        if (offset != null) {
                            positions.put(partition, Answer.of(offset));
                        }
                    }
                    return positions;
                });
    }
}
