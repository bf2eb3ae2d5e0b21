package io.taffrail.cli;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a record from the JSON that a gateway or {@code consume} writes for its stored bytes. */
final class FoundRecord {

    private FoundRecord() {}

    static ConsumerRecord<byte[], byte[]> read(JsonNode json) {
        byte[] key = bytes(json.path("key"));
        byte[] value = bytes(json.path("value"));
        var headers = new RecordHeaders(headers(json));
        String time = json.path("timestamp").asString("");
        return new ConsumerRecord<>(
                json.path("topic").asString(""),
                json.path("partition").asInt(0),
                json.path("offset").asLong(0),
                time.isEmpty() ? ConsumerRecord.NO_TIMESTAMP : Instant.parse(time).toEpochMilli(),
                TimestampType.CREATE_TIME,
                key == null ? ConsumerRecord.NULL_SIZE : key.length,
                value == null ? ConsumerRecord.NULL_SIZE : value.length,
                key,
                value,
                headers,
                Optional.empty());
    }

    /**
     * Reads a line of {@code consume --stored --format json}.
     *
     * @param partition overrides the record's own
     * @throws IllegalArgumentException if the line does not determine the record's bytes
     */
    static ProducerRecord<byte[], byte[]> toProduce(
            byte[] line, String topic, @Nullable Integer partition) {
        JsonNode json = JsonMapper.shared().readTree(line);
        if (!json.has("value")) {
            throw new IllegalArgumentException(
                    "it has no field value. Use \"value\":null for a tombstone");
        }
        if (json.path("decoded").asBoolean(false)
                || isDecoded(json, "key")
                || isDecoded(json, "value")) {
            throw new IllegalArgumentException(
                    "it was decoded with a schema. Export the records with `consume --stored`");
        }
        JsonNode time = json.path("timestamp");
        long timestampMs =
                time.isString()
                        ? Instant.parse(time.asString()).toEpochMilli()
                        : json.hasNonNull("timestamp")
                                ? time.longValue()
                                : ConsumerRecord.NO_TIMESTAMP;
        return new ProducerRecord<>(
                topic,
                partition == null && json.hasNonNull("partition")
                        ? Integer.valueOf(json.path("partition").intValue())
                        : partition,
                timestampMs < 0 ? null : timestampMs,
                bytes(json.path("key")),
                bytes(json.path("value")),
                headers(json));
    }

    private static boolean isDecoded(JsonNode json, String field) {
        return json.has(field + "_schema_id") && !json.path(field).has("base64");
    }

    private static List<Header> headers(JsonNode json) {
        if (json.hasNonNull("headers") && !json.path("headers").isObject()
                || json.hasNonNull("header_list") && !json.path("header_list").isArray()) {
            throw new IllegalArgumentException(
                    "headers must be an object, and header_list an array of [name, value] pairs");
        }
        List<Header> headers = new ArrayList<>();
        if (json.hasNonNull("header_list")) {
            json.path("header_list")
                    .forEach(pair ->
                            headers.add(
                                    new RecordHeader(
                                            pair.path(0).stringValue(), bytes(pair.path(1)))));
            return headers;
        }
        json.path("headers")
                .forEachEntry((name, values) ->
                        (values.isArray() ? values.valueStream() : Stream.of(values))
                                .forEach(each -> headers.add(new RecordHeader(name, bytes(each)))));
        return headers;
    }

    /** Decodes a string, an object with base64, or null. */
    private static byte @Nullable [] bytes(JsonNode json) {
        if (json.isNull() || json.isMissingNode()) {
            return null;
        }
        if (json.isString()) {
            return json.asString().getBytes(StandardCharsets.UTF_8);
        }
        if (json.size() == 1 && json.path("base64").isString()) {
            return Base64.getDecoder().decode(json.path("base64").asString());
        }
        throw new IllegalArgumentException(
                "keys, values and headers must be strings, null or {\"base64\":\"...\"}");
    }
}
