package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** Checks that a heartbeat comes from the member that it names (KIP-848, KIP-345). */
public final class MemberChecks {

    private MemberChecks() {}

    /** The member that the heartbeat refers to, or null for a new member. */
    public static <M extends ReconciledMember> @Nullable M find(
            ReconciledGroup<M> group, MemberHeartbeat heartbeat) {
        String instanceId = heartbeat.instanceId();
        M byInstance = instanceId == null ? null : group.staticMember(instanceId);
        boolean isById = instanceId == null || heartbeat.isJoin();
        return byInstance == null && isById ? group.member(heartbeat.memberId()) : byInstance;
    }

    /**
     * @param member the result of {@link #find}
     * @param sizeMax the maximum number of members
     */
    public static @Nullable Rejection validate(
            ReconciledGroup<?> group,
            MemberHeartbeat heartbeat,
            @Nullable ReconciledMember member,
            int sizeMax) {
        if (member == null) {
            return heartbeat.isJoin() ? validateSize(group, sizeMax) : unknown(heartbeat);
        }
        String instanceId = heartbeat.instanceId();
        if (heartbeat.isJoin()) {
            // A joining member owns nothing, so a member whose client has lost its state may start
            // again. But an instance id belongs to its member until that member leaves or expires.
            return instanceId == null
                            || !hasInstanceId(member, instanceId)
                            || member.id().equals(heartbeat.memberId())
                            || member.isReplaceable()
                            || member.usesClassicProtocol()
                    ? null
                    : unreleased(heartbeat.memberId(), instanceId, member.id());
        }
        if (instanceId != null && !member.id().equals(heartbeat.memberId())) {
            return ConsumerGroupErrors.fencedInstance(
                    heartbeat.memberId(), instanceId, member.id());
        }
        return heartbeat.isLeave() ? null : validateEpoch(heartbeat, member);
    }

    private static boolean hasInstanceId(ReconciledMember member, String instanceId) {
        return instanceId.equals(member.instanceId());
    }

    private static @Nullable Rejection validateSize(ReconciledGroup<?> group, int sizeMax) {
        return group.memberCount() < sizeMax ? null : full(group.type(), sizeMax);
    }

    static Rejection full(GroupType type, int sizeMax) {
        return new Rejection(
                ErrorCode.GROUP_MAX_SIZE_REACHED,
                "The "
                        + type.wireName()
                        + " group has reached its maximum capacity of "
                        + sizeMax
                        + " members.");
    }

    private static Rejection unknown(MemberHeartbeat heartbeat) {
        return heartbeat.instanceId() == null
                ? ConsumerGroupErrors.unknownMember(heartbeat.groupId(), heartbeat.memberId())
                : ConsumerGroupErrors.unknownInstance(heartbeat.instanceId());
    }

    private static Rejection unreleased(String memberId, String instanceId, String ownerId) {
        return new Rejection(
                ErrorCode.UNRELEASED_INSTANCE_ID,
                "Static member "
                        + memberId
                        + " with instance id "
                        + instanceId
                        + " cannot join the group because the instance id is owned by "
                        + ownerId
                        + " member.");
    }

    private static @Nullable Rejection validateEpoch(
            MemberHeartbeat heartbeat, ReconciledMember member) {
        int received = heartbeat.memberEpoch();
        if (received > member.epoch()) {
            return fenced("greater", received, member.epoch());
        }
        // The response with the new epoch may have been lost. That is harmless if the member owns
        // nothing beyond the assignment in that response.
        boolean isLate =
                received == member.assignment().previousEpoch()
                        && heartbeat.ownsOnly(member.assignment().assigned().partitions());
        return received == member.epoch() || isLate
                ? null
                : fenced("smaller", received, member.epoch());
    }

    private static Rejection fenced(String how, int received, int known) {
        return new Rejection(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "The consumer group member has a "
                        + how
                        + " member epoch ("
                        + received
                        + ") than the one known by the group coordinator ("
                        + known
                        + "). The member must abandon all its partitions and rejoin.");
    }
}
