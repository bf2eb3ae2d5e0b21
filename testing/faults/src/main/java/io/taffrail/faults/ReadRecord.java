package io.taffrail.faults;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import tools.jackson.databind.JsonNode;

/**
 * One record as a reader received it.
 *
 * @param key empty if the record has none
 * @param value without its padding
 * @param atNs the {@link System#nanoTime} of the read
 */
record ReadRecord(String reader, int partition, long offset, String key, String value, long atNs) {

    ReadRecord(String reader, int partition, long offset, String value, long atNs) {
        this(reader, partition, offset, "", value, atNs);
    }

    static ReadRecord of(String reader, ConsumerRecord<String, String> record) {
        return new ReadRecord(
                reader,
                record.partition(),
                record.offset(),
                record.key() == null ? "" : record.key(),
                unpadded(record.value()),
                System.nanoTime());
    }

    static ReadRecord of(String reader, JsonNode record) {
        return new ReadRecord(
                reader,
                record.required("partition").asInt(),
                record.required("offset").asLong(),
                record.path("key").stringValue(""),
                unpadded(record.required("value").asString()),
                System.nanoTime());
    }

    private static String unpadded(String value) {
        return value.split(" ", 2)[0];
    }

    /** Such as {@code rest:7 at 0@42}. */
    String describe() {
        return "%s at %d@%d".formatted(value, partition, offset);
    }
}
