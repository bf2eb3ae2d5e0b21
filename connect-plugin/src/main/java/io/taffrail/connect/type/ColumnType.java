package io.taffrail.connect.type;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The type of a column or a nested field. Every value may be null. */
public sealed interface ColumnType
        permits Scalar, ColumnType.Items, ColumnType.Entries, ColumnType.Fields {

    /** A list. */
    record Items(ColumnType item) implements ColumnType {}

    /** A map with string keys. */
    record Entries(ColumnType value) implements ColumnType {}

    /** A row or a nested object, with its fields in order. */
    record Fields(Map<String, ColumnType> byName) implements ColumnType {

        public static final Fields NONE = new Fields(Map.of());

        /** Adds the fields that this type lacks, at any depth. Known fields keep their types. */
        public Fields plus(Fields other) {
            var all = new LinkedHashMap<>(byName);
            other.byName.forEach((name, type) -> all.merge(name, type, ColumnType::with));
            return new Fields(all);
        }

        public Fields only(Predicate<String> isKept) {
            var kept = new LinkedHashMap<>(byName);
            kept.keySet().removeIf(isKept.negate());
            return new Fields(kept);
        }

        public Fields map(UnaryOperator<ColumnType> change) {
            var changed = new LinkedHashMap<>(byName);
            changed.replaceAll((_, type) -> change.apply(type));
            return new Fields(changed);
        }
    }

    /** Like {@link Fields#plus}, for any type. */
    default ColumnType with(ColumnType other) {
        return switch (this) {
            case Fields fields -> other instanceof Fields more ? fields.plus(more) : this;
            case Items(var item) ->
                    other instanceof Items(var more) ? new Items(item.with(more)) : this;
            case Entries(var value) ->
                    other instanceof Entries(var more) ? new Entries(value.with(more)) : this;
            case Scalar _ -> this;
        };
    }

    default ColumnType mapScalars(UnaryOperator<Scalar> change) {
        return switch (this) {
            case Fields fields -> fields.map(each -> each.mapScalars(change));
            case Items(var item) -> new Items(item.mapScalars(change));
            case Entries(var value) -> new Entries(value.mapScalars(change));
            case Scalar scalar -> change.apply(scalar);
        };
    }
}
