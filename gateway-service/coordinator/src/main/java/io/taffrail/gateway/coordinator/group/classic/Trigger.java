package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Why a rebalance begins.
 *
 * @param client the client id of the member that caused it; empty when none did
 * @param timeoutMs the time that the member had; 0 without a timeout
 * @param words for the log
 */
record Trigger(Cause cause, String client, long timeoutMs, String words) {

    static Trigger other(String words) {
        return new Trigger(Cause.OTHER, "", 0, words);
    }

    static Trigger joined(ClassicMember member, String words) {
        return new Trigger(Cause.JOINED, member.clientId(), 0, words);
    }

    static Trigger silent(ClassicMember member) {
        return new Trigger(
                Cause.SESSION_TIMEOUT,
                member.clientId(),
                member.sessionTimeoutMs(),
                "the session of member " + member.id() + " timed out");
    }

    static Trigger late(ClassicMember member, String words) {
        return new Trigger(
                Cause.REBALANCE_TIMEOUT, member.clientId(), member.rebalanceTimeoutMs(), words);
    }

    /**
     * @param reason what the member said (KIP-800), or null. Kafka's Java client says that its poll
     *     timeout has expired: the time between two polls was too long.
     */
    static Trigger left(ClassicMember member, @Nullable String reason, String words) {
        boolean isLatePoll = isLatePoll(reason);
        return new Trigger(
                isLatePoll ? Cause.POLL_TIMEOUT : Cause.LEFT,
                member.clientId(),
                // The client sends max.poll.interval.ms as its rebalance timeout.
                isLatePoll ? member.rebalanceTimeoutMs() : 0,
                words);
    }

    private static boolean isLatePoll(@Nullable String reason) {
        return reason != null && reason.toLowerCase(Locale.ROOT).contains("poll timeout");
    }
}
