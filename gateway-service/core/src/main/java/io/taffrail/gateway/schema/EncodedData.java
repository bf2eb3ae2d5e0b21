package io.taffrail.gateway.schema;

import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;
import io.taffrail.schema.format.RecordCodec;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Validates keys or values that already carry a schema id. Invalid data is rejected here, because
 * the broker would reject the whole batch, including the records of other clients.
 * @param subject the topic's own subject
 */
public record EncodedData(KnownSchemas schemas, SchemaNeed need, String subject) {

    byte[] text(byte[] data) {
        var keys = DataDecoder.ofKeys(schemas, TopicSubjects.topicOf(subject));
        ByteBuffer text = keys.text(ByteBuffer.wrap(data), null);
        return text == null ? data : Arrays.copyOf(text.array(), text.limit());
    }

    /** A JSON string is text even if it starts with a zero byte. */
    static int prefixId(byte[] data, Notation notation) {
        return notation == Notation.STRING ? RecordId.NONE : RecordId.of(data, 0, data.length);
    }

    void require(SchemaHeader header, byte[] data) throws Misfit {
        KnownSchema schema = schemas.byHeader(header);
        if (schema == null) {
            throw new Misfit(
                    "has the unknown schema "
                            + header.label()
                            + " in a header: register the schema first, or remove the header");
        }
        require(schema, header.payload(data, 0, data.length), 0, true);
    }

    /**
     * @param id the schema id at the start of the data
     */
    void require(int id, byte[] data) throws Misfit {
        KnownSchema schema = schemas.byId(id);
        if (schema == null) {
            throw new Misfit(
                    "starts with the unknown schema id "
                            + id
                            + ": register the schema first, or send JSON");
        }
        require(schema, data, RecordId.SIZE_BYTES, need != SchemaNeed.NONE);
    }

    private void require(KnownSchema schema, byte[] data, int from, boolean isDecoded)
            throws Misfit {
        int id = schema.id();
        if (need == SchemaNeed.OF_TOPIC && !schemas.isOf(subject, id)) {
            throw new Misfit(
                    "has schema "
                            + id
                            + ", but the topic's settings require a schema of subject "
                            + subject
                            + ": register it there");
        }
        if (isDecoded) {
            try {
                RecordCodec codec = schema.schema().codec();
                if (need == SchemaNeed.NONE) {
                    codec.decode(data, from, data.length, Unions.PLAIN);
                } else {
                    codec.validate(data, from, data.length);
                }
            } catch (Misfit e) {
                throw DataEncoder.misfit(id, e);
            }
        }
    }
}
