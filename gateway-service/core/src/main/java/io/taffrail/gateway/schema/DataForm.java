package io.taffrail.gateway.schema;

import io.taffrail.schema.format.Misfit;

/** How the keys or the values of a topic are stored. Immutable; any thread. */
public interface DataForm {

    /**
     * The data as it is stored. What begins with the id of a schema stays as it is: so the output
     * of a serializer comes through doors that take any bytes.
     *
     * @throws Misfit whose message follows "the value"
     */
    byte[] encode(byte[] data) throws Misfit;

    /** The text that data stands for, also when it is encoded. */
    byte[] text(byte[] data);
}
