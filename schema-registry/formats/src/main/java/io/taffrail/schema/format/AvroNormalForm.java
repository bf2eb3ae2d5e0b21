package io.taffrail.schema.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Normalizes the order of an Avro schema's JSON fields, aliases and properties. Avro's own
 * canonical form would also drop defaults, aliases and documentation.
 */
final class AvroNormalForm {

    private static final Set<String> TYPES =
            Set.of(
                    "null", "boolean", "int", "long", "float", "double", "bytes", "string",
                    "record", "error", "enum", "array", "map", "fixed");

    /** Matches an object whose first field is a {@code type} that refers to a named type. */
    private static final Pattern WRAPPED_NAME =
            Pattern.compile("\\{\\s*\"type\"\\s*:\\s*\"(?!(" + String.join("|", TYPES) + ")\")");

    private AvroNormalForm() {}

    /**
     * @param text the schema as Avro prints it, so that names and numbers are already normalized
     */
    static String of(String text) {
        return type(JsonTrees.MAPPER.readTree(text)).toString();
    }

    /**
     * Replaces an object that only refers to a named type, such as {@code {"type": "Money"}}, with
     * the name. Avro accepted that form until version 1.11, and existing schemas use it.
     */
    static String withBareNames(String text) {
        if (!WRAPPED_NAME.matcher(text).find()) {
            return text;
        }
        try {
            return bare(JsonTrees.MAPPER.readTree(text)).toString();
        } catch (JacksonException e) {
            // Avro's parser reports the error, or accepts the text, for example if it has comments.
            return text;
        }
    }

    private static JsonNode bare(JsonNode type) {
        if (type instanceof ArrayNode union) {
            ArrayNode all = JsonTrees.MAPPER.createArrayNode();
            union.forEach(each -> all.add(bare(each)));
            return all;
        }
        if (!(type instanceof ObjectNode object)) {
            return type;
        }
        JsonNode name = object.path("type");
        if (name.isString() && !TYPES.contains(name.stringValue()) && !object.has("name")) {
            return name;
        }
        for (String field : List.of("type", "items", "values")) {
            if (object.has(field)) {
                object.set(field, bare(object.get(field)));
            }
        }
        object.path("fields").forEach(AvroNormalForm::bare);
        return object;
    }

    private static JsonNode type(JsonNode type) {
        if (type instanceof ArrayNode union) {
            ArrayNode sorted = JsonTrees.MAPPER.createArrayNode();
            union.forEach(each -> sorted.add(type(each)));
            return sorted;
        }
        return type instanceof ObjectNode object ? definition(object) : type;
    }

    /** Normalizes a type or a field. Type definitions keep their order, and the rest is sorted. */
    private static JsonNode definition(ObjectNode definition) {
        ObjectNode sorted = JsonTrees.MAPPER.createObjectNode();
        for (String name : new TreeSet<>(definition.propertyNames())) {
            JsonNode value = definition.get(name);
            switch (name) {
                case "type", "items", "values" -> sorted.set(name, type(value));
                case "fields" -> {
                    ArrayNode fields = sorted.putArray(name);
                    value.forEach(field -> fields.add(definition((ObjectNode) field)));
                }
                case "aliases" -> {
                    List<JsonNode> aliases = new ArrayList<>();
                    value.forEach(aliases::add);
                    aliases.sort(Comparator.comparing(JsonNode::stringValue));
                    sorted.putArray(name).addAll(aliases);
                }
                default -> sorted.set(name, JsonTrees.sorted(value));
            }
        }
        return sorted;
    }
}
