package io.taffrail.gateway.schema;

import io.taffrail.gateway.json.JsonText;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.format.Misfit;
import io.taffrail.schema.format.RecordCodec;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys or values that were written with schemas. It remembers the last schema, since records
 * that follow each other mostly have the same. For one thread at a time.
 */
public final class DataDecoder {

    private final KnownSchemas schemas;
    private int schemaId = RecordId.NONE;
    private @Nullable RecordCodec codec;

    public DataDecoder(KnownSchemas schemas) {
        this.schemas = schemas;
    }

    /** Whether the bytes begin with the id of a schema; {@link #json} reads them then. */
    public boolean knows(byte[] bytes, int from, int to) {
        return knows(RecordId.of(bytes, from, to));
    }

    private boolean knows(int id) {
        if (id == RecordId.NONE) {
            return false;
        }
        if (id != schemaId) {
            KnownSchema schema = schemas.byId(id);
            codec = schema == null ? null : schema.schema().codec();
            schemaId = id;
        }
        return codec != null;
    }

    /** The id of the schema of what was asked for last. */
    public int schemaId() {
        return schemaId;
    }

    /** The record as JSON on one line. */
    public byte[] json(byte[] bytes, int from, int to, Unions unions) throws Misfit {
        if (codec == null) {
            throw new IllegalStateException("unknown schema " + schemaId);
        }
        return codec.decode(bytes, from + RecordId.SIZE_BYTES, to, unions);
    }

    /** The same for data that may have no schema or not fit it, which stays as it is. */
    public @Nullable ByteBuffer json(@Nullable ByteBuffer data) {
        if (data == null || !data.hasRemaining() || data.get(data.position()) != 0) {
            return data;
        }
        byte[] head = new byte[Math.min(RecordId.SIZE_BYTES, data.remaining())];
        data.get(data.position(), head);
        if (!knows(RecordId.of(head, 0, head.length))) {
            return data;
        }
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        try {
            return ByteBuffer.wrap(json(bytes, 0, bytes.length, Unions.PLAIN));
        } catch (Misfit e) {
            return data;
        }
    }

    /** The same, with the text of a string without its quotes. */
    public @Nullable ByteBuffer text(@Nullable ByteBuffer data) {
        ByteBuffer json = json(data);
        if (json == null || json == data || json.get(0) != '"') {
            return json;
        }
        return ByteBuffer.wrap(JsonText.contentOf(json.array(), 0, json.limit()));
    }
}
