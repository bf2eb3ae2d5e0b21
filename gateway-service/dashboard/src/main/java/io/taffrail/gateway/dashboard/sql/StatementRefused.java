package io.taffrail.gateway.dashboard.sql;

import io.taffrail.kernel.fault.Rejected;

/** Aborts a statement with a rejection. It has no stack trace. */
final class StatementRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Rejected why;

    StatementRefused(Rejected why) {
        super(why.message(), null, false, false);
        this.why = why;
    }

    Rejected why() {
        return why;
    }
}
