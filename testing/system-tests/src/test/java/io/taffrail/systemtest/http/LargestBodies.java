package io.taffrail.systemtest.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Generates request bodies from an OpenAPI document: one for each list or map, with that container
 * filled.
 */
record LargestBodies(JsonNode api) {

    /** Just below the limits of a node with the default heap. */
    static final int BYTES = 10_000_000;

    static final int CONTROL_VALUES = 78_000;

    private static final String NUMBER = "§";
    private static final String OPEN = "«";
    private static final String CLOSE = "»";
    private static final int DEPTH_MAX = 5;

    /** Values that pass a route's validation, by field name. */
    private static final Map<String, String> SAMPLES =
            Map.ofEntries(
                    Map.entry("topic", "\"wide\""),
                    Map.entry("topic_name", "\"t§\""),
                    Map.entry("topics", "\"t§\""),
                    Map.entry("partition", "0"),
                    Map.entry("partition_id", "0"),
                    Map.entry("replicas", "1"),
                    Map.entry("partitions_count", "1"),
                    Map.entry("replication_factor", "1"),
                    Map.entry("validate_only", "true"),
                    Map.entry("to", "\"earliest\""),
                    Map.entry("before", "\"0\""),
                    Map.entry("election_type", "\"PREFERRED\""),
                    Map.entry("schema", "\"\\\"int\\\"\""));

    /** A template for each list or map, by its path in the request. */
    Map<String, String> of(JsonNode schema) {
        Map<String, String> bodies = new LinkedHashMap<>();
        for (String path : containers(schema, "", 0)) {
            bodies.put(path, sample(schema, "", path, "", 0));
        }
        return bodies;
    }

    /** Repeats the part between « and », with its number in place of §. */
    static String expand(String template, int valuesMax) {
        if (!template.contains("«")) {
            return template;
        }
        int open = template.indexOf(OPEN);
        int close = template.indexOf(CLOSE);
        String item = template.substring(open + 1, close);
        String separator = item.endsWith("\n") ? "" : ",";
        long values = 1 + item.chars().filter(each -> ",{[;".indexOf(each) >= 0).count();
        IntFunction<String> numbered = number -> item.replace(NUMBER, Integer.toString(number));
        var body =
                new StringBuilder(template.substring(0, open).replace(NUMBER, "0"))
                        .append(numbered.apply(0));
        for (int number = 1; body.length() < BYTES && (number + 1) * values < valuesMax; number++) {
            body.append(separator).append(numbered.apply(number));
        }
        return body.append(template.substring(close + 1).replace(NUMBER, "0")).toString();
    }

    private JsonNode resolve(JsonNode schema) {
        if (schema.has("$ref")) {
            return resolve(api.at(schema.get("$ref").asString().substring(1)));
        }
        JsonNode choices = schema.has("anyOf") ? schema.get("anyOf") : schema.path("oneOf");
        return choices.isEmpty() || schema.has("properties") ? schema : resolve(choices.get(0));
    }

    private List<String> containers(JsonNode given, String path, int depth) {
        JsonNode schema = resolve(given);
        List<String> paths = new ArrayList<>();
        if (depth < DEPTH_MAX) {
            if (schema.has("items")) {
                paths.add(path + "[]");
                paths.addAll(containers(schema.get("items"), path + "[]", depth + 1));
            } else if (!schema.has("properties")
                    && (!schema.has("type") || schema.get("type").toString().contains("object"))) {
                paths.add(path + "{}");
            }
            schema.path("properties")
                    .forEachEntry((name, field) ->
                            paths.addAll(containers(field, path + "." + name, depth + 1)));
        }
        return paths;
    }

    private String sample(JsonNode given, String path, String filled, String name, int depth) {
        JsonNode schema = resolve(given);
        if (filled.equals(path + "{}")) {
            JsonNode values = schema.path("additionalProperties");
            return "{«\"k§\":"
                    + (values.isObject() ? sample(values, "", "-", "", depth + 1) : "{}")
                    + "»}";
        }
        if (schema.has("items")) {
            String item = sample(schema.get("items"), path + "[]", filled, name, depth + 1);
            return filled.equals(path + "[]") ? "[«" + item + "»]" : "[" + item + "]";
        }
        if (schema.has("properties")) {
            return schema.get("properties")
                    .propertyStream()
                    .filter(field ->
                            filled.startsWith(path + "." + field.getKey())
                                    || SAMPLES.containsKey(field.getKey())
                                    || List.of("name", "value", "offset", "id")
                                            .contains(field.getKey())
                                    || schema.path("required")
                                            .toString()
                                            .contains('"' + field.getKey() + '"'))
                    .map(field ->
                            "\"%s\":%s"
                                    .formatted(
                                            field.getKey(),
                                            sample(
                                                    field.getValue(),
                                                    path + "." + field.getKey(),
                                                    filled,
                                                    field.getKey(),
                                                    depth + 1)))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        String type = schema.path("type").toString();
        if (SAMPLES.containsKey(name)) {
            return SAMPLES.get(name);
        } else if (schema.has("enum")) {
            return schema.get("enum").get(0).toString();
        }
        return type.contains("string")
                ? "\"n§\""
                : type.contains("boolean") ? "false" : type.contains("object") ? "{}" : "§";
    }
}
