package io.taffrail.gateway.consume;

import io.taffrail.kernel.fault.Rejected;
import org.jspecify.annotations.Nullable;

/** A rejected request to a pull consumer. It has no stack trace. */
public final class PullRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final transient @Nullable Rejected rejected;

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

    private PullRefused(Reason reason, String message, @Nullable Rejected rejected) {
        super(message, null, false, false);
        this.reason = reason;
        this.rejected = rejected;
    }

    static PullRefused of(Reason reason, String message) {
        return new PullRefused(reason, message, null);
    }

    static PullRefused by(Rejected rejected) {
        return new PullRefused(Reason.CLUSTER, rejected.message(), rejected);
    }

    public Reason reason() {
        return reason;
    }

    /** The cluster's rejection; null for the other kinds. */
    public @Nullable Rejected rejected() {
        return rejected;
    }
}
