package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.SchemaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.util.RawValue;

/** The schema alone: JSON, or the unquoted text of a .proto file. */
final class SchemaText {

    private static final JsonMapper JSON = new JsonMapper();

    private SchemaText() {}

    static JsonNode of(RegisteredSchema schema) {
        return schema.type() == SchemaType.PROTOBUF
                ? new POJONode(new RawValue(schema.text()))
                : JSON.readTree(schema.text());
    }
}
