package io.taffrail.sql;

import io.taffrail.sql.ValueType.Field;
import io.taffrail.sql.ValueType.Kind;
import io.taffrail.sql.ValueType.ListOf;
import io.taffrail.sql.ValueType.MapOf;
import io.taffrail.sql.ValueType.Scalar;
import io.taffrail.sql.ValueType.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the type of one column from its shape and from the way that a statement uses it. */
final class TypeChoice {

    /** As in DuckDB's JSON reader, an object with more or with rarer fields is a map. */
    private static final int STRUCT_FIELDS_MAX = 200;

    private static final double FIELD_FREQUENCY_MIN = 0.1;

    /** DuckDB allocates a vector of up to 32 KB for each nested field, used or not. */
    private static final int PARTS_MAX = 2_000;

    private final Set<FieldUse> retyped;
    private final List<FieldUse> retypable = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int parts;

    /**
     * @param retyped the fields that get their alternative type: a time instead of text, the stored
     *     number or text instead of a time, or JSON instead of a nested type
     */
    TypeChoice(Set<FieldUse> retyped) {
        this.retyped = retyped;
    }

    /** The fields that the statement names and that have an alternative type. */
    List<FieldUse> retypable() {
        return retypable;
    }

    /** What a statement that reads the column should know. */
    List<String> warnings() {
        return warnings;
    }

    ValueType column(String name, Shape shape, FieldUse use) {
        ValueType type = choose(name, shape, use, false);
        if (parts <= PARTS_MAX) {
            return type;
        }
        warnings.clear();
        return json("%s has more than %,d nested fields".formatted(name, PARTS_MAX));
    }

    private ValueType choose(String path, Shape shape, FieldUse use, boolean isNested) {
        parts++;
        long kinds =
                Stream.of(shape.scalar, shape.fields, shape.items, shape.mapValues)
                        .filter(Objects::nonNull)
                        .count();
        if (kinds == 0 && isNested && use.isTyped()) {
            return json(path + " has no value in the newest records");
        }
        if (kinds == 0) {
            return isNested ? ValueType.JSON : ValueType.TEXT;
        }
        boolean isScalarColumn = !isNested && kinds == 1 && shape.scalar != null;
        if (use.isOnlyJson() && !isScalarColumn) {
            return ValueType.JSON;
        }
        if (kinds > 1 || shape.hasMixedScalars) {
            warnings.add(Warnings.mixedTypes(path));
            return isScalarColumn ? ValueType.TEXT : ValueType.JSON;
        }
        if (shape.scalar != null) {
            return scalar(path, shape, shape.scalar, use, isNested);
        }
        if (use.isOnlyText()) {
            return ValueType.JSON;
        }
        if (use.isTyped() && use.fields().isEmpty()) {
            retypable.add(use);
        }
        if (retyped.contains(use)) {
            return json("The statement cannot use %s as a nested type".formatted(path));
        }
        if (shape.items != null) {
            return use.isIndexedFromZero()
                    ? json(
                            "The statement uses index 0 of %s, whose list starts at 1"
                                    .formatted(path))
                    : new ListOf(
                            choose(
                                    FieldUse.path(path, FieldUse.ELEMENT),
                                    shape.items,
                                    use.field(FieldUse.ELEMENT),
                                    true));
        }
        if (shape.mapValues != null) {
            return map(path, shape.mapKeys, shape.mapValues, use);
        }
        return object(path, shape, Objects.requireNonNull(shape.fields), use);
    }

    private ValueType json(String reason) {
        warnings.add(reason + ", so it is read as JSON. Cast its values before you compare them.");
        return ValueType.JSON;
    }

    private Scalar scalar(String path, Shape shape, Scalar type, FieldUse use, boolean isNested) {
        Scalar apparent = shape.apparent == null ? type : shape.apparent;
        if (type.kind() == Kind.TEXT && apparent.kind().isTime()) {
            return isNested && !shape.hasSchemaText
                    ? either(path, use, apparent, type)
                    : either(path, use, type, apparent);
        }
        if (type.kind().isTime()) {
            return either(path, use, type, type.perSecond() > 0 ? ValueType.LONG : ValueType.TEXT);
        }
        // JSON Schema does not limit the digits of an integer or a number.
        boolean isWider =
                type.kind() == Kind.LONG
                        ? apparent.kind() == Kind.HUGE
                        : type.equals(Scalar.of(Kind.DOUBLE))
                                && shape.hasLongInteger
                                && apparent.kind().isNumber();
        return isWider ? apparent : type;
    }

    private Scalar either(String path, FieldUse use, Scalar usual, Scalar alternative) {
        if (use.isNamed()) {
            retypable.add(use);
        }
        if (!retyped.contains(use)) {
            return usual;
        }
        warnings.add(
                "%s is read as %s, because the statement cannot use it as %s."
                        .formatted(path, alternative.sql(), usual.sql()));
        return alternative;
    }

    private ValueType map(String path, Scalar keys, Shape values, FieldUse use) {
        String step = "*";
        return new MapOf(keys, choose(FieldUse.path(path, step), values, use.field(step), true));
    }

    private ValueType object(String path, Shape shape, Map<String, Shape> all, FieldUse use) {
        boolean isSparse = shape.fieldValues < FIELD_FREQUENCY_MIN * shape.objects * all.size();
        if (!shape.isDeclared && (all.size() > STRUCT_FIELDS_MAX || isSparse)) {
            Shape values = shape.mergedFields();
            boolean isUniform =
                    !values.hasMixedScalars
                            && Stream.of(values.scalar, values.fields, values.items)
                                            .filter(Objects::nonNull)
                                            .count()
                                    == 1;
            boolean hasDataKeys = all.size() > 1 / FIELD_FREQUENCY_MIN && isUniform;
            if (hasDataKeys || all.size() > STRUCT_FIELDS_MAX) {
                return map(path, ValueType.TEXT, values, use);
            }
        }
        Map<String, Field> fields = new LinkedHashMap<>();
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.forEach((name, field) -> {
            if (!Names.isUsable(name) || field.isRetired && !use.field(name).isNamed()) {
                return;
            }
            String below = FieldUse.path(path, name);
            String taken = spellings.putIfAbsent(name, name);
            if (taken == null) {
                fields.put(name, Field.of(name, choose(below, field, use.field(name), true)));
            } else {
                warnings.add(Warnings.caseConflict(below, FieldUse.path(path, taken)));
            }
        });
        for (FieldUse named : use.fields()) {
            String name = named.name();
            if (Names.isUsable(name)
                    && !name.equals(FieldUse.ELEMENT)
                    && !spellings.containsKey(name)) {
                String reason = "%s is in neither the schema nor the newest records";
                fields.put(name, Field.of(name, json(reason.formatted(FieldUse.path(path, name)))));
            }
        }
        return fields.isEmpty() ? ValueType.JSON : new Struct("", fields);
    }
}
