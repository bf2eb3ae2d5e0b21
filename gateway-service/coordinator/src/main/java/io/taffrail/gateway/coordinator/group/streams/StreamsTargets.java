package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.Inputs;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TargetEpoch;
import io.taffrail.gateway.coordinator.group.topology.TaskPlacement;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Advances a group's epoch, and computes the target assignment of that epoch. A takeover can lose
 * the end of a step's entries, so the epoch is written before the change that causes it, and the
 * target epoch after the targets.
 */
final class StreamsTargets {
    private StreamsTargets() {}

    /**
     * @param changed the profile of a member that is new or needs other tasks, or null
     */
    static void advance(
            StreamsGroup group,
            @Nullable StreamsProfile changed,
            StreamsSettings settings,
            Turn<GroupEntry> turn) {
        TopologyPlan plan = group.plan(turn.image());
        var inputs =
                new Inputs(
                        plan.topicsHash(),
                        plan.problem() == null ? plan.topology().epoch() : Inputs.NOT_READY,
                        settings.standbyCount());
        // A takeover can also interrupt the replacement of a static member, which has no epoch.
        boolean hasLostTasks =
                group.epoch() == group.targetEpoch()
                        && group.targetedTaskCount() != plan.taskCount();
        if (changed != null || hasLostTasks || !inputs.equals(group.inputs())) {
            group.recentRebalances()
                    .add(
                            turn.now(),
                            changed == null ? Cause.OTHER : Cause.JOINED,
                            changed == null ? "" : changed.clientId(),
                            0);
            bumpEpoch(group, inputs, turn);
        }
    }

    static void bumpEpoch(StreamsGroup group, Inputs inputs, Turn<GroupEntry> turn) {
        turn.write(new GroupEpoch(group.id(), new GroupEpoch.Value(group.epoch() + 1, inputs)));
    }

    static void assignIfDue(StreamsGroup group, Turn<GroupEntry> turn) {
        if (group.isDelayed() || group.epoch() == group.targetEpoch()) {
            return;
        }
        var members =
                group.members().stream()
                        .map(each ->
                                new TaskPlacement.Candidate(
                                        each.id(),
                                        each.profile().processId(),
                                        each.tasks(),
                                        each.offsets()))
                        .toList();
        TaskPlacement.of(group.plan(turn.image()), members, group.inputs().standbyCount())
                .forEach((memberId, target) -> {
                    if (!target.equals(group.target(memberId))) {
                        turn.write(new MemberTarget(group.id(), memberId, target));
                    }
                });
        turn.write(new TargetEpoch(group.id(), new TargetEpoch.Value(group.epoch(), turn.nowMs())));
    }
}
