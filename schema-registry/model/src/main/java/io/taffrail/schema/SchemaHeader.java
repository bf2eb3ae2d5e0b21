package io.taffrail.schema;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A schema id in a record header, in Confluent's format: the byte 0 and an id, or the byte 1 and a
 * GUID. Protobuf's message indexes follow. The key or value itself then has no prefix.
 *
 * @param id {@link SchemaIdPrefix#NONE} if the header has a GUID
 * @param indexes the bytes after the id, which precede the data for a codec
 */
public record SchemaHeader(int id, @Nullable UUID guid, ByteBuffer indexes) {

    private static final String KEY = "__key_schema_id";
    private static final String VALUE = "__value_schema_id";
    private static final ByteBuffer KEY_BYTES = StandardCharsets.UTF_8.encode(KEY);
    private static final ByteBuffer VALUE_BYTES = StandardCharsets.UTF_8.encode(VALUE);

    private static final byte GUID_MAGIC = 1;
    private static final int GUID_SIZE_BYTES = 17;

    public static String name(boolean isKey) {
        return isKey ? KEY : VALUE;
    }

    /** Shared, so callers must not move its position. */
    public static ByteBuffer nameBytes(boolean isKey) {
        return isKey ? KEY_BYTES : VALUE_BYTES;
    }

    /** Returns null for a missing header, and for one in another format. */
    public static @Nullable SchemaHeader parse(byte @Nullable [] header) {
        return header == null ? null : parse(ByteBuffer.wrap(header));
    }

    public static @Nullable SchemaHeader parse(@Nullable ByteBuffer header) {
        if (header == null) {
            return null;
        }
        ByteBuffer bytes = header.slice();
        int id = SchemaIdPrefix.of(bytes, 0, bytes.limit());
        if (id != SchemaIdPrefix.NONE) {
            return new SchemaHeader(id, null, bytes.position(SchemaIdPrefix.SIZE_BYTES).slice());
        }
        if (bytes.limit() < GUID_SIZE_BYTES || bytes.get() != GUID_MAGIC) {
            return null;
        }
        var guid = new UUID(bytes.getLong(), bytes.getLong());
        return new SchemaHeader(SchemaIdPrefix.NONE, guid, bytes.slice());
    }

    /** The bytes that would follow the id if it were a prefix of the data. */
    public byte[] payload(byte[] data, int from, int to) {
        return ByteBuffer.allocate(indexes.remaining() + to - from)
                .put(indexes.duplicate())
                .put(data, from, to - from)
                .array();
    }

    /** For messages. */
    public String label() {
        return guid == null ? "id " + id : "GUID " + guid;
    }
}
