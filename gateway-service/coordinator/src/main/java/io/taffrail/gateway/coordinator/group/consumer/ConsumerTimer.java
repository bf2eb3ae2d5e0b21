package io.taffrail.gateway.coordinator.group.consumer;

/** The timers of a KIP-848 group. */
public sealed interface ConsumerTimer {

    String groupId();

    String memberId();

    /** The member has sent no heartbeat within the session timeout. */
    record SessionTimer(String groupId, String memberId) implements ConsumerTimer {}

    /** The member has not revoked its partitions within its rebalance timeout. */
    record RevocationTimer(String groupId, String memberId) implements ConsumerTimer {}

    /** A classic member was instructed to rejoin, and did not within its rebalance timeout. */
    record JoinTimer(String groupId, String memberId) implements ConsumerTimer {}

    /** A classic member has joined, and did not sync within its rebalance timeout. */
    record SyncTimer(String groupId, String memberId) implements ConsumerTimer {}
}
