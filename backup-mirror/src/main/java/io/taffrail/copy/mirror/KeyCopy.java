package io.taffrail.copy.mirror;

import io.taffrail.copy.FetchedBatches;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Appends the idempotency keys of a Taffrail source to the target's own. A key is copied only after
 * its records, because a retry would otherwise be confirmed without being written. A key that is
 * copied twice does no harm. Used by one thread.
 */
final class KeyCopy {

    private static final int FETCH_BYTES = 1 << 20;
    private static final int BATCH_BYTES = 512 << 10;
    private static final int KEY_BYTES = 16;

    private final Clusters clusters;
    private final Marks marks;
    private final Logs source;
    private final Logs target;

    /** Waits for the records that the source has now. */
    @FunctionalInterface
    interface Records {
        /** Returns the problems that keep the keys from being copied; none once the records are. */
        List<String> await() throws IOException;
    }

    KeyCopy(Clusters clusters, StatusLog statusLog) {
        this.clusters = clusters;
        this.marks = new Marks(statusLog, clusters);
        this.source = new Logs(clusters.primary().router());
        this.target = new Logs(clusters.router());
    }

    /**
     * @param isDryRun whether it only returns the problems
     */
    Round copy(Records records, boolean isDryRun) throws IOException {
        var round = new Round(clusters.run().nowMs(), List.of());
        MetadataImage image = clusters.primary().read();
        TopicImage topic = image == null ? null : image.topic(IdempotencyTopic.NAME);
        if (image == null || topic == null) {
            return image == null ? Round.OFF : round;
        }
        if (!isDryRun) {
            followRetention(image);
        }
        Map<PartitionRef, Long> ends = source.offsets(PartitionRef.allOf(topic), Logs.LATEST);
        ends.entrySet().removeIf(each -> each.getValue() == marks.get(markOf(each.getKey())));
        if (ends.isEmpty()) {
            return round;
        }
        List<String> problems = records.await();
        if (isDryRun || !problems.isEmpty()) {
            return new Round(MirrorStatus.UNKNOWN, problems);
        }
        Map<String, String> settings =
                new TreeMap<>(image.configs(ConfigResource.topic(topic.name())));
        settings.keySet().retainAll(Set.of(TopicConfigs.RETENTION_MS, TopicConfigs.SEGMENT_BYTES));
        List<PartitionRef> partitions =
                PartitionRef.allOf(
                        new Administration(clusters.router())
                                .createInternalTopic(topic.name(), settings));
        for (var end : ends.entrySet()) {
            copy(end.getKey(), end.getValue(), partitions);
        }
        return round;
    }

    /** The target may have keys of its own, so its retention is only ever raised. */
    private void followRetention(MetadataImage original) {
        MetadataImage own = clusters.router().image();
        long wantedMs = retentionMs(original);
        if (own.topic(IdempotencyTopic.NAME) != null && retentionMs(own) < wantedMs) {
            new Administration(clusters.router())
                    .configure(
                            ConfigResource.topic(IdempotencyTopic.NAME),
                            Map.of(
                                    TopicConfigs.RETENTION_MS,
                                    Long.toString(wantedMs == Long.MAX_VALUE ? -1 : wantedMs)),
                            Set.of());
        }
    }

    private static long retentionMs(MetadataImage image) {
        long ms =
                EffectiveConfigs.ofCluster(image)
                        .topicLong(IdempotencyTopic.NAME, TopicConfigs.RETENTION_MS);
        return ms < 0 ? Long.MAX_VALUE : ms;
    }

    private static String markOf(PartitionRef partition) {
        return "keys " + partition.topicId() + " " + partition.number();
    }

    private void copy(PartitionRef from, long endOffset, List<PartitionRef> partitions)
            throws IOException {
        long offset = marks.get(markOf(from));
        // Another mirror can be further, and a source that has lost records can be shorter.
        if (offset > endOffset && offset > source.highWatermark(from)) {
            offset = 0;
        }
        while (offset < endOffset) {
            Logs.Fetched fetched = source.fetch(from, offset, -1, FETCH_BYTES);
            Chunk chunk = Chunk.of(from, fetched, offset);
            long next =
                    fetched.isMismatched()
                            ? fetched.startOffset()
                            : Math.min(endOffset, chunk.endOffset());
            if (next <= offset) {
                throw new IOException(
                        "a transaction is open at offset %d of %s".formatted(offset, from));
            }
            append(chunk, endOffset, partitions);
            offset = next;
            marks.put(markOf(from), offset);
        }
    }

    /**
     * The target can have another number of partitions, and finds a key by its last eight bytes.
     */
    private void append(Chunk chunk, long endOffset, List<PartitionRef> partitions) {
        Map<PartitionRef, BatchWriter> batches = new LinkedHashMap<>();
        Consumer<BatchReader> add =
                record -> {
                    ByteBuffer key = record.key();
                    if (key == null
                            || key.remaining() != KEY_BYTES
                            || record.offset() >= endOffset) {
                        return;
                    }
                    PartitionRef to =
                            partitions.get(
                                    Math.floorMod(
                                            key.getLong(key.limit() - Long.BYTES),
                                            partitions.size()));
                    BatchWriter batch =
                            batches.computeIfAbsent(
                                    to, _ -> new BatchWriter(Compression.NONE, BATCH_BYTES));
                    while (!batch.append(record.timestamp(), key, record.value(), List.of())) {
                        target.appendCopy(to, batch.build());
                    }
                };
        chunk.records()
                .forEach(batch ->
                        FetchedBatches.forEachRecord(batch, new BatchHeader().wrap(batch, 0), add));
        batches.forEach((to, batch) -> target.appendCopy(to, batch.build()));
    }
}
