package io.taffrail.gateway.schema;

import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;

/**
 * Accepts only already encoded keys or values, for a topic that requires registered schemas and has
 * none in its own subject.
 */
public record OnlyEncoded(EncodedData encoded) implements DataForm {

    @Override
    public byte[] encode(byte[] data, Notation notation) throws Misfit {
        int id = EncodedData.prefixId(data, notation);
        if (id == RecordId.NONE) {
            throw new Misfit(
                    "has no schema, but the topic's settings require one: register one under "
                            + encoded.subject());
        }
        encoded.require(id, data);
        return data;
    }

    @Override
    public void require(SchemaHeader header, byte[] data) throws Misfit {
        encoded.require(header, data);
    }

    @Override
    public byte[] text(byte[] data) {
        return encoded.text(data);
    }
}
