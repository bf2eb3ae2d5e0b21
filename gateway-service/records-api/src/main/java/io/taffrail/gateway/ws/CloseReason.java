package io.taffrail.gateway.ws;

/** Why the gateway closed a socket. Used as a metric label. */
public enum CloseReason {
    SHUTDOWN,
    PROTOCOL,
    SILENT,
    SLOW,
    OVERFLOW,
    DENIED,
    SUBSCRIPTION,
    INTERNAL;

    static CloseReason of(int closeCode) {
        return switch (closeCode) {
            case CloseCode.GOING_AWAY -> SHUTDOWN;
            case CloseCode.PROTOCOL_ERROR,
                    CloseCode.UNSUPPORTED_DATA,
                    CloseCode.INVALID_UTF8,
                    CloseCode.TOO_BIG,
                    CloseCode.MALFORMED,
                    CloseCode.DUPLICATE_ID ->
                    PROTOCOL;
            case CloseCode.SILENT -> SILENT;
            case CloseCode.SLOW_CONSUMER, CloseCode.TRY_AGAIN_LATER -> SLOW;
            case CloseCode.UNAUTHENTICATED, CloseCode.FORBIDDEN -> DENIED;
            case CloseCode.INTERNAL_ERROR -> INTERNAL;
            default -> SUBSCRIPTION;
        };
    }
}
