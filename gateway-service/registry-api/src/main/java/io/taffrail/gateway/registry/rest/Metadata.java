package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.RegisteredSchema;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What people say of a schema beside its text. */
final class Metadata {

    private static final JsonMapper JSON = new JsonMapper();

    private Metadata() {}

    /** Whether its properties have each of these keys with the value at the same place. */
    static boolean has(RegisteredSchema schema, List<String> keys, List<String> values) {
        if (schema.metadata() == null || keys.size() != values.size()) {
            return false;
        }
        JsonNode properties = JSON.readTree(schema.metadata()).path("properties");
        for (int i = 0; i < keys.size(); i++) {
            if (!properties.path(keys.get(i)).asString("").equals(values.get(i))) {
                return false;
            }
        }
        return true;
    }
}
