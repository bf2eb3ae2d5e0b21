package io.taffrail.gateway.schema;

import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.InputEncoder.Notation;
import io.taffrail.schema.format.SchemaViolation;

/** Encodes the keys or the values of a topic for storage. Immutable. */
public interface DataForm {

    /**
     * Returns the data to store. Data that starts with a schema id is unchanged, so that a
     * serializer's output can be sent through endpoints that accept raw bytes.
     *
     * @throws Misfit with a message that continues "the value"
     */
    byte[] encode(byte[] data, Notation notation) throws SchemaViolation;

    /** Validates a serializer's output whose schema id is in a header. */
    void require(SchemaHeader header, byte[] data) throws SchemaViolation;

    /** The text of the data, decoded if necessary. */
    byte[] text(byte[] data);
}
