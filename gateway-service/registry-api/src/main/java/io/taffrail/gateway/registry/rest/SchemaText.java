package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.SchemaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/** The schema alone: as JSON where it is JSON, and otherwise as a text. */
final class SchemaText {

    private static final JsonMapper JSON = new JsonMapper();

    private SchemaText() {}

    static JsonNode of(RegisteredSchema schema) {
        return schema.type() == SchemaType.PROTOBUF
                ? StringNode.valueOf(schema.text())
                : JSON.readTree(schema.text());
    }
}
