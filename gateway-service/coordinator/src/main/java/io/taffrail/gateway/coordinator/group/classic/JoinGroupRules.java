package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles JoinGroup for new members, clients that return with a pending member id, and existing
 * members.
 */
final class JoinGroupRules {

    private final Supplier<GroupSettings> settings;
    private final Rebalance rebalance;
    private final StaticMemberRejoin staticRejoin;

    JoinGroupRules(Supplier<GroupSettings> settings, Rebalance rebalance) {
        this.settings = settings;
        this.rebalance = rebalance;
        this.staticRejoin = new StaticMemberRejoin(rebalance);
    }

    /** Runs the checks that do not need the group. Returns null if they pass. */
    @Nullable Rejection validate(Join join) {
        return settings.get().validateSessionTimeout(join.sessionTimeoutMs());
    }

    void handle(ClassicGroup group, Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
        if (!hasRoomFor(group, join.memberId())) {
            turn.reject(
                    reply,
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "group %s has reached its group.max.size of %d members: increase the limit"
                            .formatted(group.id(), settings.get().maxSize()));
            evict(group, join.memberId(), turn);
        } else if (!group.supportsProtocols(join)) {
            turn.reject(
                    reply,
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    ("group %s has %s and supports none of the protocols %s of %s: all members must support a"
                                    + " common protocol")
                            .formatted(
                                    group.id(),
                                    group.protocolType().isEmpty()
                                            ? "no protocol type"
                                            : "protocol type " + group.protocolType(),
                                    join.protocols().stream().map(OfferedProtocol::name).toList(),
                                    join.protocolType().isEmpty()
                                            ? "a member without a protocol type"
                                            : "protocol type " + join.protocolType()));
        } else if (join.memberId().isEmpty()) {
            joinNewMember(group, join, reply, turn);
        } else if (group.isPendingMember(join.memberId()) && join.instanceId() == null) {
            add(group, ClassicMember.joining(join.memberId(), join), join, reply, turn);
        } else {
            joinExistingMember(group, join, reply, turn);
        }
    }

    /**
     * While a group prepares a rebalance, only members that have rejoined count, so that the last
     * to rejoin are removed if the limit was lowered.
     */
    private boolean hasRoomFor(ClassicGroup group, String memberId) {
        int sizeMax = settings.get().maxSize();
        if (group.is(ClassicState.EMPTY)) {
            return true;
        }
        if (group.is(ClassicState.PREPARING_REBALANCE)) {
            ClassicMember member = group.find(memberId);
            boolean hasJoined = member != null && member.isAwaitingJoin();
            return hasJoined || group.awaitingJoin() < sizeMax;
        }
        return group.has(memberId) || group.members().size() < sizeMax;
    }

    private void evict(ClassicGroup group, String memberId, Turn<GroupEntry> turn) {
        boolean wasWaitedFor = group.has(memberId) || group.isPendingMember(memberId);
        if (wasWaitedFor) {
            group.removePendingMember(memberId);
            group.remove(memberId);
            MemberSessions.end(group, memberId, turn);
            rebalance.endIfComplete(group, turn);
        }
    }

    private void joinNewMember(
            ClassicGroup group, Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
        String instanceId = join.instanceId();
        String memberId = (instanceId != null ? instanceId : join.clientId()) + "-" + turn.newId();
        ClassicMember before = group.findStatic(instanceId);
        if (before != null) {
            staticRejoin.handle(group, before, memberId, join, reply, turn);
        } else if (instanceId == null && join.requiresKnownMemberId()) {
            // A client whose first request times out retries it. If it were admitted at once, each
            // attempt would leave a dead member behind (KIP-394).
            group.addPendingMember(memberId);
            MemberSessions.beginPending(group, memberId, join.sessionTimeoutMs(), turn);
            turn.succeed(reply, new JoinResult.MemberIdRequired(memberId));
        } else {
            add(group, ClassicMember.joining(memberId, join), join, reply, turn);
        }
    }

    private void add(
            ClassicGroup group,
            ClassicMember member,
            Join join,
            Reply<JoinResult> reply,
            Turn<GroupEntry> turn) {
        InitialRebalance first = group.firstRebalance();
        if (group.is(ClassicState.PREPARING_REBALANCE) && first != null) {
            group.firstRebalance(first.withNewcomer());
        }
        group.add(member, join.protocolType());
        PendingReplies.joinOf(group, member, reply, turn);
        MemberSessions.beginNew(group, member, turn);
        rebalance.startOrContinue(
                group, Trigger.joined(member, "new member " + member.id() + " joined"), turn);
    }

    private void joinExistingMember(
            ClassicGroup group, Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
        Rejection rejection = MemberValidation.ofMember(group, join.memberId(), join.instanceId());
        ClassicMember member = group.find(join.memberId());
        if (rejection != null || member == null) {
            turn.reject(
                    reply,
                    rejection != null
                            ? rejection
                            : MemberValidation.unknown(group.id(), "member " + join.memberId()));
            return;
        }
        boolean isUnchanged = member.protocols().equals(join.protocols());
        if (group.is(ClassicState.COMPLETING_REBALANCE) && isUnchanged) {
            // The response to its first request was lost.
            turn.succeed(reply, JoinResponses.to(group, member));
        } else if (group.is(ClassicState.STABLE) && isUnchanged && !group.isLeader(member.id())) {
            turn.succeed(reply, JoinResponses.to(group, member));
        } else {
            // A leader rejoins when it detects a change that the others do not, such as new
            // partitions.
            member.update(join);
            PendingReplies.joinOf(group, member, reply, turn);
            String reason =
                    isUnchanged
                            ? "leader %s rejoined"
                            : "member %s changed its protocols or subscription";
            rebalance.startOrContinue(
                    group, Trigger.joined(member, reason.formatted(member.id())), turn);
        }
    }
}
