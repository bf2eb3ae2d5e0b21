package io.taffrail.backup.run;

/** A backup, restore or mirror has failed. The message is for the user, and has no credentials. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BackupException(String format, Object... values) {
        super(format.formatted(values));
    }
}
