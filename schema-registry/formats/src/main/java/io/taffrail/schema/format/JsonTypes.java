package io.taffrail.schema.format;

import static io.taffrail.schema.format.TypeDescription.type;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@link TypeDescription} of a JSON Schema. Where a schema allows several types, or refers to
 * something other than a JSON pointer or an anchor, the type is {@code any}.
 */
final class JsonTypes {

    private static final List<String> COMBINATIONS = List.of("allOf", "anyOf", "oneOf");

    /** The limit on the subschemas that apply to one value. */
    private static final int PARTS_MAX = 200;

    private final TypeDescription description;
    private final SchemaSource source;
    private final Map<String, JsonNode> documents = new HashMap<>();

    /**
     * A subschema, and the document that its references are relative to.
     *
     * @param isAlternative whether a value need not match it
     */
    private record Part(JsonNode schema, JsonNode document, boolean isAlternative) {

        Part at(JsonNode below) {
            return new Part(below, document, isAlternative);
        }
    }

    JsonTypes(TypeDescription description, SchemaSource source) {
        this.description = description;
        this.source = source;
    }

    ObjectNode root() {
        JsonNode document = JsonTrees.MAPPER.readTree(source.text());
        return of(List.of(new Part(document, document, false)));
    }

    private ObjectNode of(List<Part> given) {
        List<Part> parts = expand(given);
        Set<String> types = new LinkedHashSet<>();
        for (Part part : parts) {
            Set<String> own = types(part.schema());
            if (own.isEmpty() && part.isAlternative() && isUnconstrained(part.schema())) {
                return type("any");
            }
            types.addAll(own);
        }
        types.remove("null");
        if (types.contains("number")) {
            types.remove("integer");
        }
        return switch (types.size() == 1 ? types.iterator().next() : "") {
            case "boolean" -> type("boolean");
            case "integer" -> type("long");
            case "number" -> type("double");
            case "string" -> string(parts);
            case "array" -> description.nested(parts.getLast().schema(), () -> array(parts));
            case "object" -> description.nested(parts.getLast().schema(), () -> object(parts));
            default -> type("any");
        };
    }

    private static boolean isUnconstrained(JsonNode schema) {
        return schema.isObject() ? schema.isEmpty() : schema.asBoolean(true);
    }

    private static Set<String> types(JsonNode schema) {
        Set<String> types = new HashSet<>();
        JsonNode type = schema.path("type");
        if (!type.isMissingNode()) {
            (type.isArray() ? type : List.of(type)).forEach(each -> types.add(each.asString("")));
        } else if (schema.has("properties")) {
            types.add("object");
        } else {
            (schema.has("const") ? List.of(schema.get("const")) : schema.path("enum"))
                    .forEach(value -> types.add(typeOf(value)));
        }
        return types;
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL -> "null";
            case BOOLEAN -> "boolean";
            case STRING -> "string";
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            default -> "other";
        };
    }

    /** The subschemas, plus all that they refer to or combine. */
    private List<Part> expand(List<Part> given) {
        List<Part> parts = new ArrayList<>(given);
        for (int i = 0; i < parts.size() && parts.size() < PARTS_MAX; i++) {
            Part part = parts.get(i);
            if (part.schema().path("$ref").isString()) {
                parts.add(resolve(part));
            }
            for (String keyword : COMBINATIONS) {
                boolean isAlternative = part.isAlternative() || !keyword.equals("allOf");
                part.schema()
                        .path(keyword)
                        .forEach(each -> parts.add(new Part(each, part.document(), isAlternative)));
            }
        }
        return parts;
    }

    private Part resolve(Part from) {
        String[] address = from.schema().path("$ref").asString().split("#", 2);
        JsonNode document = address[0].isEmpty() ? from.document() : document(address[0]);
        String fragment = address.length == 1 ? "" : address[1];
        JsonNode target = MissingNode.getInstance();
        if (fragment.isEmpty() || fragment.startsWith("/")) {
            target = document.at(decoded(fragment));
        } else {
            for (JsonNode anchored : document.findParents("$anchor")) {
                target = anchored.path("$anchor").asString("").equals(fragment) ? anchored : target;
            }
        }
        return new Part(target, document, from.isAlternative());
    }

    private static String decoded(String fragment) {
        try {
            return URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return fragment;
        }
    }

    private JsonNode document(String address) {
        return documents.computeIfAbsent(
                address,
                _ -> {
                    String text = new JsonReferences(source.references()).find(address);
                    return text == null
                            ? MissingNode.getInstance()
                            : JsonTrees.MAPPER.readTree(text);
                });
    }

    private static ObjectNode string(List<Part> parts) {
        Set<String> formats = new HashSet<>();
        for (Part part : parts) {
            JsonNode schema = part.schema();
            if (schema.has("format") || part.isAlternative() && types(schema).contains("string")) {
                formats.add(schema.path("format").asString(""));
            }
        }
        return switch (formats.size() == 1 ? formats.iterator().next() : "") {
            case "date" -> type("date");
            case "date-time" -> type("timestamp");
            default -> type("text");
        };
    }

    private ObjectNode array(List<Part> parts) {
        boolean isTuple =
                parts.stream()
                        .map(Part::schema)
                        .anyMatch(each -> each.has("prefixItems") || each.path("items").isArray());
        return TypeDescription.list(of(isTuple ? List.of() : below(parts, "items")));
    }

    private ObjectNode object(List<Part> parts) {
        Map<String, List<Part>> properties = new LinkedHashMap<>();
        for (Part part : parts) {
            part.schema()
                    .path("properties")
                    .forEachEntry((name, schema) ->
                            properties
                                    .computeIfAbsent(name, _ -> new ArrayList<>())
                                    .add(part.at(schema)));
        }
        if (properties.isEmpty()) {
            List<Part> values = below(parts, "additionalProperties");
            boolean isMap =
                    !values.isEmpty()
                            && parts.stream()
                                    .noneMatch(each -> each.schema().has("patternProperties"));
            return isMap ? TypeDescription.map(type("text"), of(values)) : type("any");
        }
        ObjectNode record = type("record");
        properties.forEach((name, schemas) -> {
            ObjectNode field = TypeDescription.field(record, name, of(schemas));
            expand(schemas).stream()
                    .filter(part -> !part.isAlternative() && part.schema().has("default"))
                    .findFirst()
                    .ifPresent(
                            part -> field.put("default", part.schema().get("default").toString()));
        });
        return record;
    }

    private static List<Part> below(List<Part> parts, String keyword) {
        return parts.stream()
                .filter(part -> part.schema().path(keyword).isObject())
                .map(part -> part.at(part.schema().get(keyword)))
                .toList();
    }
}
