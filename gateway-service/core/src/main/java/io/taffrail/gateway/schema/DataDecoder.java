package io.taffrail.gateway.schema;

import io.taffrail.gateway.json.JsonText;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.KnownSchemas.RelatedSchema;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.Affinity;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.RecordCodec.Unions;
import io.taffrail.schema.format.SchemaViolation;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the keys or the values of one topic. It caches the last lookup, because consecutive
 * records usually have the same schema. Not thread-safe.
 */
public final class DataDecoder {

    private final KnownSchemas schemas;
    private final String topic;
    private final boolean isKey;
    private int prefixId = SchemaIdPrefix.NONE;
    private @Nullable RelatedSchema ofPrefix;

    /** The registry's state at the last lookup, because a stream can outlive a schema. */
    private @Nullable Object state;

    private @Nullable KnownSchema schema;
    private @Nullable SchemaHeader header;

    private DataDecoder(KnownSchemas schemas, String topic, boolean isKey) {
        this.schemas = schemas;
        this.topic = topic;
        this.isKey = isKey;
    }

    public static DataDecoder ofKeys(KnownSchemas schemas, String topic) {
        return new DataDecoder(schemas, topic, true);
    }

    public static DataDecoder ofValues(KnownSchemas schemas, String topic) {
        return new DataDecoder(schemas, topic, false);
    }

    /**
     * Finds the schema of a key or value, for {@link #schema} and {@link #decode}.
     *
     * @param record the record, whose headers may name the schema; null for data without headers
     * @param isDeclared whether the client states that the data has a schema, so that any
     *     registered one is accepted
     */
    public boolean find(ByteBuffer data, @Nullable BatchReader record, boolean isDeclared) {
        SchemaHeader named =
                record == null
                        ? null
                        : SchemaHeader.parse(LastHeader.of(record, SchemaHeader.nameBytes(isKey)));
        return findWith(named, data, isDeclared);
    }

    /** Finds the schema when the record's header is already parsed. */
    boolean findWith(@Nullable SchemaHeader named, ByteBuffer data, boolean isDeclared) {
        header = named;
        schema = header == null ? byPrefix(data, isDeclared) : schemas.byHeader(header);
        return schema != null;
    }

    private @Nullable KnownSchema byPrefix(ByteBuffer data, boolean isDeclared) {
        int id = SchemaIdPrefix.of(data, data.position(), data.limit());
        if (id == SchemaIdPrefix.NONE) {
            return null;
        }
        if (id != prefixId || (state != null && state != schemas.state())) {
            state = schemas.state();
            ofPrefix = schemas.inTopic(topic, isKey, id);
            prefixId = id;
        }
        return ofPrefix != null && (isDeclared || ofPrefix.affinity().allows(data.remaining()))
                ? ofPrefix.schema()
                : null;
    }

    /** An approximate upper limit on the size of the decoded JSON; 0 if the data has no schema. */
    public long jsonBytesMax(@Nullable ByteBuffer data, BatchReader record) {
        return data != null && find(data, record, true)
                ? schema().schema().codec().jsonBytesMax(data.remaining())
                : 0;
    }

    /** The schema that was found last. */
    public KnownSchema schema() {
        return Objects.requireNonNull(schema);
    }

    public int schemaId() {
        return schema().id();
    }

    /** Decodes the data with the schema that was found last, to JSON on one line. */
    public byte[] decode(ByteBuffer data, Unions unions) throws SchemaViolation {
        ByteBuffer heap =
                data.hasArray()
                        ? data
                        : ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip();
        int from = heap.arrayOffset() + heap.position();
        int to = from + heap.remaining();
        if (header == null) {
            return schema().schema()
                    .codec()
                    .decode(heap.array(), from + SchemaIdPrefix.SIZE_BYTES, to, unions);
        }
        byte[] payload = header.payload(heap.array(), from, to);
        return schema().schema().codec().decode(payload, 0, payload.length, unions);
    }

    /** The bytes that follow the schema id, in the header or in the data, for the last lookup. */
    public ByteBuffer afterId(ByteBuffer data) {
        return header == null
                ? data.duplicate().position(data.position() + SchemaIdPrefix.SIZE_BYTES)
                : header.indexes();
    }

    /** A copy of the data of the last lookup, with the schema id as a prefix. */
    byte[] prefixed(ByteBuffer data) {
        ByteBuffer indexes = header == null ? ByteBuffer.allocate(0) : header.indexes().duplicate();
        int start = header == null ? 0 : SchemaIdPrefix.SIZE_BYTES;
        byte[] copy =
                ByteBuffer.allocate(start + indexes.remaining() + data.remaining())
                        .position(start)
                        .put(indexes)
                        .put(data.duplicate())
                        .array();
        SchemaIdPrefix.put(copy, schemaId());
        return copy;
    }

    /** The data as JSON, or the same buffer if it has no schema or does not match it. */
    public @Nullable ByteBuffer json(@Nullable ByteBuffer data, @Nullable BatchReader record) {
        if (data == null || !find(data, record, false)) {
            return data;
        }
        try {
            return ByteBuffer.wrap(decode(data, Unions.PLAIN));
        } catch (SchemaViolation e) {
            return data;
        }
    }

    /** Whether the data names a schema that is unknown here, or that it violates. */
    public boolean isUndecodable(@Nullable ByteBuffer data, BatchReader record) {
        if (data == null) {
            return false;
        }
        if (find(data, record, false)) {
            return json(data, record) == data;
        }
        return header != null
                || (SchemaIdPrefix.of(data, data.position(), data.limit()) != SchemaIdPrefix.NONE
                        && !isLong(data));
    }

    /** Most longs start like a schema id, so only the topic's subject tells them apart. */
    private boolean isLong(ByteBuffer data) {
        return data.remaining() == Long.BYTES
                && schemas.latest(Affinity.subject(topic, isKey))
                        .fold(Optional::isEmpty, _ -> false);
    }

    /** Like {@code json}, but returns a string's content without its quotes. */
    public @Nullable ByteBuffer text(@Nullable ByteBuffer data, @Nullable BatchReader record) {
        ByteBuffer json = json(data, record);
        if (json == null || json == data || !json.hasRemaining() || json.get(0) != '"') {
            return json;
        }
        return ByteBuffer.wrap(JsonText.contentOf(json.array(), 0, json.limit()));
    }
}
