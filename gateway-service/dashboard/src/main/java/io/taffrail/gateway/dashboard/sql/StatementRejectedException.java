package io.taffrail.gateway.dashboard.sql;

import io.taffrail.kernel.fault.Rejection;

/** Aborts a statement with a rejection. It has no stack trace. */
final class StatementRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Rejection why;

    StatementRejectedException(Rejection why) {
        super(why.message(), null, false, false);
        this.why = why;
    }

    Rejection why() {
        return why;
    }
}
