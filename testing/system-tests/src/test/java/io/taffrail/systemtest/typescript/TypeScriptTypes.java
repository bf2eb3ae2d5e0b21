package io.taffrail.systemtest.typescript;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Translates schemas of an OpenAPI or AsyncAPI document, and those they refer to, to TypeScript.
 */
final class TypeScriptTypes {
    private final Map<String, String> declarations = new TreeMap<>();

    /** A type that an earlier document has declared is kept. */
    TypeScriptTypes add(JsonNode document, List<String> names) {
        JsonNode schemas = document.requiredAt("/components/schemas");
        names.forEach(name -> declare(name, schemas));
        return this;
    }

    String source() {
        return String.join("\n", declarations.values());
    }

    private String declare(String name, JsonNode schemas) {
        if (declarations.putIfAbsent(name, "") == null) {
            JsonNode schema = schemas.required(name);
            declarations.put(
                    name,
                    "%sexport type %s = %s;\n"
                            .formatted(comment(schema, ""), name, type(schema, schemas, "")));
        }
        return name;
    }

    private String type(JsonNode schema, JsonNode schemas, String indent) {
        if (schema.has("$ref")) {
            return declare(schema.get("$ref").asString().replaceFirst(".*/", ""), schemas);
        }
        if (schema.has("enum")) {
            return schema.get("enum").valueStream().map(JsonNode::toString).collect(joining(" | "));
        }
        if (schema.has("anyOf")) {
            return schema.get("anyOf")
                    .valueStream()
                    .map(each -> type(each, schemas, indent))
                    .collect(joining(" | "));
        }
        JsonNode type = schema.path("type");
        List<String> kinds =
                type.isArray()
                        ? type.valueStream().map(JsonNode::asString).toList()
                        : List.of(type.asString(""));
        return kinds.stream()
                .map(kind -> ofKind(kind, schema, schemas, indent))
                .collect(joining(" | "));
    }

    private String ofKind(String kind, JsonNode schema, JsonNode schemas, String indent) {
        return switch (kind) {
            case "" -> "unknown";
            case "integer" ->
                    schema.path("format").asString("").equals("int64")
                            ? "number | bigint"
                            : "number";
            case "array" -> "Array<" + type(schema.path("items"), schemas, indent) + ">";
            case "object" -> object(schema, schemas, indent);
            default -> kind;
        };
    }

    private String object(JsonNode schema, JsonNode schemas, String indent) {
        if (!schema.has("properties")) {
            return "Record<string, "
                    + type(schema.path("additionalProperties"), schemas, indent)
                    + ">";
        }
        List<String> required =
                schema.path("required").valueStream().map(JsonNode::asString).toList();
        String inner = indent + "  ";
        var out = new StringBuilder("{\n");
        schema.get("properties")
                .forEachEntry((name, field) ->
                        out.append(
                                "%s%s%s%s: %s;\n"
                                        .formatted(
                                                comment(field, inner),
                                                inner,
                                                name,
                                                required.contains(name) ? "" : "?",
                                                type(field, schemas, inner))));
        if (schema.has("additionalProperties")) {
            out.append(inner).append("[field: string]: unknown;\n");
        }
        return out + indent + "}";
    }

    private static String comment(JsonNode schema, String indent) {
        return schema.has("description")
                ? "%s/** %s */\n".formatted(indent, schema.get("description").asString())
                : "";
    }
}
