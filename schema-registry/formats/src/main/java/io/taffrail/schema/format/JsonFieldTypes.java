package io.taffrail.schema.format;

import io.taffrail.schema.format.FieldType.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Derives a {@link FieldType} from a part of a JSON Schema. References and combinators are merged
 * into the union of their types.
 *
 * @param document the schema in which a reference that starts with {@code #} is resolved
 */
record JsonFieldTypes(JsonNode node, JsonNode document, JsonReferences references) {
    /** Limits the expansion of a recursive schema. */
    private static final int PARTS_MAX = 256;

    FieldType type() {
        return merge(List.of(this), true);
    }

    /** The types at a path of property names and array indexes. */
    Set<Kind> kindsAt(List<String> steps) {
        List<JsonFieldTypes> found = List.of(this);
        for (String step : steps) {
            found =
                    expand(found).stream()
                            .map(part -> part.child(step))
                            .filter(child -> child.node.isObject())
                            .toList();
        }
        return merge(found, false).kinds();
    }

    private JsonFieldTypes child(String step) {
        JsonNode property = node.path("properties").path(step);
        return at(
                property.isMissingNode()
                        ? node.path(node.has("items") ? "items" : "additionalProperties")
                        : property);
    }

    private static List<JsonFieldTypes> expand(List<JsonFieldTypes> declarations) {
        List<JsonFieldTypes> parts = new ArrayList<>(declarations);
        for (int i = 0; i < parts.size() && parts.size() < PARTS_MAX; i++) {
            parts.get(i).addParts(parts);
        }
        return parts;
    }

    private static FieldType merge(List<JsonFieldTypes> declarations, boolean isRequired) {
        List<JsonFieldTypes> parts = expand(declarations);
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        boolean isNullable = false;
        boolean isOpen = true;
        for (JsonFieldTypes part : parts) {
            for (String name : part.typeNames()) {
                if (name.equals("null")) {
                    isNullable = true;
                } else {
                    kinds.add(part.kind(name));
                }
            }
            isOpen &= part.node.path("additionalProperties").asBoolean(true);
        }
        if (kinds.isEmpty()) {
            kinds.add(Kind.TEXT);
        }
        return new FieldType(kinds, isNullable, isRequired, isOpen, () -> fields(parts));
    }

    private void addParts(List<JsonFieldTypes> parts) {
        for (String combinator : List.of("allOf", "anyOf", "oneOf")) {
            node.path(combinator).forEach(part -> parts.add(at(part)));
        }
        String[] reference = node.path("$ref").asString("").split("#", 2);
        String pointer = reference.length == 2 ? reference[1] : "";
        if (!node.path("$ref").isString() || !(pointer.isEmpty() || pointer.startsWith("/"))) {
            return;
        }
        if (reference[0].isEmpty()) {
            parts.add(at(document.at(pointer)));
            return;
        }
        String text = references.find(reference[0]);
        if (text != null) {
            JsonNode other = JsonTrees.MAPPER.readTree(text);
            parts.add(new JsonFieldTypes(other.at(pointer), other, references));
        }
    }

    private List<String> typeNames() {
        JsonNode type = node.path("type");
        if (type.isString()) {
            return List.of(type.asString());
        }
        List<String> names = new ArrayList<>();
        type.forEach(name -> names.add(name.asString("")));
        node.path("enum").forEach(value -> names.add(typeName(value)));
        if (node.has("const")) {
            names.add(typeName(node.get("const")));
        }
        if (node.has("properties")) {
            names.add("object");
        }
        return names;
    }

    private static String typeName(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL -> "null";
            case NUMBER -> "number";
            case BOOLEAN -> "boolean";
            default -> "string";
        };
    }

    private Kind kind(String typeName) {
        return switch (typeName) {
            case "boolean" -> Kind.BOOLEAN;
            case "integer" -> Kind.INTEGER;
            case "number" -> Kind.NUMBER;
            case "object" -> Kind.OBJECT;
            case "array" -> Kind.ARRAY;
            default ->
                    switch (node.path("format").asString("")) {
                        case "date" -> Kind.DATE;
                        case "date-time" -> Kind.TIMESTAMP;
                        default -> Kind.TEXT;
                    };
        };
    }

    private static Map<String, FieldType> fields(List<JsonFieldTypes> parts) {
        Map<String, List<JsonFieldTypes>> declarations = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (JsonFieldTypes part : parts) {
            part.node.path("required").forEach(name -> required.add(name.asString("")));
            for (Map.Entry<String, JsonNode> field : part.node.path("properties").properties()) {
                declarations
                        .computeIfAbsent(field.getKey(), _ -> new ArrayList<>())
                        .add(part.at(field.getValue()));
            }
        }
        Map<String, FieldType> fields = new LinkedHashMap<>();
        declarations.forEach((name, all) -> fields.put(name, merge(all, required.contains(name))));
        return fields;
    }

    private JsonFieldTypes at(JsonNode part) {
        return new JsonFieldTypes(part, document, references);
    }
}
