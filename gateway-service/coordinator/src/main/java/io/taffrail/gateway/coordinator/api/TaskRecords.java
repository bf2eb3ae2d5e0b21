package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.group.topology.TaskRole.ACTIVE;
import static io.taffrail.gateway.coordinator.group.topology.TaskRole.STANDBY;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.HeldPartitions;
import io.taffrail.gateway.coordinator.group.consumer.MemberState;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;

/** The stored target and current assignments of a streams group's member. */
final class TaskRecords {
    /** Kafka numbers the states from 1 here, and from 0 in consumer groups. */
    private static final int FIRST_STATE = 1;

    private TaskRecords() {}

    static ApiMessage target(PartitionSet tasks) {
        return new StreamsGroupTargetAssignmentMemberValue()
                .setActiveTasks(ACTIVE.list(tasks, TaskRecords::targetIds))
                .setStandbyTasks(STANDBY.list(tasks, TaskRecords::targetIds));
    }

    private static StreamsGroupTargetAssignmentMemberValue.TaskIds targetIds(
            String subtopology, List<Integer> partitions) {
        return new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                .setSubtopologyId(subtopology)
                .setPartitions(partitions);
    }

    static PartitionSet target(StreamsGroupTargetAssignmentMemberValue value) {
        return ACTIVE.tasks(
                        value.activeTasks(), ids -> ids.subtopologyId(), ids -> ids.partitions())
                .plus(
                        STANDBY.tasks(
                                value.standbyTasks(),
                                ids -> ids.subtopologyId(),
                                ids -> ids.partitions()));
    }

    static ApiMessage current(CurrentAssignment assignment) {
        return new StreamsGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(assignment.epoch())
                .setPreviousMemberEpoch(assignment.previousEpoch())
                .setState((byte) (assignment.state().code() + FIRST_STATE))
                .setActiveTasks(ids(ACTIVE, assignment.assigned()))
                .setStandbyTasks(ids(STANDBY, assignment.assigned()))
                .setActiveTasksPendingRevocation(ids(ACTIVE, assignment.pendingRevocation()))
                .setStandbyTasksPendingRevocation(ids(STANDBY, assignment.pendingRevocation()));
    }

    private static List<TaskIds> ids(TaskRole role, HeldPartitions held) {
        return role.list(
                held.partitions(),
                (subtopology, partitions) -> {
                    UUID key = role.key(subtopology);
                    return new TaskIds()
                            .setSubtopologyId(subtopology)
                            .setPartitions(partitions)
                            .setAssignmentEpochs(
                                    partitions.stream().map(p -> held.epochOf(key, p)).toList());
                });
    }

    static CurrentAssignment current(StreamsGroupCurrentMemberAssignmentValue value) {
        int epoch = value.memberEpoch();
        return new CurrentAssignment(
                epoch,
                value.previousMemberEpoch(),
                MemberState.of((byte) (value.state() - FIRST_STATE)),
                held(value.activeTasks(), value.standbyTasks(), epoch),
                held(
                        value.activeTasksPendingRevocation(),
                        value.standbyTasksPendingRevocation(),
                        epoch));
    }

    private static HeldPartitions held(
            List<TaskIds> active, List<TaskIds> standby, int memberEpoch) {
        Map<UUID, Map<Integer, Integer>> held = new HashMap<>();
        for (TaskRole role : TaskRole.values()) {
            for (TaskIds ids : role == ACTIVE ? active : standby) {
                held.put(
                        role.key(ids.subtopologyId()),
                        AssignmentRecords.epochs(
                                ids.partitions(), ids.assignmentEpochs(), memberEpoch));
            }
        }
        return HeldPartitions.of(held);
    }
}
