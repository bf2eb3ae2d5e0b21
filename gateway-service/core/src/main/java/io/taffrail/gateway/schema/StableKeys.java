package io.taffrail.gateway.schema;

import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;

/** The keys of a compacted topic whose key schema has several versions. */
public record StableKeys(KeyVersions versions, EncodedData encoded) implements DataForm {

    @Override
    public byte[] encode(byte[] data, Notation notation) throws Misfit {
        int id = EncodedData.prefixId(data, notation);
        if (id == RecordId.NONE) {
            return versions.encode(data, notation);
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
