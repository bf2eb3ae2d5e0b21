package io.taffrail.protocol.wire;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One record's progress in a queue. The leader knows nothing more about a finished one.
 *
 * @param deliveries the attempts that it has spent, including one in flight
 * @param waitMs until its lock or its delay ends
 * @param reason that of its last release or its rejection
 */
public record QueuedRecord(State state, int deliveries, long waitMs, @Nullable String reason) {

    /** The position of a constant is its code on the wire. */
    public enum State {
        READY,
        IN_FLIGHT,
        DELAYED,
        /** It waits for an earlier record of its key. */
        BLOCKED,
        DEAD_LETTERING,
        FINISHED;

        /** The name in responses. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static QueuedRecord of(State state) {
        return new QueuedRecord(state, 0, 0, null);
    }
}
