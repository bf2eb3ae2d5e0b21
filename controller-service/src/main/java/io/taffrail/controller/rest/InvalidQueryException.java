package io.taffrail.controller.rest;

/** An invalid request parameter. The message names the parameter and its valid values. */
final class InvalidQueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidQueryException(String message) {
        super(message);
    }
}
