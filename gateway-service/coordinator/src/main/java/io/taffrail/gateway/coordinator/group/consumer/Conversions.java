package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.MigrationPolicy;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest;
import io.taffrail.gateway.coordinator.group.classic.JoinResult;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a group with members between protocols. This package only decides when to convert
 * (KIP-848).
 */
public interface Conversions {

    /** For a coordinator without another protocol. */
    Conversions NONE =
            new Conversions() {
                @Override
                public MigrationPolicy policy() {
                    return MigrationPolicy.DISABLED;
                }

                @Override
                public @Nullable Rejection validateUpgrade(
                        String groupId, GroupMembership other, Heartbeat joining) {
                    return ConsumerGroupErrors.otherProtocol(groupId);
                }

                @Override
                public boolean upgrade(
                        String groupId, GroupMembership other, Turn<GroupEntry> turn) {
                    throw new IllegalStateException(groupId + " has no other protocol");
                }

                @Override
                public boolean canDowngrade(List<ConsumerMember> remaining) {
                    return false;
                }

                @Override
                public void downgrade(ConsumerGroup group, Turn<GroupEntry> turn) {
                    throw new IllegalStateException(group.id() + " has no other protocol");
                }

                @Override
                public void rejoin(
                        ClassicRequest.Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
                    throw new IllegalStateException(join.groupId() + " has no other protocol");
                }
            };

    MigrationPolicy policy();

    /** Returns a rejection if the members of another protocol cannot be converted, or else null. */
    @Nullable Rejection validateUpgrade(String groupId, GroupMembership other, Heartbeat joining);

    /**
     * Rewrites the members in the log as members of this protocol.
     *
     * @return whether the group was stable, so that every member has its partitions
     */
    boolean upgrade(String groupId, GroupMembership other, Turn<GroupEntry> turn);

    /**
     * @param remaining the members that stay in the group
     */
    boolean canDowngrade(List<ConsumerMember> remaining);

    /** Converts the members, which all use the classic protocol, and starts a rebalance. */
    void downgrade(ConsumerGroup group, Turn<GroupEntry> turn);

    /** Lets the classic protocol handle a join to a group that was just downgraded. */
    void rejoin(ClassicRequest.Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn);
}
