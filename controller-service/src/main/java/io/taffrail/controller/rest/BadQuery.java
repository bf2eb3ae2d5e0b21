package io.taffrail.controller.rest;

/** An invalid request parameter. The message names the parameter and its valid values. */
final class BadQuery extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BadQuery(String message) {
        super(message);
    }
}
