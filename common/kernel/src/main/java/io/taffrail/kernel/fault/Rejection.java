package io.taffrail.kernel.fault;

/**
 * The rejection of a request, with a message for the user.
 *
 * @param reason the error, as the Kafka protocol names it
 * @param message names the subject, the value, the limit and the remedy
 * @param waitMs the delay after which a retry may succeed, if known; otherwise 0
 */
public record Rejection(ErrorCode reason, String message, long waitMs) {

    /** A string of the Kafka protocol has at most 32,767 bytes, and messages quote client input. */
    private static final int MESSAGE_CHARS_MAX = 10_000;

    public Rejection {
        if (message.length() > MESSAGE_CHARS_MAX) {
            int kept = MESSAGE_CHARS_MAX / 2 - 1;
            message = message.substring(0, kept) + "…" + message.substring(message.length() - kept);
        }
    }

    public Rejection(ErrorCode reason, String message) {
        this(reason, message, 0);
    }
}
