package io.taffrail.schema.format;

import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;

/**
 * Counts the values that defaults expand to. With nested record defaults, the count can double at
 * each level, so a short schema can expand beyond any memory.
 */
final class AvroDefaults {

    private static final long VALUES_MAX = 100_000;

    private final Map<String, Long> values = new HashMap<>();

    private AvroDefaults() {}

    static void check(Schema schema) throws InvalidSchema {
        AvroDefaults defaults = new AvroDefaults();
        defaults.count(schema);
        if (defaults.values.values().stream().reduce(0L, AvroDefaults::add) > VALUES_MAX) {
            throw new InvalidSchema(
                    "the schema's defaults expand to more than "
                            + VALUES_MAX
                            + " values: remove some of them");
        }
    }

    private static long add(long some, long more) {
        return Math.min(VALUES_MAX + 1, some + more);
    }

    private long count(Schema schema) {
        return switch (schema.getType()) {
            case ARRAY -> count(schema.getElementType());
            case MAP -> count(schema.getValueType());
            case UNION ->
                    schema.getTypes().stream().mapToLong(this::count).reduce(0, AvroDefaults::add);
            case RECORD -> countRecord(schema);
            default -> 1;
        };
    }

    private long countRecord(Schema schema) {
        Long known = values.get(schema.getFullName());
        if (known != null) {
            return known;
        }
        // A record that is its own default is infinite, but one that only refers to itself is not.
        values.put(schema.getFullName(), 1L);
        long all = 1;
        for (Schema.Field field : schema.getFields()) {
            long each = count(field.schema());
            boolean isObject = field.hasDefaultValue() && field.defaultVal() instanceof Map;
            all = add(all, isObject ? each : 1);
        }
        values.put(schema.getFullName(), all);
        return all;
    }
}
