package io.taffrail.gateway.delivery;

import java.util.Locale;

/** What the result of a request means for its record and its endpoint. */
public enum AttemptOutcome {
    DELIVERED,

    /** Any other status, or an invalid response. */
    FAILED,

    /** 502 to 504, or no response to a request that was sent. */
    OVERLOADED,

    THROTTLED,

    /** The endpoint wants no more requests. */
    GONE,

    /** The record was not sent. */
    UNREACHABLE;

    public static AttemptOutcome ofStatus(int status) {
        return switch (status) {
            case 410 -> GONE;
            case 429 -> THROTTLED;
            case 502, 503, 504 -> OVERLOADED;
            default -> status / 100 == 2 ? DELIVERED : FAILED;
        };
    }

    /** The name in responses and metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
