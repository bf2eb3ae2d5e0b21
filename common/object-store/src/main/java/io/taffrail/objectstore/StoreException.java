package io.taffrail.objectstore;

/** A failure that an operator must correct. The message is for the user, and has no credentials. */
public final class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    StoreException(String format, Object... values) {
        super(format.formatted(values));
    }
}
