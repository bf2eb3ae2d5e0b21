package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.HeldPartitions;
import io.taffrail.gateway.coordinator.group.consumer.Reconciliation;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;

/**
 * Extends {@link Reconciliation} to tasks that change their role within a member. They do so in one
 * step, because a member that closes a task discards its in-memory state.
 */
final class TaskReconciliation {
    private TaskReconciliation() {}

    static CurrentAssignment next(StreamsGroup group, StreamsMember member, StreamsHeartbeat beat) {
        if (member.assignment().isReconciledTo(group.targetEpoch())) {
            return member.assignment();
        }
        PartitionSet.Filter ofOthers = group.freeFor(member);
        // A member that returns in another process can bring tasks which that process already has.
        CurrentAssignment now =
                beat.isJoin() ? only(member.assignment(), ofOthers) : member.assignment();
        PartitionSet revoking = now.pendingRevocation().partitions();
        PartitionSet.Filter isFree =
                (key, p) -> ofOthers.test(key, p) && !TaskRole.hasCopy(revoking, key, p);
        PartitionSet target = group.target(member.id());
        PartitionSet untilPromoted = standbysOf(target, now.assigned().partitions());
        CurrentAssignment next =
                new Reconciliation(
                                group.targetEpoch(),
                                target.plus(untilPromoted),
                                beat.owned(),
                                isFree)
                        .next(now);

        PartitionSet assigned = next.assigned().partitions();
        PartitionSet promoted = standbysOf(assigned, assigned);
        PartitionSet demoted =
                standbysOf(next.pendingRevocation().partitions(), target).where(isFree);
        return with(
                next, next.assigned().only(assigned.minus(promoted)).plus(demoted, next.epoch()));
    }

    /** The standbys among the candidates whose task is active in {@code tasks}. */
    private static PartitionSet standbysOf(PartitionSet tasks, PartitionSet candidates) {
        return candidates.where((key, p) ->
                TaskRole.STANDBY.isOf(key) && tasks.contains(TaskRole.ACTIVE.key(key), p));
    }

    private static CurrentAssignment only(CurrentAssignment now, PartitionSet.Filter isKept) {
        return with(now, now.assigned().only(now.assigned().partitions().where(isKept)));
    }

    private static CurrentAssignment with(CurrentAssignment now, HeldPartitions assigned) {
        return new CurrentAssignment(
                now.epoch(), now.previousEpoch(), now.state(), assigned, now.pendingRevocation());
    }
}
