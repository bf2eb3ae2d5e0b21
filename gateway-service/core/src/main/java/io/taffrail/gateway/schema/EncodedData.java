package io.taffrail.gateway.schema;

import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.format.Misfit;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Keys or values of a topic that come with the id of their schema. What the broker would refuse is
 * refused here, since it refuses the records of others in the same batch too.
 *
 * @param subject the topic's own
 */
public record EncodedData(KnownSchemas schemas, SchemaNeed need, String subject) {

    byte[] text(byte[] data) {
        var keys = DataDecoder.ofKeys(schemas, TopicSubjects.topicOf(subject));
        ByteBuffer text = keys.text(ByteBuffer.wrap(data), null);
        return text == null ? data : Arrays.copyOf(text.array(), text.limit());
    }

    /**
     * @param id with which the data begins
     */
    void require(int id, byte[] data) throws Misfit {
        KnownSchema schema = schemas.byId(id);
        if (schema == null) {
            throw new Misfit(
                    "starts with the unknown schema id "
                            + id
                            + ": register the schema first, or send JSON");
        }
        if (need == SchemaNeed.OF_TOPIC && !schemas.isOf(subject, id)) {
            throw new Misfit(
                    "has schema "
                            + id
                            + ", but the topic's settings require a schema of subject "
                            + subject
                            + ": register it there");
        }
        if (need != SchemaNeed.NONE) {
            try {
                schema.schema()
                        .codec()
                        .decode(data, RecordId.SIZE_BYTES, data.length, Unions.PLAIN);
            } catch (Misfit e) {
                throw DataEncoder.misfit(id, e);
            }
        }
    }
}
