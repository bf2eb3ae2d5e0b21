package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The cause of a rebalance.
 *
 * @param client the client id of the member that caused it; empty if none did
 * @param timeoutMs the timeout that expired; 0 if the cause is not a timeout
 * @param description the description for the log
 */
record Trigger(Cause cause, String client, long timeoutMs, String description) {

    static Trigger other(String description) {
        return new Trigger(Cause.OTHER, "", 0, description);
    }

    static Trigger joined(ClassicMember member, String description) {
        return new Trigger(Cause.JOINED, member.clientId(), 0, description);
    }

    static Trigger sessionTimeout(ClassicMember member) {
        return new Trigger(
                Cause.SESSION_TIMEOUT,
                member.clientId(),
                member.sessionTimeoutMs(),
                "the session of member " + member.id() + " timed out");
    }

    static Trigger rebalanceTimeout(ClassicMember member, String description) {
        return new Trigger(
                Cause.REBALANCE_TIMEOUT,
                member.clientId(),
                member.rebalanceTimeoutMs(),
                description);
    }

    /**
     * @param reason the member's reason (KIP-800), or null. Kafka's Java client reports an expired
     *     poll timeout if the time between two polls was too long.
     */
    static Trigger left(ClassicMember member, @Nullable String reason, String description) {
        boolean isLatePoll = isLatePoll(reason);
        return new Trigger(
                isLatePoll ? Cause.POLL_TIMEOUT : Cause.LEFT,
                member.clientId(),
                // The client sends max.poll.interval.ms as its rebalance timeout.
                isLatePoll ? member.rebalanceTimeoutMs() : 0,
                description);
    }

    private static boolean isLatePoll(@Nullable String reason) {
        return reason != null && reason.toLowerCase(Locale.ROOT).contains("poll timeout");
    }
}
