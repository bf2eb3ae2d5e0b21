package io.taffrail.sql;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import org.duckdb.DuckDBColumnType;
import tools.jackson.databind.JsonNode;

/** What the values of a column are, from the special to the general. */
enum ColumnType {
    /** Only nulls were seen. */
    UNKNOWN(DuckDBColumnType.VARCHAR, "text"),
    BOOLEAN(DuckDBColumnType.BOOLEAN, "booleans"),
    WHOLE(DuckDBColumnType.BIGINT, "integers"),
    FRACTION(DuckDBColumnType.DOUBLE, "numbers"),
    TIME(DuckDBColumnType.TIMESTAMP_WITH_TIME_ZONE, "times"),
    DATE(DuckDBColumnType.DATE, "dates"),
    TEXT(DuckDBColumnType.VARCHAR, "text"),
    /** The engine takes JSON as text, and the view says what it is. */
    JSON(DuckDBColumnType.VARCHAR, "JSON");

    final DuckDBColumnType stored;

    /** For messages. */
    final String plural;

    ColumnType(DuckDBColumnType stored, String plural) {
        this.stored = stored;
        this.plural = plural;
    }

    /**
     * @param hasSchema whether text that looks like a time is one: in plain JSON it may be anything
     */
    static ColumnType of(JsonNode value, boolean hasSchema) {
        return switch (value.getNodeType()) {
            case BOOLEAN -> BOOLEAN;
            case NUMBER -> number(value);
            case STRING -> hasSchema ? time(value.stringValue()) : TEXT;
            case ARRAY, OBJECT -> JSON;
            default -> UNKNOWN;
        };
    }

    /** As text, a number beyond 64 bits keeps its digits. */
    private static ColumnType number(JsonNode value) {
        if (!value.isIntegralNumber()) {
            return FRACTION;
        }
        return value.isBigInteger() ? TEXT : WHOLE;
    }

    private static ColumnType time(String text) {
        try {
            if (text.length() == "2026-01-31".length()) {
                LocalDate.parse(text);
                return DATE;
            }
            Instant.parse(text);
            return TIME;
        } catch (DateTimeException e) {
            return TEXT;
        }
    }

    /** The type that has the values of both. */
    ColumnType with(ColumnType other) {
        if (this == other || other == UNKNOWN) {
            return this;
        }
        if (this == UNKNOWN) {
            return other;
        }
        if (this == JSON || other == JSON) {
            return JSON;
        }
        return isNumber() && other.isNumber() ? FRACTION : TEXT;
    }

    private boolean isNumber() {
        return this == WHOLE || this == FRACTION;
    }
}
