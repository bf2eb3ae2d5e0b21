package io.taffrail.broker.tier;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** The object store failed, or an object is missing or corrupt. The local log is not affected. */
public final class RemoteStorageException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isPermanent;

    RemoteStorageException(String message, boolean isPermanent) {
        super(message);
        this.isPermanent = isPermanent;
    }

    /** Unwraps the failure of a future. */
    public static RemoteStorageException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return cause instanceof RemoteStorageException known
                ? known
                : new RemoteStorageException(
                        Objects.requireNonNullElse(cause.getMessage(), cause.toString()), false);
    }

    /** Whether data is missing or corrupt, so that a retry does not help. */
    public boolean isPermanent() {
        return isPermanent;
    }
}
