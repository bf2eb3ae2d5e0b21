package io.taffrail.broker.queue.state;

import org.jspecify.annotations.Nullable;

/**
 * A member's acknowledgement of a range of records that it holds.
 *
 * @param millis the delay of a release or the duration of a renewal; negative for the group's
 *     setting
 */
public record Acknowledgement(
        long first, long last, Type type, long millis, @Nullable String reason) {

    /** The first five are in the order of Kafka's codes. RETURN does not count the delivery. */
    public enum Type {
        GAP,
        ACCEPT,
        RELEASE,
        REJECT,
        RENEW,
        RETURN
    }

    public Acknowledgement(long first, long last, Type type) {
        this(first, last, type, -1, null);
    }
}
