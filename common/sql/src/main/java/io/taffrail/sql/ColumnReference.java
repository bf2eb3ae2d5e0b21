package io.taffrail.sql;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One place where a statement names a column or a nested field.
 *
 * @param table the qualifier in lower case, or the empty string
 * @param path the column, then field names and {@link FieldUse#ELEMENT}
 * @param indexes the expression for each step of the path; a missing node for a name
 * @param select the innermost query around it
 * @param location its offset in the statement's UTF-8, or -1 if it cannot be renamed
 */
record ColumnReference(
        String table,
        List<String> path,
        List<JsonNode> indexes,
        Usage way,
        JsonNode select,
        int location) {

    enum Usage {
        /** A column of the result, or tested for null. Any type will do. */
        SHOWN,
        /** A result column of a subquery, under its own name. */
        PASSED,
        TYPED,
        /** Typed, and compared or sorted without a cast. */
        COMPARED,
        /** Added to a typed use whose result depends on the order of the values. */
        ORDERED,
        /** The document of a JSON operator or function. */
        JSON,
        /** Part of an expression or subquery whose result is such a document. */
        BECOMES_JSON,
        /** Cast to text or matched with a pattern. */
        TEXT,
        /** Cast to a number. */
        NUMBER,
        /** Cast to any other type. */
        CAST,
        /** The argument of {@code epoch_ms}, which converts in both directions. */
        MILLIS;

        /** Whether it reads the stored value instead of the typed one. */
        boolean readsStored() {
            return compareTo(JSON) >= 0;
        }
    }

    String column() {
        return path.getFirst();
    }

    boolean needsType() {
        return way == Usage.TYPED || way == Usage.COMPARED || path.size() > 1 && !way.readsStored();
    }

    boolean hasIndexZero() {
        return indexes.stream()
                .map(index -> index.path("value").path("value"))
                .anyMatch(index -> index.isNumber() && index.asLong(1) == 0);
    }

    ColumnReference with(String column, Usage other) {
        var renamed = new ArrayList<>(path);
        renamed.set(0, column);
        return new ColumnReference(table, renamed, indexes, other, select, location);
    }
}
