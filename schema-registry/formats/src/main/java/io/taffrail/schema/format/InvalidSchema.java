package io.taffrail.schema.format;

/** The text is not a valid schema of its type. The message describes the error and its location. */
public final class InvalidSchema extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidSchema(String message) {
        super(message, null, false, false);
    }
}
