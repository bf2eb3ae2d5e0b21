package io.taffrail.gateway.schema;

import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;
import io.taffrail.schema.format.RecordCodec.Unions;

/** Encodes keys or values with one schema. Immutable. */
public final class DataEncoder implements DataForm {

    private final KnownSchema schema;
    private final GivenData given;
    private final EncodedData encoded;

    /**
     * @param encoded validates data that is already encoded
     */
    public DataEncoder(KnownSchema schema, EncodedData encoded) {
        this.schema = schema;
        this.given = new GivenData(schema.schema());
        this.encoded = encoded;
    }

    /** Accepts already encoded data of any registered schema. */
    public DataEncoder(KnownSchemas schemas, KnownSchema schema) {
        this(schema, new EncodedData(schemas, SchemaNeed.NONE, ""));
    }

    @Override
    public byte[] encode(byte[] data, Notation notation) throws Misfit {
        int id = EncodedData.prefixId(data, notation);
        if (id != RecordId.NONE) {
            encoded.require(id, data);
            return data;
        }
        try {
            return withId(given.encode(data, notation, RecordId.SIZE_BYTES));
        } catch (Misfit e) {
            JsonFault fault =
                    notation != Notation.STRING && GivenData.beginsAsJson(data)
                            ? JsonFault.of(data, 0, data.length)
                            : null;
            throw fault == null
                    ? misfit(schema.id(), e)
                    : new Misfit("is not valid JSON at " + fault);
        }
    }

    @Override
    public void require(SchemaHeader header, byte[] data) throws Misfit {
        encoded.require(header, data);
    }

    @Override
    public byte[] text(byte[] data) {
        return encoded.text(data);
    }

    /** Encodes JSON as Confluent's routes define it, which for Avro is Avro's JSON encoding. */
    public byte[] ofJson(byte[] json) throws Misfit {
        try {
            return withId(
                    schema.schema()
                            .codec()
                            .encode(json, 0, json.length, RecordId.SIZE_BYTES, Unions.TAGGED));
        } catch (Misfit e) {
            throw misfit(schema.id(), e);
        }
    }

    /** Whether a record header names this encoder's schema. */
    public boolean isNamedBy(SchemaHeader header) {
        KnownSchema named = encoded.schemas().byHeader(header);
        return named != null && named.id() == schema.id();
    }

    private byte[] withId(byte[] record) {
        RecordId.put(record, schema.id());
        return record;
    }

    static Misfit misfit(int schemaId, Misfit why) {
        // The codec's messages call any data "the record".
        String what = String.valueOf(why.getMessage()).replaceFirst("^the record is ", "it is ");
        if (why.isTooLarge()) {
            return Misfit.tooLarge("cannot be converted with schema " + schemaId + ": " + what);
        }
        return new Misfit("does not match schema " + schemaId + ": " + what);
    }
}
