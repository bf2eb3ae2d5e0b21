package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Validates offset commits and fetches: a member must send its current epoch. */
final class CommitRules {

    private CommitRules() {}

    static @Nullable Rejection validate(
            ReconciledGroup<?> group, String memberId, int memberEpoch, boolean isTransactional) {
        boolean isOutsider = memberEpoch < 0;
        if (isOutsider && !group.hasMembers()) {
            return null;
        }
        // TxnOffsetCommit need not identify the member (KIP-447).
        if (isOutsider && isTransactional && memberId.isEmpty()) {
            return null;
        }
        ReconciledMember member = group.member(memberId);
        if (member == null) {
            return ConsumerGroupErrors.unknownMember(group.id(), memberId);
        }
        if (member.epoch() == memberEpoch) {
            return null;
        }
        ErrorCode reason =
                member.usesClassicProtocol()
                        ? ErrorCode.ILLEGAL_GENERATION
                        : ErrorCode.STALE_MEMBER_EPOCH;
        return stale(reason, member, memberEpoch);
    }

    static @Nullable Rejection validateFetch(
            ReconciledGroup<?> group, @Nullable String memberId, int memberEpoch) {
        if (memberId == null && memberEpoch < 0) {
            return null;
        }
        ReconciledMember member = memberId == null ? null : group.member(memberId);
        if (member == null) {
            return ConsumerGroupErrors.unknownMember(group.id(), memberId == null ? "" : memberId);
        }
        return member.epoch() == memberEpoch
                ? null
                : stale(
                        member.usesClassicProtocol()
                                ? ErrorCode.ILLEGAL_GENERATION
                                : ErrorCode.STALE_MEMBER_EPOCH,
                        member,
                        memberEpoch);
    }

    static boolean hasHeldSince(
            ReconciledGroup<?> group,
            String memberId,
            int memberEpoch,
            UUID topicId,
            int partition) {
        ReconciledMember member = group.member(memberId);
        if (member == null || memberEpoch < 0 || memberEpoch >= member.epoch()) {
            return false;
        }
        CurrentAssignment assignment = member.assignment();
        return isSince(assignment.assigned(), memberEpoch, topicId, partition)
                || isSince(assignment.pendingRevocation(), memberEpoch, topicId, partition);
    }

    private static boolean isSince(
            HeldPartitions held, int memberEpoch, UUID topicId, int partition) {
        return held.partitions().contains(topicId, partition)
                && held.epochOf(topicId, partition) <= memberEpoch;
    }

    private static Rejection stale(ErrorCode reason, ReconciledMember member, int memberEpoch) {
        return new Rejection(
                reason,
                "member epoch "
                        + memberEpoch
                        + " does not match the epoch of member "
                        + member.id()
                        + ", which is "
                        + member.epoch()
                        + ": retry with the epoch of the last heartbeat");
    }
}
