package io.taffrail.text;

/** A text is missing, unreadable or malformed. The message names its source and the remedy. */
public final class TextException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public TextException(String message) {
        super(message);
    }
}
