package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles LeaveGroup for members that leave, and for members that an admin removes (KIP-345). */
final class LeaveGroupRules {

    private final Rebalance rebalance;

    LeaveGroupRules(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    void handle(
            ClassicGroup group,
            Leave leave,
            Reply<List<LeaveResult>> reply,
            Turn<GroupEntry> turn) {
        List<ClassicMember> before = List.copyOf(group.members());
        List<LeaveResult> outcomes = new ArrayList<>();
        for (LeavingMember leaver : leave.leavers()) {
            outcomes.add(new LeaveResult(leaver, remove(group, leaver, turn)));
        }
        List<String> gone =
                outcomes.stream()
                        .filter(left -> left.error() == null)
                        .map(left -> name(left.leaver()))
                        .toList();
        if (group.members().size() < before.size()) {
            rebalance.startOrContinue(group, trigger(group, before, leave, gone + " left"), turn);
        } else {
            // A client with a pending member id may have been the last one awaited.
            rebalance.endIfComplete(group, turn);
        }
        turn.succeed(reply, List.copyOf(outcomes));
    }

    /** Names the first member that left, which is the only one unless an admin removed several. */
    private static Trigger trigger(
            ClassicGroup group, List<ClassicMember> before, Leave leave, String description) {
        ClassicMember gone =
                before.stream().filter(member -> !group.has(member.id())).findFirst().orElseThrow();
        String reason =
                leave.leavers().stream()
                        .map(LeavingMember::reason)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        return Trigger.left(gone, reason, description);
    }

    private static @Nullable Rejection remove(
            ClassicGroup group, LeavingMember leaver, Turn<GroupEntry> turn) {
        if (group.isPendingMember(leaver.memberId())) {
            group.removePendingMember(leaver.memberId());
            MemberSessions.end(group, leaver.memberId(), turn);
            return null;
        }
        ClassicMember member;
        if (leaver.memberId().isEmpty()) {
            member = group.findStatic(leaver.instanceId());
        } else {
            Rejection rejection =
                    MemberValidation.ofMember(group, leaver.memberId(), leaver.instanceId());
            if (rejection != null) {
                return rejection;
            }
            member = group.find(leaver.memberId());
        }
        if (member == null) {
            return MemberValidation.unknown(group.id(), name(leaver));
        }
        PendingReplies.rejectAll(member, MemberValidation.unknown(group.id(), name(leaver)), turn);
        group.remove(member.id());
        MemberSessions.end(group, member.id(), turn);
        return null;
    }

    /** The result for every member if the group does not exist. */
    static List<LeaveResult> ofUnknownGroup(Leave leave) {
        return leave.leavers().stream()
                .map(leaver ->
                        new LeaveResult(
                                leaver, MemberValidation.unknown(leave.groupId(), name(leaver))))
                .toList();
    }

    private static String name(LeavingMember leaver) {
        return leaver.memberId().isEmpty()
                ? "static member " + leaver.instanceId()
                : "member " + leaver.memberId();
    }
}
