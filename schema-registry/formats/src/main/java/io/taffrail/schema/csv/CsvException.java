package io.taffrail.schema.csv;

/**
 * The CSV input or an option is invalid or ambiguous. The message names the line and the remedy.
 */
public final class CsvException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int SHOWN_CHARS_MAX = 60;

    private final boolean isSchemaViolation;

    CsvException(String message) {
        this(message, false);
    }

    CsvException(String message, boolean isSchemaViolation) {
        super(message);
        this.isSchemaViolation = isSchemaViolation;
    }

    /** Whether the CSV is well formed, but does not match the schema. */
    public boolean isSchemaViolation() {
        return isSchemaViolation;
    }

    /** Formats a cell for a message: quoted, shortened and on one line. */
    static String show(String cell) {
        String start =
                cell.length() > SHOWN_CHARS_MAX ? cell.substring(0, SHOWN_CHARS_MAX) + "…" : cell;
        return "'" + start.replaceAll("\\p{Cntrl}", " ") + "'";
    }
}
