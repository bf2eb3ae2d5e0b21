package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.group.classic.JoinResult.Joined;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Participant;
import java.util.List;
import java.util.Objects;

/** Builds JoinGroup responses for the current generation. */
final class JoinResponses {

    private JoinResponses() {}

    /** The leader receives all members, since it computes the assignment. */
    static Joined to(ClassicGroup group, ClassicMember member) {
        boolean assigns = group.isLeader(member.id());
        return joined(
                group,
                member,
                Objects.requireNonNullElse(group.leader(), ""),
                assigns ? participants(group) : List.of(),
                false);
    }

    /** For a static member that has rejoined. The assignment is unchanged (KIP-814). */
    static Joined staticRejoin(ClassicGroup group, ClassicMember member) {
        boolean leads = group.isLeader(member.id());
        return joined(
                group,
                member,
                Objects.requireNonNullElse(group.leader(), ""),
                leads ? participants(group) : List.of(),
                leads);
    }

    /** As above, for a client that would compute an assignment if it knew that it is the leader. */
    static Joined staticRejoinWithOldLeader(
            ClassicGroup group, ClassicMember member, String leaderBefore) {
        return joined(group, member, leaderBefore, List.of(), false);
    }

    private static Joined joined(
            ClassicGroup group,
            ClassicMember member,
            String leader,
            List<Participant> participants,
            boolean skipAssignment) {
        return new Joined(
                member.id(),
                group.generation(),
                group.protocolType(),
                group.protocolName(),
                leader,
                participants,
                skipAssignment);
    }

    private static List<Participant> participants(ClassicGroup group) {
        return group.members().stream()
                .map(each ->
                        new Participant(
                                each.id(), each.instanceId(), each.metadata(group.protocolName())))
                .toList();
    }
}
