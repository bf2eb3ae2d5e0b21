package io.taffrail.schema.format;

/** A record does not match its schema. */
public final class SchemaViolation extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isTooLarge;

    /**
     * @param field the path in the record, such as {@code items[2].price}; empty for the whole
     *     record
     * @param expected what the schema expects
     * @param given the actual value
     */
    public SchemaViolation(String field, String expected, String given) {
        this((field.isEmpty() ? "the record" : field) + " is " + given + ": expected " + expected);
    }

    public SchemaViolation(String message) {
        this(message, false);
    }

    private SchemaViolation(String message, boolean isTooLarge) {
        super(message, null, false, false);
        this.isTooLarge = isTooLarge;
    }

    public static SchemaViolation tooLarge(String message) {
        return new SchemaViolation(message, true);
    }

    /** Whether the record may be valid, but exceeds a limit. */
    public boolean isTooLarge() {
        return isTooLarge;
    }
}
