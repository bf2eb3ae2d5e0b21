package io.taffrail.kernel.fault;

/**
 * The rejection of a request, with a message for the user.
 *
 * @param reason the error, as the Kafka protocol names it
 * @param message names the subject, the value, the limit and the remedy
 * @param waitMs the delay after which a retry may succeed, if known; otherwise 0
 */
public record Rejection(ErrorCode reason, String message, long waitMs) {

    public Rejection(ErrorCode reason, String message) {
        this(reason, message, 0);
    }
}
