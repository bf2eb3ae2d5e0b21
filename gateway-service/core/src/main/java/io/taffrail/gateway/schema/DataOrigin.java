package io.taffrail.gateway.schema;

import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.InputEncoder.Notation;

/**
 * What a request declares about a key or value, for the schema that encodes it.
 *
 * @param schemaId the schema with which the data was read, or {@link SchemaIdPrefix#NONE}
 */
public record DataOrigin(Notation notation, int schemaId) {

    public static final DataOrigin UNSTATED =
            new DataOrigin(Notation.UNSTATED, SchemaIdPrefix.NONE);
    public static final DataOrigin JSON = new DataOrigin(Notation.JSON, SchemaIdPrefix.NONE);
}
