package io.taffrail.copy.backup;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.taffrail.copy.CopiedHolds;
import io.taffrail.kernel.metadata.RulesLevels;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The description of one backup; see docs/formats/backup.md.
 *
 * @param writtenMs when this manifest was written, or {@link #FAILED}
 * @param selection the options that selected its topics, or empty for all topics
 * @param protections the security that the cluster had
 * @param topicDefaults the settings that the topics inherited
 * @param holds they are also in the metadata, but a single topic is restored without the key
 * @param metadata the encoded metadata image, which {@link Secrets} may have encrypted
 */
@SuppressWarnings("ArrayRecordComponent")
public record Manifest(
        int version,
        String id,
        String clusterId,
        long startedMs,
        long writtenMs,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String selection,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> protections,
        Map<String, String> topicDefaults,
        List<Topic> topics,
        List<GroupOffset> offsets,
        List<QueueState> queues,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<CopiedHolds.Hold> holds,
        boolean encrypted,
        byte[] metadata,
        List<String> warnings) {

    private static final int VERSION = 3;

    /**
     * The last release must read the backups of its level, so that an upgrade can be rolled back.
     * It must reject later ones, whose holds, filters and targets it would ignore.
     */
    static int versionAt(short rulesLevel) {
        return rulesLevel < RulesLevels.TARGETS ? 2 : VERSION;
    }

    /** Marks the progress of a backup that has ended with an error. */
    static final long FAILED = -1;

    /**
     * @param settings its overrides
     * @param erasedSequence the copy lacks the records of the topic's erasures up to this one
     */
    public record Topic(
            UUID id,
            String name,
            int replicas,
            Map<String, String> settings,
            @JsonSetter(nulls = Nulls.AS_EMPTY) long erasedSequence,
            List<Partition> partitions) {

        public long sizeBytes() {
            return partitions.stream().mapToLong(Partition::sizeBytes).sum();
        }
    }

    /**
     * The committed records between two offsets.
     *
     * @param lastEpoch the leader epoch of the batch before the end offset, or -1
     * @param checkedOffset the end of the log on which the copy depends, or 0 if it is unknown
     * @param lastCrc the checksum of the batch before that offset
     * @param compactedMs identifies the last compaction of the log before the copy began, or 0
     * @param indexes they list the older ranges
     * @param ranges the newest ranges; not empty if there are indexes
     */
    public record Partition(
            long startOffset,
            long endOffset,
            int lastEpoch,
            @JsonSetter(nulls = Nulls.AS_EMPTY) long checkedOffset,
            int lastCrc,
            @JsonSetter(nulls = Nulls.AS_EMPTY) long compactedMs,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Index> indexes,
            List<Range> ranges) {

        static final Partition EMPTY = empty(0);

        static Partition empty(long compactedMs) {
            return new Partition(0, 0, -1, 0, 0, compactedMs, List.of(), List.of());
        }

        /** The part of a log that ends with the last of these ranges. */
        static Partition endingWith(
                long startOffset, long compactedMs, List<Index> indexes, List<Range> ranges) {
            return ranges.isEmpty()
                    ? empty(compactedMs)
                    : new Partition(
                            startOffset,
                            ranges.getLast().endOffset,
                            ranges.getLast().lastEpoch,
                            ranges.getLast().checkedOffset,
                            ranges.getLast().lastCrc,
                            compactedMs,
                            List.copyOf(indexes),
                            List.copyOf(ranges));
        }

        long objects() {
            return indexes.stream().mapToLong(Index::objects).sum() + ranges.size();
        }

        long sizeBytes() {
            return indexes.stream().mapToLong(Index::bytes).sum()
                    + ranges.stream().mapToLong(Range::bytes).sum();
        }

        long oldestMs() {
            return LongStream.concat(
                            indexes.stream().mapToLong(Index::oldestMs),
                            ranges.stream().mapToLong(Range::oldestMs))
                    .min()
                    .orElse(Long.MAX_VALUE);
        }

        private long bytesBelow(String prefix) {
            return indexes.stream()
                            .filter(index -> index.object.startsWith(prefix))
                            .mapToLong(Index::uploadedBytes)
                            .sum()
                    + ranges.stream()
                            .filter(range -> range.object.startsWith(prefix))
                            .mapToLong(Range::bytes)
                            .sum();
        }
    }

    /**
     * An object that lists consecutive ranges, and which backups share. The totals are those of its
     * ranges after the partition's start offset.
     *
     * @param uploadedBytes the part of the bytes that the index's own backup uploaded
     */
    public record Index(
            String object,
            long endOffset,
            int objects,
            long bytes,
            long uploadedBytes,
            long oldestMs) {}

    /**
     * An object with whole batches.
     *
     * @param oldestMs the lowest of the batches' maximum timestamps
     */
    public record Range(
            String object,
            long endOffset,
            int lastEpoch,
            @JsonSetter(nulls = Nulls.AS_EMPTY) long checkedOffset,
            int lastCrc,
            long oldestMs,
            int bytes,
            int crc32c) {}

    public record GroupOffset(
            String group, UUID topicId, int partition, long offset, String metadata) {}

    /**
     * @param state as in the queue state topic
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record QueueState(String group, UUID topicId, int partition, byte[] state) {}

    /** The manifest of a backup in progress. */
    static Manifest incomplete(
            String id,
            String clusterId,
            String selection,
            long startedMs,
            long nowMs,
            List<Topic> topics) {
        return new Manifest(
                versionAt(RulesLevels.SUPPORTED.min()),
                id,
                clusterId,
                startedMs,
                nowMs,
                selection,
                List.of(),
                Map.of(),
                topics,
                List.of(),
                List.of(),
                List.of(),
                false,
                new byte[0],
                List.of());
    }

    Stream<Partition> partitions() {
        return topics.stream().flatMap(topic -> topic.partitions.stream());
    }

    boolean hasFailed() {
        return writtenMs == FAILED;
    }

    /** Whether both are of the same cluster and the same selection of topics. */
    boolean isOfSameSeries(Manifest other) {
        return clusterId.equals(other.clusterId) && selection.equals(other.selection);
    }

    public long sizeBytes() {
        return topics.stream().mapToLong(Topic::sizeBytes).sum();
    }

    /** The bytes that no earlier backup had uploaded. */
    public long uploadedBytes() {
        return partitions().mapToLong(each -> each.bytesBelow(Repository.prefixOf(id))).sum();
    }

    /**
     * @throws IOException if the bytes are corrupt, or of a later version
     */
    static Manifest of(byte[] bytes) throws IOException {
        Manifest manifest;
        try {
            manifest = GzippedJson.read(bytes, Manifest.class);
        } catch (IOException e) {
            requireKnown(GzippedJson.read(bytes, Versioned.class).version);
            throw e;
        }
        requireKnown(manifest.version);
        return manifest;
    }

    /** Stored backups of every earlier version remain readable. */
    private static void requireKnown(int version) throws IOException {
        if (version < 1 || version > VERSION) {
            throw new IOException(
                    "it has format version %d, but this release reads 1 to %d: upgrade Taffrail"
                            .formatted(version, VERSION));
        }
    }

    private record Versioned(int version) {}
}
