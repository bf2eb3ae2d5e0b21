package io.taffrail.gateway.schema;

import io.taffrail.schema.RecordId;
import io.taffrail.schema.format.Misfit;

/** Keys or values of a topic that asks for registered schemas, and has none in its own subject. */
public record OnlyEncoded(EncodedData encoded) implements DataForm {

    @Override
    public byte[] encode(byte[] data) throws Misfit {
        int id = RecordId.of(data, 0, data.length);
        if (id == RecordId.NONE) {
            throw new Misfit(
                    "has no schema, but the topic's settings require one: register one under "
                            + encoded.subject());
        }
        encoded.require(id, data);
        return data;
    }

    @Override
    public byte[] text(byte[] data) {
        return encoded.text(data);
    }
}
