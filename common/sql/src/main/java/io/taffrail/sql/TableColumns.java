package io.taffrail.sql;

import io.taffrail.sql.Column.Place;
import io.taffrail.sql.SqlValueType.Kind;
import io.taffrail.sql.SqlValueType.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The columns of a topic for one statement: what every record has, and the fields of its values.
 *
 * @param retypable see {@link TypeChoice#retypable}
 */
record TableColumns(List<Column> all, List<FieldUse> retypable) {

    /**
     * @param copies see {@link ColumnCopies.Plan}
     * @param retyped see {@link TypeChoice#TypeChoice}
     */
    static TableColumns of(
            TopicSample sample, FieldUse row, Map<String, String> copies, Set<FieldUse> retyped) {
        List<Column> head =
                List.of(
                        own("partition", SqlValueType.LONG, Place.PARTITION),
                        own("offset", SqlValueType.LONG, Place.OFFSET),
                        own("timestamp", Scalar.of(Kind.TIMESTAMP), Place.TIMESTAMP),
                        own("key", SqlValueType.TEXT, Place.KEY));
        List<Column> tail =
                List.of(
                        own("headers", SqlValueType.JSON, Place.HEADERS),
                        own(
                                "value",
                                sample.isJson() ? SqlValueType.JSON : SqlValueType.TEXT,
                                Place.VALUE));
        row.field("value")
                .comparedFields("value")
                .map(TableColumns::comparedAsJson)
                .forEach(tail.getLast().warnings()::add);
        Map<String, Column> taken = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        head.forEach(column -> taken.put(column.name(), column));
        tail.forEach(column -> taken.put(column.name(), column));
        List<Column> all = new ArrayList<>(head);
        List<FieldUse> retypable = new ArrayList<>();
        Map<String, FieldShape> fields =
                FieldShape.withSpellings(
                        sample.fields(),
                        sample.spellings(),
                        name ->
                                row.field(name).isNamed()
                                        || copies.values().stream()
                                                .anyMatch(name::equalsIgnoreCase));
        List<Column> hidden = new ArrayList<>();
        fields.forEach((name, shape) -> {
            List<String> suffixes = new ArrayList<>(List.of(""));
            copies.forEach((suffix, column) -> {
                if (column.equalsIgnoreCase(name)) {
                    suffixes.add(suffix);
                }
            });
            boolean isNamed = row.field(name).isNamed() || suffixes.size() > 1;
            if (!Names.isUsable(name) || shape.isRetired && !isNamed) {
                return;
            }
            Column other = taken.get(name);
            if (other != null) {
                other.warnings().add(hidden(name, other));
                return;
            }
            for (String suffix : suffixes) {
                var choice = new TypeChoice(retyped, !suffix.isEmpty());
                SqlValueType type = choice.column(name, shape, row.field(name + suffix));
                var column = new Column(name, suffix, type, Place.FIELD, choice.warnings());
                taken.putIfAbsent(name, column);
                (suffix.isEmpty() ? all : hidden).add(column);
                retypable.addAll(choice.retypable());
            }
        });
        all.addAll(tail);
        all.addAll(hidden);
        return new TableColumns(List.copyOf(all), List.copyOf(retypable));
    }

    private static Column own(String name, SqlValueType type, Place place) {
        return new Column(name, "", type, place, new ArrayList<>());
    }

    private static String comparedAsJson(String path) {
        return path
                + " is JSON, so numbers in it may not be compared by value. Cast it, or use the field's own column.";
    }

    private static String hidden(String field, Column column) {
        return column.place() == Place.FIELD
                ? Warnings.caseConflict(field, column.name())
                : ("The column %s is part of every record and hides the value's field %s."
                                + " Read the field with value->>'$.%2$s'.")
                        .formatted(column.name(), field);
    }

    /** The select list of the topic's view. */
    String expressions() {
        return all.stream().map(Column::expression).collect(Collectors.joining(", "));
    }
}
