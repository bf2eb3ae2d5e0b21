package io.taffrail.gateway.schema;

import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;

/** How the keys or the values of a topic are stored. Immutable; any thread. */
public interface DataForm {

    /**
     * The data as it is stored. What begins with the id of a schema stays as it is: so the output
     * of a serializer comes through doors that take any bytes.
     *
     * @throws Misfit whose message follows "the value"
     */
    byte[] encode(byte[] data, Notation notation) throws Misfit;

    /** Validates a serializer's output whose schema id is in a header. */
    void require(SchemaHeader header, byte[] data) throws Misfit;

    /** The text that data stands for, also when it is encoded. */
    byte[] text(byte[] data);
}
