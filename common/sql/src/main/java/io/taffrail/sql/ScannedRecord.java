package io.taffrail.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record as a table shows it.
 *
 * @param timestampMs epoch milliseconds, or negative for none
 * @param key as text or JSON if it has a schema, otherwise the stored bytes
 * @param value in the same form as the key
 * @param valueType the description of the schema that decoded the value, or null
 */
public record ScannedRecord(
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

    /** The approximate memory size. */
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
