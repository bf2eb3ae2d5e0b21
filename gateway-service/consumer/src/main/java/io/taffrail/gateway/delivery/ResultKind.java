package io.taffrail.gateway.delivery;

/** The rows of the delivery policy. A result's row never depends on other results. */
enum ResultKind {
    DELIVERED,

    /** The endpoint takes no records now. */
    UNAVAILABLE,

    /** A 5xx status or an invalid response, which the receiver's next deployment may fix. */
    SERVER_ERROR,

    TIMEOUT,

    /** Any other status. */
    REJECTED;

    static ResultKind of(Attempt attempt, long timeoutMs) {
        Integer status = attempt.status();
        if (attempt.outcome() == AttemptOutcome.DELIVERED) {
            return DELIVERED;
        }
        if (isUnavailable(attempt, timeoutMs)) {
            return UNAVAILABLE;
        }
        if (status == null) {
            return attempt.outcome() == AttemptOutcome.FAILED ? SERVER_ERROR : TIMEOUT;
        }
        return status / 100 == 5 ? SERVER_ERROR : REJECTED;
    }

    private static boolean isUnavailable(Attempt attempt, long timeoutMs) {
        return switch (attempt.outcome()) {
            case THROTTLED, GONE, UNREACHABLE -> true;
            // Without a status, only a broken connection ends a request before its timeout.
            case OVERLOADED ->
                    attempt.status() != null || attempt.durationNs() < timeoutMs * 1_000_000;
            case DELIVERED, FAILED -> false;
        };
    }
}
