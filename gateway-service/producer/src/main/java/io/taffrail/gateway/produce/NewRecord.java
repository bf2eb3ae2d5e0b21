package io.taffrail.gateway.produce;

import io.taffrail.gateway.schema.DataEncoder;
import io.taffrail.gateway.schema.DataOrigin;
import io.taffrail.gateway.schema.StoredKeys.StoredKey;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.PackedHeaders;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.DataType;
import io.taffrail.text.JsonScanner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record to produce.
 *
 * @param value null for a tombstone
 * @param partition the requested partition, or {@link #ANY_PARTITION}
 * @param timestampMs the record's timestamp
 * @param delay null unless the record is delivered later
 */
public record NewRecord(
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<RecordHeader> headers,
        int partition,
        long timestampMs,
        DataOrigin keyOrigin,
        DataOrigin valueOrigin,
        @Nullable Delay delay) {

    public static final int ANY_PARTITION = -1;

    /** The memory that a queued record uses in addition to its own bytes. */
    private static final int OVERHEAD_BYTES = 64;

    private static final int HEADER_OVERHEAD_BYTES = 8;

    /** The id and the headers with which a record is stored in a schedule. */
    private static final int DELAY_BYTES = 128;

    private static final List<RecordHeader> TEXT_VALUE =
            List.of(new RecordHeader(DataType.HEADER, DataType.TEXT.headerValue()));

    /** A record whose key and value have no declared format, or are already encoded. */
    public NewRecord(
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers,
            int partition,
            long timestampMs) {
        this(
                key,
                value,
                headers,
                partition,
                timestampMs,
                DataOrigin.UNSTATED,
                DataOrigin.UNSTATED,
                null);
    }

    public NewRecord withDelay(@Nullable Delay other) {
        return new NewRecord(
                key, value, headers, partition, timestampMs, keyOrigin, valueOrigin, other);
    }

    public NewRecord withPartition(int otherPartition) {
        return new NewRecord(
                key, value, headers, otherPartition, timestampMs, keyOrigin, valueOrigin, delay);
    }

    public NewRecord withHeaders(List<RecordHeader> otherHeaders) {
        return new NewRecord(
                key, value, otherHeaders, partition, timestampMs, keyOrigin, valueOrigin, delay);
    }

    /** A copy whose value is declared to be JSON. */
    public NewRecord withJsonValue() {
        return new NewRecord(
                key, value, headers, partition, timestampMs, keyOrigin, DataOrigin.JSON, delay);
    }

    /**
     * For a body or line that is declared to be plain text. An object or array stays JSON, because
     * a browser sends any string as text/plain.
     */
    public NewRecord withTextScalar() {
        return value != null && DataType.mayBeScalar(value) ? withTextValue() : this;
    }

    /**
     * Adds a header if the text would be read as JSON. The sender's own header takes precedence.
     */
    NewRecord withTextValue() {
        if (value == null
                || !DataType.allowsJson(value, 0, value.length, null)
                || !JsonScanner.isJson(value, 0, value.length)
                || lastHeader(DataType.HEADER) != null) {
            return this;
        }
        if (headers.isEmpty()) {
            return withHeaders(TEXT_VALUE);
        }
        List<RecordHeader> all = new PackedHeaders();
        all.addAll(headers);
        all.addAll(TEXT_VALUE);
        return withHeaders(all);
    }

    /** A copy whose key or value is a JSON null instead of absent. */
    NewRecord withJsonNull(boolean isKey) {
        byte[] json = {'n', 'u', 'l', 'l'};
        return new NewRecord(
                isKey ? json : key,
                isKey ? value : json,
                headers,
                partition,
                timestampMs,
                keyOrigin,
                valueOrigin,
                delay);
    }

    /** A copy with an encoded key or value. Its schema replaces the header with its type. */
    NewRecord withEncoded(boolean isKey, byte[] data, List<RecordHeader> newHeaders) {
        return isKey
                ? new NewRecord(
                        data,
                        value,
                        newHeaders,
                        partition,
                        timestampMs,
                        DataOrigin.UNSTATED,
                        valueOrigin,
                        delay)
                : new NewRecord(
                        key,
                        data,
                        lastHeader(DataType.HEADER) == null
                                ? newHeaders
                                : except(newHeaders, DataType.HEADER),
                        partition,
                        timestampMs,
                        keyOrigin,
                        DataOrigin.UNSTATED,
                        delay);
    }

    /** A copy with the bytes, the schema header and the partition of a stored key. */
    public NewRecord withStoredKey(StoredKey stored) {
        List<RecordHeader> all = except(headers, SchemaHeader.name(true));
        if (stored.header() != null) {
            all.add(new RecordHeader(SchemaHeader.name(true), stored.header()));
        }
        return withEncoded(true, stored.key(), all).withPartition(stored.partition());
    }

    /**
     * A copy with an encoded key or value that begins with a schema id prefix. If the record's
     * schema header names the same schema and message type, the prefix is removed. Otherwise the
     * header is removed.
     */
    public NewRecord withPrefixed(boolean isKey, byte[] data, DataEncoder encoder) {
        SchemaHeader header = schemaHeader(isKey);
        if (header != null && encoder.isNamedBy(header)) {
            int length = header.indexes().remaining();
            int start = SchemaIdPrefix.SIZE_BYTES + length;
            if (start <= data.length
                    && header.indexes()
                            .equals(ByteBuffer.wrap(data, SchemaIdPrefix.SIZE_BYTES, length))) {
                return withEncoded(isKey, Arrays.copyOfRange(data, start, data.length), headers);
            }
        }
        return withEncoded(isKey, data, headersWithoutSchema(isKey));
    }

    /** A schema id in a header would override the prefix that encoding adds. */
    List<RecordHeader> headersWithoutSchema(boolean isKey) {
        return schemaHeader(isKey) == null ? headers : except(headers, SchemaHeader.name(isKey));
    }

    private static List<RecordHeader> except(List<RecordHeader> headers, String name) {
        List<RecordHeader> others = new PackedHeaders();
        headers.stream().filter(each -> !each.key().equals(name)).forEach(others::add);
        return others;
    }

    /** The schema id in the headers for the key or the value, or null. */
    @Nullable SchemaHeader schemaHeader(boolean isKey) {
        byte[] value = schemaHeaderValue(isKey);
        return value == null ? null : SchemaHeader.parse(value);
    }

    byte @Nullable [] schemaHeaderValue(boolean isKey) {
        return lastHeader(SchemaHeader.name(isKey));
    }

    private byte @Nullable [] lastHeader(String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(name)) {
                return headers.get(i).value();
            }
        }
        return null;
    }

    /** The size that the broker compares with {@code max.message.bytes}. */
    long batchBytes() {
        return BatchWriter.sizeOfSingle(key, value, headers);
    }

    /** An upper estimate of the memory that the record uses while it is queued. */
    public int weightBytes() {
        int weight =
                delay == null
                        ? OVERHEAD_BYTES
                        : OVERHEAD_BYTES + DELAY_BYTES + delay.chosenIdChars();
        weight += key == null ? 0 : key.length;
        weight += value == null ? 0 : value.length;
        for (RecordHeader header : headers) {
            byte[] headerValue = header.value();
            weight +=
                    HEADER_OVERHEAD_BYTES
                            + 3 * header.key().length()
                            + (headerValue == null ? 0 : headerValue.length);
        }
        return weight;
    }
}
