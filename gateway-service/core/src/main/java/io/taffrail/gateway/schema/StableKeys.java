package io.taffrail.gateway.schema;

import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;

/** The keys of a compacted topic whose key schema has several versions. */
public record StableKeys(KeyVersions versions, DataForm latest) implements DataForm {

    @Override
    public byte[] encode(byte[] data, Notation notation) throws Misfit {
        byte[] encoded = latest.encode(data, notation);
        boolean isFromSerializer = EncodedData.prefixId(data, notation) != RecordId.NONE;
        return isFromSerializer ? encoded : versions.oldest(data, notation, encoded);
    }

    @Override
    public void require(SchemaHeader header, byte[] data) throws Misfit {
        latest.require(header, data);
    }

    @Override
    public byte[] text(byte[] data) {
        return latest.text(data);
    }
}
