package io.taffrail.sql;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The type of a result column. The engine casts every scalar in a cell to text and a nested cell to
 * JSON; this restores the values that {@link ResultSink} takes.
 *
 * @param name {@code STRUCT}, {@code UNION}, {@code MAP}, {@code LIST} or the name of a scalar type
 * @param declaration the whole type, such as {@code DECIMAL(9,2)}
 * @param labels the field names of a struct or union; none if the struct is unnamed
 * @param parts the types of its fields, of its key and value, or of its elements
 */
record CellType(String name, String declaration, List<String> labels, List<CellType> parts) {

    /** Parses a type as the engine prints it. */
    static CellType parse(String type) {
        if (type.endsWith("]")) {
            CellType items = parse(type.substring(0, type.lastIndexOf('[')));
            return new CellType("LIST", type, List.of(), List.of(items));
        }
        int open = type.indexOf('(');
        String name = open < 0 ? type : type.substring(0, open);
        List<String> labels = new ArrayList<>();
        List<CellType> parts = new ArrayList<>();
        if (open > 0 && List.of("STRUCT", "UNION", "MAP").contains(name)) {
            for (String part : split(type.substring(open + 1, type.length() - 1), ',')) {
                List<String> words = split(part, ' ');
                String first = words.getFirst();
                // An unnamed struct has only types, some of which have several words.
                boolean isLabel =
                        words.size() > 1 && !List.of("WITH", "COLLATE").contains(words.get(1));
                if (isLabel) {
                    labels.add(unquoted(first));
                }
                parts.add(parse(isLabel ? part.substring(first.length() + 1) : part));
            }
        }
        return new CellType(name, type, labels, parts);
    }

    /** Splits at the separators that are outside parentheses and quotes. */
    private static List<String> split(String text, char separator) {
        List<String> pieces = new ArrayList<>();
        int start = 0;
        int depth = 0;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (quote != 0) {
                quote = each == quote ? 0 : quote;
            } else if (each == '"' || each == '\'') {
                quote = each;
            } else if (each == '(' || each == ')') {
                depth += each == '(' ? 1 : -1;
            } else if (each == separator && depth == 0) {
                pieces.add(text.substring(start, i).strip());
                start = i + 1;
            }
        }
        pieces.add(text.substring(start).strip());
        return pieces;
    }

    private static String unquoted(String label) {
        return label.startsWith("\"")
                ? label.substring(1, label.length() - 1).replace("\"\"", "\"")
                : label;
    }

    /** The expression that returns a column of this type as text. */
    String expression(String column) {
        String cast = "CAST(" + column + " AS " + textType() + ")";
        return parts.isEmpty() ? cast : "to_json(" + cast + ")";
    }

    private String textType() {
        return switch (parts.isEmpty() ? "" : name) {
            case "LIST" -> parts.getFirst().textType() + "[]";
            case "MAP" -> "MAP(VARCHAR, " + parts.getLast().textType() + ")";
            case "STRUCT", "UNION" ->
                    IntStream.range(0, parts.size())
                            .mapToObj(i -> Names.quoted(label(i)) + " " + parts.get(i).textType())
                            .collect(Collectors.joining(", ", name + "(", ")"));
            default -> name.equals("VARIANT") ? "JSON" : "VARCHAR";
        };
    }

    String label(int part) {
        return labels.isEmpty() ? Integer.toString(part) : labels.get(part);
    }

    /** The value of the text that {@link #expression} returned. */
    @Nullable Object cell(String text) {
        return parts.isEmpty()
                ? Cells.of(name, text)
                : value(JsonTree.parse(text.getBytes(StandardCharsets.UTF_8)));
    }

    private @Nullable Object value(@Nullable Object json) {
        if (json == null || name.equals("VARIANT")) {
            return json;
        }
        return switch (json) {
            case List<?> items -> items.stream().map(parts.getFirst()::value).toList();
            case Map<?, ?> object -> name.equals("MAP") ? entries(object) : fields(object);
            default -> Cells.of(name, json.toString());
        };
    }

    private Object entries(Map<?, ?> object) {
        CellType keys = parts.getFirst();
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        object.forEach((key, value) ->
                entries.put(
                        Cells.of(keys.name(), key.toString()).toString(),
                        parts.getLast().value(value)));
        return entries;
    }

    private @Nullable Object fields(Map<?, ?> object) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            if (object.containsKey(label(i))) {
                fields.put(label(i), parts.get(i).value(object.get(label(i))));
            }
        }
        List<@Nullable Object> values = new ArrayList<>(fields.values());
        if (name.equals("UNION")) {
            return values.isEmpty() ? null : values.getFirst();
        }
        return labels.isEmpty() ? values : fields;
    }
}
