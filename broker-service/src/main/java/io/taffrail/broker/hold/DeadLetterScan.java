package io.taffrail.broker.hold;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.DeadLetter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Finds the first record of each partition for which a queue has a dead letter that can be
 * redriven, in one partition of a dead-letter topic. It continues where the last scan ended, and
 * starts again only when such a letter or record is gone. One scan runs at a time.
 */
final class DeadLetterScan {

    private record First(long sourceOffset, long letterOffset) {}

    private final HoldSources sources;
    private final Executor worker;
    private final String group;
    private final PartitionId letters;
    private final Map<Integer, First> firsts = new HashMap<>();
    private Map<Integer, Long> sourceStarts = Map.of();
    private long startOffset;
    private long nextOffset;
    private int uncleanEpoch = -1;

    DeadLetterScan(HoldSources sources, Executor worker, String group, PartitionId letters) {
        this.sources = sources;
        this.worker = worker;
        this.group = group;
        this.letters = letters;
    }

    /**
     * Completes with the first held offset of each partition that has one.
     *
     * @param logStarts of the topic's partitions; the letter of a deleted record holds nothing
     */
    CompletableFuture<Map<Integer, Long>> run(
            MetadataImage image, TopicImage topic, Map<Integer, Long> logStarts) {
        return sources.unfinished(DeadLetter.redriveGroup(topic.name(), group), letters)
                .thenComposeAsync(
                        range -> {
                            begin(
                                    range.startOffset(),
                                    logStarts,
                                    image.recovery()
                                            .uncleanEpoch(letters.topicId(), letters.partition()));
                            return readTo(
                                    range.endOffset(),
                                    id -> MirrorConfigs.isOrWas(image, topic, id));
                        },
                        worker);
    }

    private void begin(long fromOffset, Map<Integer, Long> logStarts, int lastUncleanEpoch) {
        if (lastUncleanEpoch != uncleanEpoch || isOutdated(fromOffset, logStarts)) {
            firsts.clear();
            nextOffset = fromOffset;
        }
        uncleanEpoch = lastUncleanEpoch;
        sourceStarts = logStarts;
        startOffset = fromOffset;
        nextOffset = Math.max(nextOffset, fromOffset);
    }

    private boolean isOutdated(long fromOffset, Map<Integer, Long> logStarts) {
        return fromOffset < startOffset
                || logStarts.entrySet().stream()
                        .anyMatch(each ->
                                each.getValue()
                                        < sourceStarts.getOrDefault(each.getKey(), Long.MAX_VALUE))
                || firsts.entrySet().stream()
                        .anyMatch(each ->
                                each.getValue().letterOffset < fromOffset
                                        || each.getValue().sourceOffset
                                                < logStarts.getOrDefault(each.getKey(), 0L));
    }

    private CompletableFuture<Map<Integer, Long>> readTo(
            long endOffset, Predicate<UUID> isOfTopic) {
        if (nextOffset >= endOffset) {
            Map<Integer, Long> offsets = new HashMap<>();
            firsts.forEach((partition, first) -> offsets.put(partition, first.sourceOffset));
            return CompletableFuture.completedFuture(offsets);
        }
        long fromOffset = nextOffset;
        return sources.read(letters, fromOffset)
                .thenComposeAsync(
                        batches -> {
                            try {
                                scan(batches, isOfTopic);
                            } catch (CorruptBatchException e) {
                                return CompletableFuture.failedFuture(e);
                            }
                            return nextOffset > fromOffset
                                    ? readTo(endOffset, isOfTopic)
                                    : CompletableFuture.failedFuture(
                                            new IOException(
                                                    "%s returned no records at offset %d"
                                                            .formatted(letters, fromOffset)));
                        },
                        worker);
    }

    private void scan(ByteBuffer batches, Predicate<UUID> isOfTopic) throws CorruptBatchException {
        var header = new BatchHeader();
        // The batches passed the limits of their topic when they were appended.
        try (var record = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            for (int at = batches.position();
                    header.wrapIfComplete(batches, at);
                    at += header.sizeInBytes()) {
                record.open(batches, at);
                while (record.next()) {
                    if (record.offset() >= nextOffset
                            && DeadLetter.of(record) instanceof DeadLetter letter
                            && letter.group().equals(group)
                            && isOfTopic.test(letter.topicId())) {
                        add(letter, record.offset());
                    }
                }
                nextOffset = Math.max(nextOffset, header.nextOffset());
            }
        }
    }

    private void add(DeadLetter letter, long letterOffset) {
        if (sourceStarts.get(letter.partition()) instanceof Long logStart
                && letter.offset() >= logStart) {
            firsts.merge(
                    letter.partition(),
                    new First(letter.offset(), letterOffset),
                    (known, later) -> known.sourceOffset < later.sourceOffset ? known : later);
        }
    }
}
