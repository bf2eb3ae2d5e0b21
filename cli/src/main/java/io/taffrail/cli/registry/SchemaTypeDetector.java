package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.schema.SchemaType;
import java.util.Locale;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Detects the type of a schema. */
public final class SchemaTypeDetector {

    /** Types that JSON Schema does not have. */
    private static final Set<String> AVRO_TYPES =
            Set.of(
                    "record", "error", "enum", "fixed", "map", "int", "long", "float", "double",
                    "bytes");

    private SchemaTypeDetector() {}

    static SchemaType named(String name) {
        SchemaType type = SchemaType.parse(name);
        if (type == null || name.isBlank()) {
            throw new CommandFailure("Unknown --type " + name + ". Use avro, json or protobuf.");
        }
        return type;
    }

    /**
     * Uses the file extension. With {@code .json} or an unknown extension, the content decides,
     * because such a file may also hold an Avro schema.
     */
    public static SchemaType of(String file, String text) {
        String name = file.toLowerCase(Locale.ROOT);
        if (name.endsWith(".avsc")) {
            return SchemaType.AVRO;
        }
        if (name.endsWith(".proto")) {
            return SchemaType.PROTOBUF;
        }
        boolean isJson = name.endsWith(".json") || text.strip().matches("(?s)[\\[{\"].*");
        return isJson ? ofJson(text) : SchemaType.PROTOBUF;
    }

    private static SchemaType ofJson(String text) {
        try {
            return isAvro(JsonMapper.shared().readTree(text)) ? SchemaType.AVRO : SchemaType.JSON;
        } catch (JacksonException e) {
            // The registry reports the position of the syntax error.
            return text.contains("\"fields\"") ? SchemaType.AVRO : SchemaType.JSON;
        }
    }

    private static boolean isAvro(JsonNode schema) {
        if (schema.isString() || schema.isArray()) {
            return true;
        }
        JsonNode type = schema.path("type");
        return !schema.has("$schema")
                && (type.isObject()
                        || AVRO_TYPES.contains(type.asString(""))
                        || type.asString("").equals("array") && isAvro(schema.path("items")));
    }
}
