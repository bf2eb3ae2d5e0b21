package io.taffrail.gateway.schema;

import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.InputEncoder.Notation;
import io.taffrail.schema.format.RecordCodec;
import io.taffrail.schema.format.RecordCodec.Unions;
import io.taffrail.schema.format.SchemaViolation;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Validates keys or values that already carry a schema id. Invalid data is rejected here, because
 * the broker would reject the whole batch, including the records of other clients.
 *
 * @param subject the topic's own subject
 */
public record EncodedData(KnownSchemas schemas, SchemaRequirement need, String subject) {

    byte[] text(byte[] data) {
        var keys = DataDecoder.ofKeys(schemas, TopicSubjects.topicOf(subject));
        ByteBuffer text = keys.text(ByteBuffer.wrap(data), null);
        return text == null ? data : Arrays.copyOf(text.array(), text.limit());
    }

    /** A JSON string is text even if it starts with a zero byte. */
    static int prefixId(byte[] data, Notation notation) {
        return notation == Notation.STRING
                ? SchemaIdPrefix.NONE
                : SchemaIdPrefix.of(data, 0, data.length);
    }

    void require(SchemaHeader header, byte[] data) throws SchemaViolation {
        KnownSchema schema = schemas.byHeader(header);
        if (schema == null) {
            throw new SchemaViolation(
                    "has the unknown schema "
                            + header.label()
                            + " in a header: register the schema first, or remove the header");
        }
        require(schema, header.payload(data, 0, data.length), 0, true);
    }

    /**
     * @param id the schema id at the start of the data
     */
    void require(int id, byte[] data) throws SchemaViolation {
        KnownSchema schema = schemas.byId(id);
        if (schema == null) {
            throw new SchemaViolation(
                    "starts with the unknown schema id "
                            + id
                            + ": register the schema first, or send JSON");
        }
        require(schema, data, SchemaIdPrefix.SIZE_BYTES, need != SchemaRequirement.NONE);
    }

    private void require(KnownSchema schema, byte[] data, int from, boolean isDecoded)
            throws SchemaViolation {
        int id = schema.id();
        if (need == SchemaRequirement.OF_TOPIC && !schemas.isRegisteredUnder(subject, id)) {
            throw new SchemaViolation(
                    "has schema "
                            + id
                            + ", but the topic's settings require a schema of subject "
                            + subject
                            + ": register it there");
        }
        if (isDecoded) {
            try {
                RecordCodec codec = schema.schema().codec();
                if (need == SchemaRequirement.NONE) {
                    codec.decode(data, from, data.length, Unions.PLAIN);
                } else {
                    codec.validate(data, from, data.length);
                }
            } catch (SchemaViolation e) {
                throw DataEncoder.violation(id, e);
            }
        }
    }
}
