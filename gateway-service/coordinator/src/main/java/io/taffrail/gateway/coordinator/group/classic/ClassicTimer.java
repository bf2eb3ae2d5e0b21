package io.taffrail.gateway.coordinator.group.classic;

/** The timers of a classic group. */
public sealed interface ClassicTimer {

    String groupId();

    /** A member, or a client with a pending member id, sent no heartbeat. */
    record SessionEnds(String groupId, String memberId) implements ClassicTimer {}

    /** A member that has not joined by now is excluded from the next generation. */
    record JoinPhaseEnds(String groupId) implements ClassicTimer {}

    /** A member that has not synced by now is removed. */
    record SyncPhaseEnds(String groupId) implements ClassicTimer {}
}
