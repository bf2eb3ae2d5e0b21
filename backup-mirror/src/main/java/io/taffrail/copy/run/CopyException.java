package io.taffrail.copy.run;

/** A backup, restore or mirror has failed. The message is for the user, and has no credentials. */
public final class CopyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CopyException(String format, Object... values) {
        super(format.formatted(values));
    }
}
