package io.taffrail.schema.format;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts schemas of newer drafts to draft 7, which the compatibility check supports. Annotations
 * such as {@code format} are omitted, because they reject no values.
 */
final class JsonDrafts {

    private static final Set<String> ANNOTATIONS =
            Set.of("format", "contentEncoding", "contentMediaType", "examples", "$comment");

    private static final Set<String> WITH_NAMED_SCHEMAS =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependencies");

    private static final Set<String> WITH_SCHEMAS =
            Set.of(
                    "allOf",
                    "anyOf",
                    "oneOf",
                    "items",
                    "additionalItems",
                    "additionalProperties",
                    "not",
                    "if",
                    "then",
                    "else",
                    "contains",
                    "propertyNames");

    /** The keywords that can accompany a {@code $ref} without adding a constraint. */
    private static final Set<String> WITHOUT_RULES =
            Set.of(
                    "$ref",
                    "$id",
                    "$defs",
                    "definitions",
                    "title",
                    "description",
                    "default",
                    "deprecated",
                    "readOnly",
                    "writeOnly");

    /** Keywords whose subschemas affect the unevaluated keywords, which draft 7 cannot express. */
    private static final Set<String> IN_PLACE_APPLICATORS =
            Set.of("$ref", "allOf", "anyOf", "oneOf", "if", "dependentSchemas");

    private static final Map<String, String> NEW_NAMES =
            Map.of(
                    "$dynamicRef", "$ref",
                    "$recursiveRef", "$ref",
                    "dependentRequired", "dependencies",
                    "dependentSchemas", "dependencies",
                    "prefixItems", "items");

    private JsonDrafts() {}

    static JsonNode asDraft7(JsonNode schema) {
        String dialect = schema.path("$schema").asString("");
        return convert(schema, dialect.contains("/2019-09/") || dialect.contains("/2020-12/"));
    }

    private static JsonNode convert(JsonNode schema, boolean isNewer) {
        if (schema instanceof ArrayNode list) {
            ArrayNode all = JsonTrees.MAPPER.createArrayNode();
            list.forEach(each -> all.add(convert(each, isNewer)));
            return all;
        }
        if (!(schema instanceof ObjectNode object)) {
            return schema;
        }
        ObjectNode older = isNewer ? renamed(object) : object;
        ObjectNode result = JsonTrees.MAPPER.createObjectNode();
        older.forEachEntry((name, value) -> {
            if (WITH_NAMED_SCHEMAS.contains(name) && value instanceof ObjectNode named) {
                ObjectNode all = result.putObject(name);
                named.forEachEntry((key, each) ->
                        all.set(
                                name.equals("patternProperties") ? EcmaPatterns.forJava(key) : key,
                                named(name, each, isNewer)));
            } else if (WITH_SCHEMAS.contains(name)) {
                result.set(name, convert(value, isNewer));
            } else if (name.equals("pattern") && value.isString()) {
                result.put(name, EcmaPatterns.forJava(value.asString()));
            } else if (!ANNOTATIONS.contains(name)) {
                result.set(name, value);
            }
        });
        return result;
    }

    /** Dependencies are schemas or lists of names. */
    private static JsonNode named(String keyword, JsonNode value, boolean isNewer) {
        return keyword.equals("dependencies") && value.isArray() ? value : convert(value, isNewer);
    }

    private static ObjectNode renamed(ObjectNode schema) {
        ObjectNode result = JsonTrees.MAPPER.createObjectNode();
        schema.forEachEntry((name, value) -> {
            String older = NEW_NAMES.getOrDefault(name, name);
            if (older.equals("dependencies") && value instanceof ObjectNode more) {
                ObjectNode all = result.withObjectProperty(older);
                more.forEachEntry(all::set);
            } else if (name.equals("items") && schema.has("prefixItems")) {
                result.set("additionalItems", value);
            } else if (name.equals("$anchor") || name.equals("$dynamicAnchor")) {
                if (!schema.has("$id")) {
                    result.put("$id", "#" + value.asString(""));
                }
            } else if (!name.equals("$schema") && !name.startsWith("unevaluated")) {
                result.set(older, value);
            }
        });
        ContainsCount.moveIntoContains(result);
        boolean isPlain = IN_PLACE_APPLICATORS.stream().noneMatch(schema::has);
        addIfAbsent(result, "additionalProperties", schema.get("unevaluatedProperties"), isPlain);
        addIfAbsent(result, "additionalItems", schema.get("unevaluatedItems"), isPlain);
        return withRulesBesideReference(result);
    }

    private static void addIfAbsent(
            ObjectNode schema, String name, @Nullable JsonNode value, boolean isPlain) {
        if (isPlain && value != null && !schema.has(name)) {
            schema.set(name, value);
        }
    }

    /** Draft 7 ignores the siblings of a {@code $ref}, but newer drafts do not. */
    private static ObjectNode withRulesBesideReference(ObjectNode schema) {
        boolean isAlone = schema.propertyNames().stream().allMatch(WITHOUT_RULES::contains);
        if (!schema.has("$ref") || isAlone) {
            return schema;
        }
        ObjectNode result = JsonTrees.MAPPER.createObjectNode();
        ObjectNode rules = JsonTrees.MAPPER.createObjectNode();
        schema.forEachEntry((name, value) -> {
            if (!name.equals("$ref")) {
                (WITHOUT_RULES.contains(name) ? result : rules).set(name, value);
            }
        });
        ArrayNode all = result.putArray("allOf");
        all.addObject().set("$ref", schema.get("$ref"));
        all.add(rules);
        return result;
    }
}
