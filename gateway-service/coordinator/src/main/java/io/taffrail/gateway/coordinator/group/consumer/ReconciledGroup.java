package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.kernel.fault.Rejection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A consumer or streams group: each member moves towards a target assignment at its own pace. */
public interface ReconciledGroup<M extends ReconciledMember> extends GroupMembership {
    /**
     * Kafka reserves epoch 1 for a group without an assignment, so the first assignment has epoch
     * 2.
     */
    int EPOCH_BEFORE_FIRST = 1;

    String id();

    @Nullable M member(String memberId);

    @Nullable M staticMember(String instanceId);

    @Override
    default @Nullable Rejection validateCommit(
            String memberId, @Nullable String instanceId, int generation, boolean isTransactional) {
        return CommitRules.validate(this, memberId, generation, isTransactional);
    }

    @Override
    default boolean hasHeldSince(String memberId, int memberEpoch, UUID topicId, int partition) {
        return CommitRules.hasHeldSince(this, memberId, memberEpoch, topicId, partition);
    }

    @Override
    default @Nullable Rejection validateFetch(@Nullable String memberId, int memberEpoch) {
        return CommitRules.validateFetch(this, memberId, memberEpoch);
    }

    /** Only heartbeats renew a session. */
    @Override
    default void onCommit(String memberId, Turn<GroupEntry> turn) {}

    @Override
    default boolean hasUnknownSubscription() {
        return false;
    }
}
