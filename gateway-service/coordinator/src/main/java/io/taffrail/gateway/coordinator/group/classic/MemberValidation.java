package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** Checks the member id, instance id and generation of a request. Returns null if all are valid. */
final class MemberValidation {

    private MemberValidation() {}

    static @Nullable Rejection ofMember(
            ClassicGroup group, String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            ClassicMember known = group.findStatic(instanceId);
            if (known == null) {
                return unknown(group.id(), "static member " + instanceId);
            }
            if (!known.id().equals(memberId)) {
                return new Rejection(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "static member %s of group %s is now %s, not %s: give each process a unique instance id"
                                .formatted(instanceId, group.id(), known.id(), memberId));
            }
        }
        return group.has(memberId) ? null : unknown(group.id(), "member " + memberId);
    }

    static @Nullable Rejection ofMemberIn(
            ClassicGroup group, String memberId, @Nullable String instanceId, int generation) {
        Rejection rejection = ofMember(group, memberId, instanceId);
        if (rejection != null) {
            return rejection;
        }
        if (generation != group.generation()) {
            return new Rejection(
                    ErrorCode.ILLEGAL_GENERATION,
                    "member %s has generation %d, but group %s is at generation %d: rejoin the group"
                            .formatted(memberId, generation, group.id(), group.generation()));
        }
        return null;
    }

    static @Nullable Rejection ofCommit(
            ClassicGroup group,
            String memberId,
            @Nullable String instanceId,
            int generation,
            boolean isTransactional) {
        boolean isEmpty = group.is(ClassicState.EMPTY);
        if (generation < 0 && isEmpty) {
            // An admin, or a consumer that assigns its partitions itself.
            return null;
        }
        boolean claimsMembership = generation >= 0 || !memberId.isEmpty() || instanceId != null;
        if (claimsMembership) {
            Rejection rejection = ofMemberIn(group, memberId, instanceId, generation);
            if (rejection != null) {
                return rejection;
            }
        } else if (!isTransactional) {
            return new Rejection(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "group %s has %d active members, and only they can commit: stop them first"
                            .formatted(group.id(), group.members().size()));
        }
        if (!isTransactional && group.is(ClassicState.COMPLETING_REBALANCE)) {
            // The member knows the generation, but not yet its assignment.
            return rebalancing(group);
        }
        return null;
    }

    static Rejection unknown(String groupId, String who) {
        return new Rejection(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "group %s has no %s: rejoin without a member id".formatted(groupId, who));
    }

    static Rejection rebalancing(ClassicGroup group) {
        return new Rejection(
                ErrorCode.REBALANCE_IN_PROGRESS,
                "group %s is rebalancing after generation %d: rejoin the group"
                        .formatted(group.id(), group.generation()));
    }
}
