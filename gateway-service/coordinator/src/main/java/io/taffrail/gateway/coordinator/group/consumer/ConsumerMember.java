package io.taffrail.gateway.coordinator.group.consumer;

/** A member's state in the log. Immutable. */
public record ConsumerMember(
        String id, MemberSubscription subscription, CurrentAssignment assignment) {

    int epoch() {
        return assignment.epoch();
    }

    boolean isStatic() {
        return subscription.instanceId() != null;
    }

    /** Whether it uses JoinGroup and SyncGroup instead of KIP-848 heartbeats. */
    boolean usesClassicProtocol() {
        return subscription.classic() != null;
    }
}
