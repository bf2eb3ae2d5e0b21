package io.taffrail.gateway.consume;

import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** A rejected request to a pull consumer. It has no stack trace. */
public final class PullRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final transient @Nullable Rejection rejected;

    /** The kind of rejection. Each API maps it to an error code. */
    public enum Reason {
        /** Not possible in the instance's state. */
        STATE,
        /** The request has an invalid value. */
        INVALID,
        /** No such instance on this gateway. */
        UNKNOWN_INSTANCE,
        /** The name is taken. */
        EXISTS,
        /** The instance limit is reached. */
        TOO_MANY,
        /** A memory or wait limit is reached. Retriable. */
        BUSY,
        /** The cluster rejected the request; see {@link #rejected}. */
        CLUSTER
    }

    private PullRejectedException(Reason reason, String message, @Nullable Rejection rejection) {
        super(message, null, false, false);
        this.reason = reason;
        this.rejected = rejection;
    }

    static PullRejectedException of(Reason reason, String message) {
        return new PullRejectedException(reason, message, null);
    }

    static PullRejectedException by(Rejection rejection) {
        return new PullRejectedException(Reason.CLUSTER, rejection.message(), rejection);
    }

    public Reason reason() {
        return reason;
    }

    /** The cluster's rejection; null for the other kinds. */
    public @Nullable Rejection rejected() {
        return rejected;
    }
}
