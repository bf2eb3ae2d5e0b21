package io.taffrail.gateway.coordinator.group.consumer;

import org.jspecify.annotations.Nullable;

/** A member's state in the log. Immutable. */
public record ConsumerMember(
        String id, MemberSubscription subscription, CurrentAssignment assignment)
        implements ReconciledMember {
    @Override
    public @Nullable String instanceId() {
        return subscription.instanceId();
    }

    boolean isStatic() {
        return subscription.instanceId() != null;
    }

    @Override
    public boolean usesClassicProtocol() {
        return subscription.classic() != null;
    }
}
