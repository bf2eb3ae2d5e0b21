package io.taffrail.schema.suggest;

/** No schema can be suggested. The message gives the reason and a remedy. */
public final class NoSuggestion extends Exception {

    private static final long serialVersionUID = 1L;

    public NoSuggestion(String message) {
        super(message, null, false, false);
    }
}
