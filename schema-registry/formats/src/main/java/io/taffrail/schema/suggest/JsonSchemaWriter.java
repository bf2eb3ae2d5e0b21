package io.taffrail.schema.suggest;

import io.taffrail.schema.suggest.ValueType.Bool;
import io.taffrail.schema.suggest.ValueType.Entries;
import io.taffrail.schema.suggest.ValueType.Fraction;
import io.taffrail.schema.suggest.ValueType.Items;
import io.taffrail.schema.suggest.ValueType.Members;
import io.taffrail.schema.suggest.ValueType.Several;
import io.taffrail.schema.suggest.ValueType.Text;
import io.taffrail.schema.suggest.ValueType.Unknown;
import io.taffrail.schema.suggest.ValueType.Value;
import io.taffrail.schema.suggest.ValueType.Whole;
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
        List<ValueType> types =
                value.type() instanceof Several several ? several.types() : List.of(value.type());
        List<String> names = new ArrayList<>();
        ObjectNode rules = NODES.objectNode();
        for (ValueType type : types) {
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

    private static String name(ValueType type) {
        return switch (type) {
            case Unknown _ -> "null";
            case Bool _ -> "boolean";
            case Whole _ -> "integer";
            case Fraction _ -> "number";
            case Text _ -> "string";
            case Items _ -> "array";
            case Entries _, Members _ -> "object";
            case Several _ -> throw new IllegalStateException("nested unions of types");
        };
    }

    private static void addRules(ValueType type, ObjectNode rules) {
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
            case Members(var byName) -> {
                ObjectNode properties = rules.putObject("properties");
                ArrayNode required = NODES.arrayNode();
                byName.forEach((name, member) -> {
                    properties.set(name, schema(member.value()));
                    if (!member.mayBeMissing()) {
                        required.add(name);
                    }
                });
                if (!required.isEmpty()) {
                    rules.set("required", required);
                }
                rules.put("additionalProperties", false);
            }
            case Unknown _, Bool _, Whole _, Fraction _, Several _ -> {
                // The type name is sufficient.
            }
        }
    }
}
