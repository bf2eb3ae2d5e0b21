package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.Reference;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.SchemaType;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Schemas as the API shows them. A schema without a type is Avro, as in all registries. */
final class SchemaAnswers {

    private static final JsonMapper JSON = new JsonMapper();
    private static final long UNKNOWN = -1;

    private SchemaAnswers() {}

    /** A version of a subject. */
    static ObjectNode version(RegisteredSchema schema) {
        ObjectNode answer =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("subject", schema.subject())
                        .put("version", schema.version())
                        .put("id", schema.id());
        addContent(answer, schema);
        answer.put("schema", schema.text());
        if (schema.timestampMs() != UNKNOWN) {
            answer.put("ts", schema.timestampMs());
        }
        return schema.isDeleted() ? answer.put("deleted", true) : answer;
    }

    /**
     * What is asked for by an id.
     *
     * @param formatted the text in another form, or null
     */
    static ObjectNode ofId(RegisteredSchema schema, @Nullable String formatted) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        addContent(answer, schema);
        return answer.put("schema", formatted == null ? schema.text() : formatted);
    }

    private static void addContent(ObjectNode answer, RegisteredSchema schema) {
        answer.put("guid", schema.content().guid().toString());
        if (schema.type() != SchemaType.AVRO) {
            answer.put("schemaType", schema.type().name());
        }
        if (!schema.references().isEmpty()) {
            ArrayNode references = answer.putArray("references");
            for (Reference reference : schema.references()) {
                references
                        .addObject()
                        .put("name", reference.name())
                        .put("subject", reference.subject())
                        .put("version", reference.version());
            }
        }
        if (schema.metadata() != null) {
            answer.set("metadata", JSON.readTree(schema.metadata()));
        }
        if (schema.ruleSet() != null) {
            answer.set("ruleSet", JSON.readTree(schema.ruleSet()));
        }
    }
}
