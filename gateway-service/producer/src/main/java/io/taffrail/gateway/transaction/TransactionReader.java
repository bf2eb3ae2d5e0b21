package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.produce.RecordEnvelope;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a transaction of the form {@code {"records":[{"topic",..}],"offsets":{"group":[{"topic",
 * "partition","offset"}]}}}. A record has a topic and the fields of {@link RecordEnvelope}. As
 * everywhere in the HTTP API, an offset is that of the last processed record. Errors are {@link
 * IllegalArgumentException}s that name the invalid field.
 */
public final class TransactionReader {

    private static final String RECORDS = "{\"records\":[{\"topic\":\"name\",\"value\":..},..]}";
    private static final String OFFSETS =
            "{\"offsets\":{\"group\":[{\"topic\":\"name\",\"partition\":0,\"offset\":42},..]}}";
    private static final Set<String> OFFSET_FIELDS = Set.of("topic", "partition", "offset");

    /** The maximum length of a string in the records of the offsets topic. */
    private static final int GROUP_BYTES_MAX = Short.MAX_VALUE;

    private static final int OFFSETS_MAX = 50_000;

    private TransactionReader() {}

    /**
     * @param bytes the JSON text that the fields point into
     * @param records null if there are none
     * @param offsets null if there are none
     */
    public static AtomicWrite read(
            byte[] bytes, @Nullable JsonObject records, @Nullable JsonObject offsets, long nowMs) {
        var write =
                new AtomicWrite(
                        records == null ? List.of() : records(bytes, records, nowMs),
                        offsets == null ? Map.of() : offsets(bytes, offsets));
        if (write.records().isEmpty() && write.nextOffsets().isEmpty()) {
            throw new IllegalArgumentException(
                    "the transaction has neither records nor offsets: use " + RECORDS);
        }
        return write;
    }

    private static List<TopicRecord> records(byte[] bytes, JsonObject field, long nowMs) {
        if (!field.isArray()) {
            throw new IllegalArgumentException("\"records\" is not an array: use " + RECORDS);
        }
        List<TopicRecord> records = new ArrayList<>();
        JsonArray each = field.array();
        // One record beyond the limit is enough for the write to be rejected.
        while (records.size() <= AtomicWriteValidator.RECORDS_MAX && each.next()) {
            try {
                var record = RecordEnvelope.parse(bytes, each.start(), each.end(), nowMs, "topic");
                records.add(new TopicRecord(topic(bytes, each, records.size()), record));
            } catch (RecordEnvelope.Malformed e) {
                throw new IllegalArgumentException(
                        "record " + records.size() + ": " + e.getMessage(), e);
            }
        }
        return records;
    }

    private static String topic(byte[] bytes, JsonArray record, int number) {
        var fields = new JsonObject(bytes, record.start(), record.end());
        while (fields.next()) {
            if (fields.name().equals("topic") && fields.isString()) {
                return fields.text();
            }
        }
        throw new IllegalArgumentException(
                "record " + number + " has no topic: use {\"topic\":\"name\",\"value\":..}");
    }

    private static Map<String, Map<TopicPartition, Long>> offsets(byte[] bytes, JsonObject field) {
        if (!field.isObject()) {
            throw new IllegalArgumentException("\"offsets\" is not an object: use " + OFFSETS);
        }
        Map<String, Map<TopicPartition, Long>> byGroup = new HashMap<>();
        JsonObject groups = field.object();
        int count = 0;
        while (groups.next()) {
            int nameBytes = groups.name().getBytes(StandardCharsets.UTF_8).length;
            if (nameBytes > GROUP_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "a group name has %d bytes: use at most %d"
                                .formatted(nameBytes, GROUP_BYTES_MAX));
            }
            if (!groups.isArray()) {
                throw new IllegalArgumentException(
                        "the offsets of group "
                                + groups.name()
                                + " are not an array: use "
                                + OFFSETS);
            }
            Map<TopicPartition, Long> next = new HashMap<>();
            JsonArray each = groups.array();
            while (each.next()) {
                if (++count > OFFSETS_MAX) {
                    throw new IllegalArgumentException(
                            "the transaction has more than %d offsets, which is the limit: commit them in several requests"
                                    .formatted(OFFSETS_MAX));
                }
                readOffset(bytes, each, next);
            }
            if (!next.isEmpty()) {
                byGroup.put(groups.name(), next);
            }
        }
        return byGroup;
    }

    private static void readOffset(byte[] bytes, JsonArray at, Map<TopicPartition, Long> next) {
        if (!at.isObject()) {
            throw new IllegalArgumentException(
                    "offset " + at.text() + " is not an object: use " + OFFSETS);
        }
        String topic = null;
        long partition = -1;
        long offset = -1;
        var fields = new JsonObject(bytes, at.start(), at.end());
        while (fields.next()) {
            switch (fields.name()) {
                case "topic" -> topic = fields.isString() ? fields.text() : null;
                case "partition" -> partition = number(fields);
                case "offset" -> offset = number(fields);
                default ->
                        throw new IllegalArgumentException(
                                "unknown field \""
                                        + fields.name()
                                        + "\" in an offset: use "
                                        + String.join(
                                                ", ", OFFSET_FIELDS.stream().sorted().toList()));
            }
        }
        if (topic == null || partition < 0 || partition > Integer.MAX_VALUE || offset < 0) {
            throw new IllegalArgumentException(
                    "offset "
                            + at.text()
                            + " requires a topic and a non-negative partition and offset: use "
                            + OFFSETS);
        }
        if (offset == Long.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "offset %d has no next offset to commit: use at most %d"
                            .formatted(offset, offset - 1));
        }
        next.merge(new TopicPartition(topic, (int) partition), offset + 1, Math::max);
    }

    private static long number(JsonObject field) {
        Long number = field.integer();
        return number == null ? -1 : number;
    }
}
