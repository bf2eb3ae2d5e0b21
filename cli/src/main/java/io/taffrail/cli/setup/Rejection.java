package io.taffrail.cli.setup;

/** A part of the set-up is invalid, or the cluster has rejected it. Other parts can be valid. */
final class Rejection extends RuntimeException {
    private static final long serialVersionUID = 1L;

    static final int INVALID = 400;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;

    private final int status;
    private final int errorCode;

    Rejection(String reason) {
        this(INVALID, INVALID, reason);
    }

    Rejection(int status, int errorCode, String reason) {
        super(reason);
        this.status = status;
        this.errorCode = errorCode;
    }

    int status() {
        return status;
    }

    int errorCode() {
        return errorCode;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
