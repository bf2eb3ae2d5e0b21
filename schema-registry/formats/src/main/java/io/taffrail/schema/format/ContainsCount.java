package io.taffrail.schema.format;

import java.util.Map;
import org.everit.json.schema.ArraySchema;
import org.everit.json.schema.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How many items of an array must match its {@code contains}. The draft 7 model has no such rule.
 */
record ContainsCount(long min, long max) {

    static final long UNLIMITED = Long.MAX_VALUE;

    private static final String MIN = "taffrail:minContains";
    private static final String MAX = "taffrail:maxContains";

    /**
     * The model keeps unknown keywords, but next to {@code contains} it does not always attach them
     * to the array schema.
     */
    static void moveIntoContains(ObjectNode schema) {
        JsonNode contains = schema.get("contains");
        if (contains != null && (schema.has("minContains") || schema.has("maxContains"))) {
            schema.putObject("contains")
                    .put(MIN, schema.path("minContains").asLong(1))
                    .put(MAX, schema.path("maxContains").asLong(UNLIMITED))
                    .putArray("allOf")
                    .add(contains);
        }
    }

    /** Without {@code contains}, every item matches. */
    static ContainsCount of(ArraySchema array) {
        Schema contains = array.getContainedItemSchema();
        if (contains == null) {
            return new ContainsCount(
                    array.getMinItems() == null ? 0 : array.getMinItems(), UNLIMITED);
        }
        Map<String, Object> counts = contains.getUnprocessedProperties();
        return new ContainsCount(
                counts.get(MIN) instanceof Number min ? min.longValue() : 1,
                counts.get(MAX) instanceof Number max ? max.longValue() : UNLIMITED);
    }
}
