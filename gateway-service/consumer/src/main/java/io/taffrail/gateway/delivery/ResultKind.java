package io.taffrail.gateway.delivery;

/** The rows of the delivery policy. A result's row never depends on other results. */
enum ResultKind {
    DELIVERED,

    /** The endpoint takes no records now. */
    UNAVAILABLE,

    /**
     * A 5xx status, or a broken or invalid response, which a deployment of the receiver may fix.
     */
    SERVER_ERROR,

    TIMEOUT,

    /** Any other status. */
    REJECTED;

    static ResultKind of(Attempt attempt, long timeoutMs) {
        Integer status = attempt.status();
        if (attempt.outcome() == AttemptOutcome.DELIVERED) {
            return DELIVERED;
        }
        if (isUnavailable(attempt)) {
            return UNAVAILABLE;
        }
        if (status == null) {
            return attempt.durationNs() < timeoutMs * 1_000_000 ? SERVER_ERROR : TIMEOUT;
        }
        return status / 100 == 5 ? SERVER_ERROR : REJECTED;
    }

    private static boolean isUnavailable(Attempt attempt) {
        return switch (attempt.outcome()) {
            case THROTTLED, GONE, UNREACHABLE -> true;
            // Without a status, the record itself may have crashed its handler.
            case OVERLOADED -> attempt.status() != null;
            case DELIVERED, FAILED -> false;
        };
    }
}
