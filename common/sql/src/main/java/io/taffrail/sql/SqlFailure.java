package io.taffrail.sql;

/** A statement failed. The message is for the user who wrote it. */
public final class SqlFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The start of the message when a statement exceeds its memory limit. */
    public static final String OUT_OF_MEMORY = "Out of Memory Error";

    public SqlFailure(String message) {
        super(message);
    }

    public SqlFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
