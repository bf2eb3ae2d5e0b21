package io.taffrail.gateway.consume;

import io.taffrail.kernel.fault.Rejected;
import org.jspecify.annotations.Nullable;

/** Why a pull consumer cannot do what it is asked for. It has no stack trace. */
public final class PullRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final transient @Nullable Rejected rejected;

    /** The kind of refusal; each API has an error code for it. */
    public enum Reason {
        /** Not possible in the instance's state. */
        STATE,
        /** A value in the request cannot be used. */
        INVALID,
        /** No such instance on this gateway. */
        UNKNOWN_INSTANCE,
        /** The name is taken. */
        EXISTS,
        /** A bound on instances is reached. */
        TOO_MANY,
        /** A bound on memory or on waiting is reached; it passes. */
        BUSY,
        /** The cluster refused; see {@link #rejected}. */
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

    /** The cluster's own refusal; null for the other kinds. */
    public @Nullable Rejected rejected() {
        return rejected;
    }
}
