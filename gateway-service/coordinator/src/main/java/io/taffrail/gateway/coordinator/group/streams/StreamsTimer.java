package io.taffrail.gateway.coordinator.group.streams;

/** The timers of a streams group. */
public sealed interface StreamsTimer {
    String groupId();

    /** The member has sent no heartbeat within the session timeout. */
    record Session(String groupId, String memberId) implements StreamsTimer {}

    /** The member has not revoked its tasks within its rebalance timeout. */
    record Revocation(String groupId, String memberId) implements StreamsTimer {}

    /** A group that was empty has waited long enough for more members. */
    record InitialDelay(String groupId) implements StreamsTimer {}
}
