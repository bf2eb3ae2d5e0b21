package io.taffrail.sql;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * How a statement uses a column or a nested field, and the fields below it. The root stands for the
 * row. Names are matched without their table, so a use applies to each topic of the statement.
 */
final class FieldUse {

    /** The step from a list to its elements. */
    static final String ELEMENT = "[*]";

    /** The functions whose first argument is a JSON document. */
    private static final Pattern JSON_FUNCTION =
            Pattern.compile(
                    "->>?|json|from_json(_strict)?|json_(array_length|contains|each|exists|extract\\w*|keys"
                            + "|merge_patch|pretty|structure|transform(_strict)?|tree|type|valid|value)");

    private static final Set<String> COMPARING =
            Set.of("min", "max", "median", "greatest", "least");

    private static final Set<String> TEXT_TYPES = Set.of("varchar", "text", "string");

    private enum Way {
        /** A result column, which can have any type. */
        SHOWN,
        JSON,
        /** Cast to text, which for an object or array is its JSON. */
        TEXT,
        TYPED,
        /** Typed, and compared or sorted without a cast. */
        COMPARED
    }

    private final String name;
    private final Map<String, FieldUse> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private boolean isNamed;
    private boolean isJson;
    private boolean isText;
    private boolean isTyped;
    private boolean isCompared;
    private boolean isIndexedFromZero;

    private FieldUse(String name) {
        this.name = name;
    }

    static FieldUse of(JsonNode statement) {
        Set<String> tables = new HashSet<>();
        StatementParser.objects(statement)
                .filter(node -> !node.has("class"))
                .forEach(table -> {
                    tables.add(lowerCase(table.path("alias")));
                    tables.add(lowerCase(table.path("table_name")));
                });
        var row = new FieldUse("");
        var walk = new Walk(row, tables);
        statement
                .path("statements")
                .path(0)
                .path("node")
                .forEachEntry((part, node) -> {
                    if (part.equals("select_list")) {
                        node.forEach(each -> walk.visit(each, Way.SHOWN));
                    } else {
                        walk.visit(node, Way.TYPED);
                    }
                });
        return row;
    }

    /** A path as warnings and JSON operators write it. */
    static String path(String parent, String step) {
        return parent.isEmpty() || step.equals(ELEMENT) ? parent + step : parent + "." + step;
    }

    /** As the statement spells it. */
    String name() {
        return name;
    }

    /** One that is not {@link #isNamed} if the statement does not name that field. */
    FieldUse field(String field) {
        FieldUse known = fields.get(field);
        return known == null ? new FieldUse(field) : known;
    }

    Collection<FieldUse> fields() {
        return fields.values();
    }

    boolean isNamed() {
        return isNamed;
    }

    /** Whether only JSON operators and functions compute with it. */
    boolean isOnlyJson() {
        return isJson && !isTyped;
    }

    /** Whether it is cast to text, and nothing else needs its type. */
    boolean isOnlyText() {
        return isText && !isTyped;
    }

    boolean isTyped() {
        return isTyped;
    }

    /** The paths to the fields below that are compared or sorted without a cast. */
    Stream<String> comparedFields(String path) {
        return fields.values().stream()
                .flatMap(field -> {
                    String below = path(path, field.name);
                    return field.isCompared ? Stream.of(below) : field.comparedFields(below);
                });
    }

    /** Index 0 is the first element of a JSON array, and no element of a list. */
    boolean isIndexedFromZero() {
        return isIndexedFromZero;
    }

    private FieldUse add(String field, Way way) {
        FieldUse use = fields.computeIfAbsent(field, FieldUse::new);
        use.isNamed = true;
        isTyped |= way == Way.TEXT;
        use.isTyped |= way == Way.TYPED || way == Way.COMPARED;
        return use;
    }

    private static String lowerCase(JsonNode text) {
        return text.asString("").toLowerCase(Locale.ROOT);
    }

    /**
     * @param tables the names that can qualify a column, in lower case
     */
    private record Walk(FieldUse row, Set<String> tables) {

        void visit(JsonNode node, Way way) {
            FieldUse use = reach(node, way);
            use.isJson |= way == Way.JSON;
            use.isText |= way == Way.TEXT;
            use.isCompared |= way == Way.COMPARED;
        }

        /** The use that an expression is a path to; a detached one if it is not a path. */
        private FieldUse reach(JsonNode node, Way way) {
            return switch (node.path("type").asString("")) {
                case "COLUMN_REF" -> column(node.path("column_names"), way);
                case "STRUCT_EXTRACT", "ARRAY_EXTRACT" -> step(node.path("children"), way);
                default -> {
                    visitParts(node);
                    yield new FieldUse("");
                }
            };
        }

        private FieldUse column(JsonNode names, Way way) {
            boolean isQualified = names.size() > 1 && tables.contains(lowerCase(names.path(0)));
            FieldUse use = row;
            for (int i = isQualified ? 1 : 0; i < names.size(); i++) {
                use = use.add(names.path(i).asString(""), way);
            }
            return use;
        }

        private FieldUse step(JsonNode operands, Way way) {
            visit(operands.path(1), Way.TYPED);
            JsonNode index = operands.path(1).path("value").path("value");
            FieldUse use = reach(operands.path(0), way);
            use.isIndexedFromZero |= index.isIntegralNumber() && index.asLong(-1) == 0;
            return use.add(index.isString() ? index.asString() : ELEMENT, way);
        }

        private void visitParts(JsonNode node) {
            JsonNode document = document(node);
            boolean isTextCast =
                    lowerCase(node.path("cast_type").path("id")).equals("varchar")
                            || TEXT_TYPES.contains(
                                    lowerCase(
                                            node.path("cast_type").path("type_info").path("name")));
            Way way = isTextCast ? Way.TEXT : compares(node) ? Way.COMPARED : Way.TYPED;
            for (JsonNode part : node) {
                for (JsonNode each : part.isArray() ? part : List.of(part)) {
                    @SuppressWarnings("ReferenceEquality") // Another argument may be equal to it.
                    boolean isDocument = each == document;
                    visit(each, isDocument ? Way.JSON : way);
                }
            }
        }

        private static boolean compares(JsonNode node) {
            return node.path("type").asString("").startsWith("COMPARE_")
                    || node.has("null_order")
                    || COMPARING.contains(lowerCase(node.path("function_name")));
        }

        /** The operand that an expression treats as JSON, or a missing node. */
        private static JsonNode document(JsonNode node) {
            if (JSON_FUNCTION.matcher(lowerCase(node.path("function_name"))).matches()) {
                return node.path("children").path(0);
            }
            if (lowerCase(node.path("cast_type").path("type_info").path("name")).equals("json")) {
                return node.path("child");
            }
            // The parser reads the operator -> as a lambda.
            return node.path("lhs");
        }
    }
}
