package io.taffrail.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record with what a table shows of it.
 *
 * @param timestampMs since 1970, or less than 0 for none
 * @param key as text or JSON where it has a schema, otherwise as it is stored
 * @param value the same
 * @param valueType the description of the schema that decoded the value, or null
 */
public record TopicRecord(
        int partition,
        long offset,
        long timestampMs,
        byte @Nullable [] key,
        byte @Nullable [] value,
        @Nullable String valueType,
        List<Header> headers) {

    private static final int OWN_BYTES = 100;

    /** A header of a record. */
    public record Header(String name, byte @Nullable [] value) {}

    /** About how much memory it takes. */
    public long bytes() {
        long bytes = OWN_BYTES + length(key) + length(value);
        for (Header header : headers) {
            bytes += OWN_BYTES + header.name().length() + length(header.value());
        }
        return bytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
