package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;

/**
 * A group's rebalances in the last 20 minutes, as seen by its coordinator.
 *
 * @param timeouts how many of them were caused by a member's timeout
 * @param sinceMs when the first began, in epoch milliseconds
 * @param lastMs when the last began
 * @param cause the cause of the last timeout, or of the last rebalance if there was no timeout
 * @param client the client id of the member that caused it; empty if there is none
 * @param timeoutMs the timeout that the member exceeded; 0 if there was no timeout
 */
public record GroupRebalances(
        String group,
        int count,
        int timeouts,
        long sinceMs,
        long lastMs,
        Cause cause,
        String client,
        long timeoutMs) {

    /**
     * Why a rebalance began. The ordinal is the code on the wire, so add new constants at the end.
     */
    public enum Cause {
        /** Anything else, such as new partitions. */
        OTHER,
        /** A member joined, or joined again with another subscription. */
        JOINED,
        /** A member left. */
        LEFT,
        /** A member sent no heartbeat within its session timeout. */
        SESSION_TIMEOUT,
        /** A member did not poll within {@code max.poll.interval.ms}, and left. */
        POLL_TIMEOUT,
        /** A member did not rejoin, or revoke partitions, within its rebalance timeout. */
        REBALANCE_TIMEOUT;

        public boolean isTimeout() {
            return this == SESSION_TIMEOUT || this == POLL_TIMEOUT || this == REBALANCE_TIMEOUT;
        }

        /** An unknown code maps to OTHER. */
        static Cause read(FieldReader in) {
            int number = in.integer();
            Cause[] all = values();
            return number >= 0 && number < all.length ? all[number] : OTHER;
        }

        @SuppressWarnings("EnumOrdinal")
        void write(FieldWriter out) {
            out.number(ordinal());
        }
    }
}
