package io.taffrail.backup;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * The description of one backup; see docs/formats/backup.md.
 *
 * @param writtenMs when this manifest was written
 * @param topicDefaults the settings that the topics inherited
 * @param metadata the encoded metadata image, which {@link Secrets} may have encrypted
 */
@SuppressWarnings("ArrayRecordComponent")
public record Manifest(
        int version,
        String id,
        String clusterId,
        long startedMs,
        long writtenMs,
        Map<String, String> topicDefaults,
        List<Topic> topics,
        List<GroupOffset> offsets,
        List<QueueState> queues,
        boolean encrypted,
        byte[] metadata,
        List<String> warnings) {

    static final int VERSION = 1;

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .build();

    /**
     * @param settings its overrides
     */
    public record Topic(
            UUID id,
            String name,
            int replicas,
            Map<String, String> settings,
            List<Partition> partitions) {

        public long sizeBytes() {
            return ranges().mapToLong(Range::bytes).sum();
        }

        Stream<Range> ranges() {
            return partitions.stream().flatMap(partition -> partition.ranges.stream());
        }
    }

    /**
     * The committed records between two offsets.
     *
     * @param lastEpoch the leader epoch of the batch before the end offset, or -1
     * @param checkedOffset the end of the log on which the copy depends, or 0 if it is unknown
     * @param lastCrc the checksum of the batch before that offset
     */
    public record Partition(
            long startOffset,
            long endOffset,
            int lastEpoch,
            @JsonSetter(nulls = Nulls.AS_EMPTY) long checkedOffset,
            int lastCrc,
            List<Range> ranges) {

        static final Partition EMPTY = new Partition(0, 0, -1, 0, 0, List.of());

        /** The part of a log that ends with the last of these ranges. */
        static Partition endingWith(long startOffset, List<Range> ranges) {
            return ranges.isEmpty()
                    ? EMPTY
                    : new Partition(
                            startOffset,
                            ranges.getLast().endOffset,
                            ranges.getLast().lastEpoch,
                            ranges.getLast().checkedOffset,
                            ranges.getLast().lastCrc,
                            List.copyOf(ranges));
        }
    }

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
            String id, String clusterId, long startedMs, long nowMs, List<Topic> topics) {
        return new Manifest(
                VERSION,
                id,
                clusterId,
                startedMs,
                nowMs,
                Map.of(),
                topics,
                List.of(),
                List.of(),
                false,
                new byte[0],
                List.of());
    }

    Stream<Range> ranges() {
        return topics.stream().flatMap(Topic::ranges);
    }

    public long sizeBytes() {
        return topics.stream().mapToLong(Topic::sizeBytes).sum();
    }

    /** The bytes that no earlier backup had uploaded. */
    public long uploadedBytes() {
        return ranges().filter(range -> range.object.startsWith(Repository.prefixOf(id)))
                .mapToLong(Range::bytes)
                .sum();
    }

    byte[] toBytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            JSON.writeValue(out, this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * @throws IOException if the bytes are corrupt, or of a later version
     */
    static Manifest of(byte[] bytes) throws IOException {
        // The checksum is at the end, which a parser need not reach.
        try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] json = in.readAllBytes();
            int version = JSON.readValue(json, Versioned.class).version;
            if (version != VERSION) {
                throw new IOException(
                        "it has format version %d, but this release reads %d: upgrade Taffrail"
                                .formatted(version, VERSION));
            }
            return JSON.readValue(json, Manifest.class);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    private record Versioned(int version) {}
}
