package io.taffrail.schema.format;

/** A record that does not fit its schema. */
public final class Misfit extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * @param field where in the record, such as {@code items[2].price}; empty for the whole
     * @param expected what the schema wants there
     * @param given what is there
     */
    public Misfit(String field, String expected, String given) {
        this((field.isEmpty() ? "the record" : field) + " is " + given + ": expected " + expected);
    }

    public Misfit(String message) {
        super(message, null, false, false);
    }
}
