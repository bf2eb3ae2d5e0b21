package io.taffrail.gateway.schema;

import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.InputEncoder.Notation;
import io.taffrail.schema.format.SchemaViolation;

/**
 * Accepts only already encoded keys or values, for a topic that requires registered schemas and has
 * none in its own subject.
 */
public record OnlyEncoded(EncodedData encoded) implements DataForm {

    @Override
    public byte[] encode(byte[] data, Notation notation) throws SchemaViolation {
        int id = EncodedData.prefixId(data, notation);
        if (id == SchemaIdPrefix.NONE) {
            throw new SchemaViolation(
                    "has no schema, but the topic's settings require one: register one under "
                            + encoded.subject());
        }
        encoded.require(id, data);
        return data;
    }

    @Override
    public void require(SchemaHeader header, byte[] data) throws SchemaViolation {
        encoded.require(header, data);
    }

    @Override
    public byte[] text(byte[] data) {
        return encoded.text(data);
    }
}
