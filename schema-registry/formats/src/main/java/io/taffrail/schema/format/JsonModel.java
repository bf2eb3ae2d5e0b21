package io.taffrail.schema.format;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.everit.json.schema.Schema;
import org.everit.json.schema.loader.SchemaLoader;
import org.json.JSONException;
import org.json.JSONTokener;
import tools.jackson.databind.JsonNode;

/** Loads JSON Schemas as objects that can be compared. */
final class JsonModel {

    private JsonModel() {}

    static Schema of(JsonNode schema, JsonReferences references) throws InvalidSchema {
        try {
            return SchemaLoader.builder()
                    .draftV7Support()
                    .useDefaults(true)
                    .schemaClient(address -> load(address, references))
                    .schemaJson(json(schema))
                    .build()
                    .load()
                    .build();
        } catch (RuntimeException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        }
    }

    private static Object json(JsonNode schema) throws JSONException {
        return new JSONTokener(JsonDrafts.asDraft7(schema).toString()).nextValue();
    }

    private static ByteArrayInputStream load(String address, JsonReferences references) {
        String text = references.find(address);
        if (text == null && address.contains("json-schema.org/")) {
            // A meta-schema, which is not followed when schemas are compared.
            text = "{}";
        }
        if (text == null) {
            throw new IllegalArgumentException(references.explain(address));
        }
        JsonNode schema = JsonTrees.MAPPER.readTree(text);
        return new ByteArrayInputStream(
                JsonDrafts.asDraft7(schema).toString().getBytes(StandardCharsets.UTF_8));
    }
}
