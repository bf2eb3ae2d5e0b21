package io.taffrail.schema.csv;

import static io.taffrail.schema.csv.CsvException.show;

import io.taffrail.schema.format.FieldType;
import io.taffrail.schema.format.FieldType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps the columns of a header to the key and to the fields of the value, and converts rows. */
final class Columns {
    private final CsvOptions options;
    private final Row header;
    private final char separator;
    private final List<String> names;
    private final List<Integer> numeric = new ArrayList<>();
    private final Field value;
    private final int keyColumn;
    private final @Nullable Field key;
    private final CellValues values;

    /** Whether a space follows each separator, and is therefore not part of the cells. */
    private final boolean isSpaced;

    /**
     * @param keyType null if keys have no schema
     */
    Columns(
            Row header,
            CsvLayout layout,
            CsvOptions options,
            @Nullable FieldType keyType,
            FieldType valueType) {
        this.options = options;
        this.header = header;
        this.separator = layout.separator();
        this.names = header.cells().stream().map(CellValues::trim).toList();
        this.isSpaced =
                header.width() > 1
                        && header.cells().stream().skip(1).allMatch(name -> name.startsWith(" "));
        this.keyColumn = findKey();
        this.key = keyType == null || keyColumn == Field.NO_COLUMN ? null : keyField(keyType);
        this.value = new Field(valueType);
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).isEmpty()) {
                addColumn(i);
            }
        }
        if (value.hasOverlap()) {
            throw invalidHeader(
                    "has columns both for an object and for its fields. Remove one of them.");
        }
        Stream<String> numbers =
                layout.rows().stream().flatMap(row -> numeric.stream().map(row::cell));
        this.values =
                new CellValues(
                        new Numbers(options, separator, numbers.map(CellValues::trim)),
                        new Dates(options));
    }

    /** A column without a name has the empty string. */
    List<String> names() {
        return names;
    }

    char separator() {
        return separator;
    }

    private int findKey() {
        String wanted = options.keyColumn();
        if (wanted == null) {
            return Field.NO_COLUMN;
        }
        if (names.contains(wanted)) {
            return names.indexOf(wanted);
        }
        int[] similar =
                IntStream.range(0, names.size())
                        .filter(i -> Field.normalize(names.get(i)).equals(Field.normalize(wanted)))
                        .toArray();
        if (similar.length != 1) {
            throw invalidHeader(
                    "has no column %s. Set %s to one of %s."
                            .formatted(
                                    show(wanted),
                                    options.name("key_column"),
                                    list(names.stream())));
        }
        return similar[0];
    }

    /** The column is the whole key, or the only field that a key record requires. */
    private Field keyField(FieldType type) {
        var whole = new Field(type);
        List<String> candidates =
                whole.declared().entrySet().stream()
                        .filter(each ->
                                whole.declared().size() == 1
                                        || (each.getValue().isRequired()
                                                && !each.getValue().isNullable()))
                        .map(Map.Entry::getKey)
                        .toList();
        Field inside = candidates.size() == 1 ? whole.add(candidates.getFirst()) : null;
        (inside == null ? whole : inside).readFrom(keyColumn);
        return whole;
    }

    private void addColumn(int index) {
        String name = names.get(index);
        Field field = value.add(name);
        if (field == null && index == keyColumn) {
            return;
        }
        if (field == null) {
            throw new CsvException(
                    "The schema has no field for the column %s on line %d. Remove the column, or rename it to one of %s."
                            .formatted(
                                    show(name),
                                    header.line(),
                                    list(value.declared().keySet().stream())),
                    true);
        }
        if (field.column != Field.NO_COLUMN) {
            throw invalidHeader(
                    "has a duplicate name %s in columns %d and %d. Rename or remove one of them."
                            .formatted(show(name), field.column + 1, index + 1));
        }
        field.readFrom(index);
        // A cell that may be text is no evidence of the decimal mark.
        Set<Kind> kinds = field.type.kinds();
        if (!kinds.contains(Kind.TEXT)
                && (kinds.contains(Kind.NUMBER) || kinds.contains(Kind.INTEGER))) {
            numeric.add(index);
        }
    }

    private static String list(Stream<String> names) {
        return String.join(", ", names.limit(30).map(CsvException::show).toList());
    }

    private CsvException invalidHeader(String problem) {
        return new CsvException("The header on line %d %s".formatted(header.line(), problem));
    }

    /** Whether the row repeats the header, as in concatenated files. */
    boolean isHeader(Row row) {
        return row.width() > 1 && row.cells().equals(header.cells());
    }

    /** Rejects a row whose cells may have shifted, or that may be a footer or truncated. */
    void requireShape(Row row) {
        for (int i = 0; i < row.width(); i++) {
            if ((i >= names.size() || names.get(i).isEmpty()) && !row.cell(i).isBlank()) {
                throw new CsvException(
                        ("Line %d has %s in column %d, which the header on line %d does not name. Name the"
                                        + " column, quote cells that contain %s, or set %s or %s.")
                                .formatted(
                                        row.line(),
                                        show(row.cell(i)),
                                        i + 1,
                                        header.line(),
                                        separator == '\t' ? "a tab" : "'" + separator + "'",
                                        options.name("header_line"),
                                        options.name("separator")));
            }
        }
        boolean isShort =
                IntStream.range(row.width(), names.size()).anyMatch(i -> !names.get(i).isEmpty());
        if (isShort && !options.padsRows()) {
            throw new CsvException(
                    ("Line %d has only %d of the %d columns of the header on line %d. Complete or remove"
                                    + " the row, or set %s to treat the missing cells as empty.")
                            .formatted(
                                    row.line(),
                                    row.width(),
                                    names.size(),
                                    header.line(),
                                    options.name("pad_rows")));
        }
    }

    /** The key as JSON if it has a schema, otherwise as text. Null without a key column. */
    @Nullable String key(Row row) {
        if (keyColumn == Field.NO_COLUMN) {
            return null;
        }
        if (row.cell(keyColumn).isBlank()) {
            throw new CsvException(
                    "Line %d has no key in the column %s. Fill in the cell."
                            .formatted(row.line(), show(names.get(keyColumn))));
        }
        return key == null ? cell(row, keyColumn) : json(key, row);
    }

    String value(Row row) {
        return object(value, row);
    }

    private @Nullable String json(Field field, Row row) {
        if (field.column == Field.NO_COLUMN) {
            boolean isAbsent =
                    isEmpty(field, row) && (field.type.isNullable() || !field.type.isRequired());
            return !isAbsent ? object(field, row) : field.type.isNullable() ? "null" : null;
        }
        String cell = cell(row, field.column);
        try {
            return values.json(field.type, cell, row.quoted().get(field.column));
        } catch (InvalidCell e) {
            throw new CsvException(
                    "On line %d, the value %s in the column %s %s"
                            .formatted(
                                    row.line(),
                                    show(cell),
                                    show(names.get(field.column)),
                                    e.getMessage()),
                    true);
        }
    }

    private String object(Field object, Row row) {
        var json = new StringJoiner(",", "{", "}");
        for (Map.Entry<String, Field> field : object.children.entrySet()) {
            String text = json(field.getValue(), row);
            if (text != null) {
                json.add(CellValues.quote(field.getKey()) + ":" + text);
            }
        }
        return json.toString();
    }

    private static boolean isEmpty(Field field, Row row) {
        return field.column == Field.NO_COLUMN
                ? field.children.values().stream().allMatch(child -> isEmpty(child, row))
                : row.cell(field.column).isBlank();
    }

    String cell(Row row, int column) {
        String cell = row.cell(column);
        if (!isSpaced || row.quoted().get(column)) {
            return cell;
        }
        if (cell.stripLeading().startsWith("\"")) {
            throw new CsvException(
                    "Line %d has a space before the opening quote in column %d. Remove the spaces after the separators."
                            .formatted(row.line(), column + 1));
        }
        return cell.strip();
    }
}
