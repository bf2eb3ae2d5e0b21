package io.taffrail.schema;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON value of the record that stores a version of a subject. */
final class SchemaJson {

    private static final long UNKNOWN = -1;
    private static final String PINNED = "pinnedVersion";

    private SchemaJson() {}

    static ObjectNode write(RegisteredSchema schema) {
        ObjectNode value =
                RegistryEntryCodec.NODES
                        .objectNode()
                        .put("subject", schema.subject())
                        .put("version", schema.version())
                        .put("id", schema.id());
        // A schema without a type is Avro, because older registries support no other type.
        if (schema.type() != SchemaType.AVRO) {
            value.put("schemaType", schema.type().name());
        }
        if (!schema.references().isEmpty()) {
            ArrayNode references = value.putArray("references");
            for (SchemaReference reference : schema.references()) {
                ObjectNode each =
                        references
                                .addObject()
                                .put("name", reference.name())
                                .put("subject", reference.subject())
                                .put("version", reference.storedVersion());
                if (reference.pin() == SchemaReference.Pin.RECORDED) {
                    each.put(PINNED, reference.version());
                }
            }
        }
        put(value, "metadata", schema.metadata());
        put(value, "ruleSet", schema.ruleSet());
        value.put("schema", schema.text());
        if (schema.timestampMs() != UNKNOWN) {
            value.put("ts", schema.timestampMs());
        }
        return value.put("deleted", schema.isDeleted());
    }

    private static void put(ObjectNode value, String name, @Nullable String json) {
        if (json != null) {
            value.set(name, RegistryEntryCodec.JSON.readTree(json));
        }
    }

    static RegisteredSchema read(String subject, int version, JsonNode value) {
        String typeName = RegistryEntryCodec.text(value, "schemaType");
        SchemaType type = SchemaType.parse(typeName);
        if (type == null) {
            throw new IllegalArgumentException(
                    "unknown schema type " + typeName + " of subject " + subject);
        }
        List<SchemaReference> references = new ArrayList<>();
        for (JsonNode each : value.path("references")) {
            boolean isRecorded = each.has(PINNED);
            references.add(
                    new SchemaReference(
                            each.path("name").asString(""),
                            each.path("subject").asString(""),
                            each.path(isRecorded ? PINNED : "version").asInt(-1),
                            isRecorded ? SchemaReference.Pin.RECORDED : SchemaReference.Pin.NONE));
        }
        return new RegisteredSchema(
                subject,
                version,
                value.path("id").asInt(),
                type,
                value.path("schema").asString(""),
                references,
                json(value, "metadata"),
                json(value, "ruleSet"),
                value.path("deleted").asBoolean(false),
                value.path("ts").asLong(UNKNOWN));
    }

    private static @Nullable String json(JsonNode value, String name) {
        JsonNode field = value.path(name);
        return field.isObject() ? field.toString() : null;
    }
}
