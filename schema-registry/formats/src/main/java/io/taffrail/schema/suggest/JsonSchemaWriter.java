package io.taffrail.schema.suggest;

import io.taffrail.schema.suggest.InferredType.Bool;
import io.taffrail.schema.suggest.InferredType.Decimal;
import io.taffrail.schema.suggest.InferredType.Entries;
import io.taffrail.schema.suggest.InferredType.Fields;
import io.taffrail.schema.suggest.InferredType.Fraction;
import io.taffrail.schema.suggest.InferredType.Integral;
import io.taffrail.schema.suggest.InferredType.Items;
import io.taffrail.schema.suggest.InferredType.Text;
import io.taffrail.schema.suggest.InferredType.Union;
import io.taffrail.schema.suggest.InferredType.Unknown;
import io.taffrail.schema.suggest.InferredType.Value;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes inferred types as a JSON Schema. Objects are closed, because only then can a later version
 * add a field and still read this version's records.
 */
final class JsonSchemaWriter {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String DIALECT = "http://json-schema.org/draft-07/schema#";

    private JsonSchemaWriter() {}

    static ObjectNode write(Value value, String title) {
        ObjectNode schema = NODES.objectNode().put("$schema", DIALECT).put("title", title);
        return schema.setAll(schema(value));
    }

    /**
     * The constraints of each type apply only to values of that type, so they can share one object.
     */
    private static ObjectNode schema(Value value) {
        List<InferredType> types =
                value.type() instanceof Union several ? several.types() : List.of(value.type());
        List<String> names = new ArrayList<>();
        ObjectNode rules = NODES.objectNode();
        for (InferredType type : types) {
            names.add(name(type));
            addRules(type, rules);
        }
        if (value.mayBeNull() && !names.contains("null")) {
            names.add("null");
        }
        ObjectNode schema = NODES.objectNode();
        if (names.size() == 1) {
            schema.put("type", names.getFirst());
        } else {
            ArrayNode all = schema.putArray("type");
            names.forEach(all::add);
        }
        return schema.setAll(rules);
    }

    private static String name(InferredType type) {
        return switch (type) {
            case Unknown _ -> "null";
            case Bool _ -> "boolean";
            case Integral _ -> "integer";
            case Fraction _, Decimal _ -> "number";
            case Text _ -> "string";
            case Items _ -> "array";
            case Entries _, Fields _ -> "object";
            case Union _ -> throw new IllegalStateException("nested unions of types");
        };
    }

    private static void addRules(InferredType type, ObjectNode rules) {
        switch (type) {
            case Text(TextForm form, int _, String _) -> {
                String format =
                        switch (form) {
                            case UUID -> "uuid";
                            case MOMENT -> "date-time";
                            case DATE -> "date";
                            case LOCAL_TIME -> null;
                            case null -> null;
                        };
                if (format != null) {
                    rules.put("format", format);
                }
            }
            case Items(Value value) -> rules.set("items", schema(value));
            case Entries(Value value) -> rules.set("additionalProperties", schema(value));
            case Fields(var byName) -> {
                ObjectNode properties = rules.putObject("properties");
                ArrayNode required = NODES.arrayNode();
                byName.forEach((name, field) -> {
                    properties.set(name, schema(field.value()));
                    if (!field.mayBeMissing()) {
                        required.add(name);
                    }
                });
                if (!required.isEmpty()) {
                    rules.set("required", required);
                }
                rules.put("additionalProperties", false);
            }
            case Unknown _, Bool _, Integral _, Fraction _, Decimal _, Union _ -> {
                // The type name is sufficient.
            }
        }
    }
}
