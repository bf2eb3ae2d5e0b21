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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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
    private final Map<String, Progress> progress = new HashMap<>();

    /** A partition's mark stays at its oldest open claim, so that the next process finds it. */
    private static final class Progress {
        final OpenClaims claims = new OpenClaims();
        long offset;

        /** The end of the partition in this process's first round. */
        long firstEndOffset = -1;

        long mark() {
            return Math.min(offset, claims.firstOffset());
        }
    }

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
        Set<String> names = ends.keySet().stream().map(KeyCopy::markOf).collect(Collectors.toSet());
        progress.keySet().retainAll(names);
        ends.entrySet().removeIf(each -> each.getValue() == progressOf(each.getKey()).offset);
        if (ends.isEmpty()) {
            return beforeOpenClaims(round, image);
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
        return beforeOpenClaims(round, image);
    }

    /** Another process can be further. */
    private Progress progressOf(PartitionRef partition) {
        Progress known = progress.computeIfAbsent(markOf(partition), _ -> new Progress());
        long mark = marks.get(markOf(partition));
        known.offset = Math.max(known.offset, mark);
        known.claims.removeBefore(mark);
        return known;
    }

    private Round beforeOpenClaims(Round round, MetadataImage source) {
        long upToMs = round.copiedUpToMs();
        for (Progress each : progress.values()) {
            each.claims.removeOlderThan(round.copiedUpToMs() - retentionMs(source));
            upToMs = Math.min(upToMs, each.claims.firstTimeMs() - 1);
        }
        return new Round(upToMs, round.problems());
    }

    /** Fails until the requests that were in progress in the first round have their outcomes. */
    void requireEndedClaims() throws IOException {
        if (progress.values().stream()
                .anyMatch(each -> each.claims.firstOffset() < each.firstEndOffset)) {
            throw new IOException(
                    "the source has not yet stored the outcome of a request with an idempotency key: check that its gateways run and that its partitions have leaders");
        }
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
        Progress known = progressOf(from);
        known.firstEndOffset = known.firstEndOffset < 0 ? endOffset : known.firstEndOffset;
        long offset = known.offset;
        // Another mirror can be further, and a source that has lost records can be shorter.
        if (offset > endOffset && offset > source.highWatermark(from)) {
            offset = 0;
            known.claims.removeBefore(Long.MAX_VALUE);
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
            append(chunk, endOffset, partitions, known.claims);
            known.claims.removeBefore(fetched.startOffset());
            offset = next;
            known.offset = offset;
            marks.put(markOf(from), known.mark());
        }
    }

    /**
     * The target can have another number of partitions, and finds a key by its last eight bytes.
     */
    private void append(
            Chunk chunk, long endOffset, List<PartitionRef> partitions, OpenClaims claims) {
        Map<PartitionRef, BatchWriter> batches = new LinkedHashMap<>();
        Consumer<BatchReader> add =
                record -> {
                    if (record.offset() >= endOffset) {
                        return;
                    }
                    claims.follow(record);
                    ByteBuffer key = record.key();
                    if (key == null || key.remaining() != KEY_BYTES) {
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
