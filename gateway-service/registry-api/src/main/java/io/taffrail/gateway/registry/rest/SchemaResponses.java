package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.rules.Parsing;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.util.RawValue;

/** Renders schemas for API responses. As in all registries, a schema without a type is Avro. */
final class SchemaResponses {

    private static final JsonMapper JSON = new JsonMapper();
    private static final long UNKNOWN = -1;

    private final RegistryRequest request;
    private final Parsing parsing;
    private final RegistryImage image;

    /** Applies the request's {@code format} and {@code referenceFormat}. */
    SchemaResponses(RegistryRequest request, Parsing parsing, RegistryImage image) {
        this.request = request;
        this.parsing = parsing;
        this.image = image;
    }

    /** A format that the schema type does not support leaves the text unchanged. */
    private String text(RegisteredSchema schema) {
        String format = request.call().query("format", "").toLowerCase(Locale.ROOT);
        String text = format.isBlank() ? null : parsing.parse(image, schema).formatted(format);
        return text == null ? schema.text() : text;
    }

    /** Only the schema: JSON, or the unquoted text of a .proto file. */
    JsonNode schemaOnly(RegisteredSchema schema) {
        return schema.type() == SchemaType.PROTOBUF
                ? new POJONode(new RawValue(text(schema)))
                : JSON.readTree(text(schema));
    }

    /** A version of a subject. */
    ObjectNode version(RegisteredSchema schema) {
        ObjectNode response =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("subject", schema.subject())
                        .put("version", schema.version())
                        .put("id", schema.id());
        addContent(response, schema);
        response.put("schema", text(schema));
        if (schema.timestampMs() != UNKNOWN) {
            response.put("ts", schema.timestampMs());
        }
        return schema.isDeleted() ? response.put("deleted", true) : response;
    }

    /** The response to a lookup by id. */
    ObjectNode ofId(RegisteredSchema schema) {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        addContent(response, schema);
        return response.put("schema", text(schema));
    }

    private void addContent(ObjectNode response, RegisteredSchema schema) {
        boolean isQualified =
                request.call()
                        .query("referenceFormat", request.call().query("reference_format", ""))
                        .equalsIgnoreCase("qualified");

        response.put("guid", schema.content().guid().toString());
        if (schema.type() != SchemaType.AVRO) {
            response.put("schemaType", schema.type().name());
        }
        if (!schema.references().isEmpty()) {
            ArrayNode references = response.putArray("references");
            for (SchemaReference reference : schema.references()) {
                references
                        .addObject()
                        .put("name", reference.name())
                        .put(
                                "subject",
                                isQualified
                                        ? reference.subjectFrom(schema.subject())
                                        : reference.subject())
                        .put("version", reference.version());
            }
        }
        if (schema.metadata() != null) {
            response.set("metadata", JSON.readTree(schema.metadata()));
        }
        if (schema.ruleSet() != null) {
            response.set("ruleSet", JSON.readTree(schema.ruleSet()));
        }
    }
}
