package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.apache.kafka.coordinator.group.streams.TopologyMetadata;
import org.apache.kafka.coordinator.group.streams.assignor.AssignmentConfigsImpl;
import org.apache.kafka.coordinator.group.streams.assignor.GroupSpecImpl;
import org.apache.kafka.coordinator.group.streams.assignor.MemberMetadataAndStateImpl;
import org.apache.kafka.coordinator.group.streams.assignor.StickyTaskAssignor;

/**
 * Computes target assignments with Kafka's sticky assignor. Its result depends only on its input,
 * because all its hash keys are strings and numbers.
 */
public final class TaskPlacement {
    public static final String ASSIGNOR = "sticky";

    /**
     * @param offsets of the tasks whose state it has, so that they return to it after a restart
     */
    public record Candidate(
            String memberId, String processId, PartitionSet tasks, List<TaskOffset> offsets) {}

    private TaskPlacement() {}

    /** The tasks of each member, by its id. There must be at least one member. */
    public static Map<String, PartitionSet> of(
            TopologyPlan plan, List<Candidate> members, int standbyCount) {
        Map<String, MemberMetadataAndStateImpl> input = new HashMap<>();
        members.forEach(each -> input.put(each.memberId(), stateOf(each)));
        // The assignor logs a warning for every standby that has no process.
        int processCount = (int) members.stream().map(Candidate::processId).distinct().count();
        var configs =
                new AssignmentConfigsImpl(Math.min(standbyCount, processCount - 1), List.of());
        Map<String, PartitionSet> targets = new TreeMap<>();
        new StickyTaskAssignor()
                .assign(
                        new GroupSpecImpl(input, configs),
                        new TopologyMetadata(CoordinatorMetadataImage.EMPTY, plan.subtopologies()))
                .members()
                .forEach((memberId, given) ->
                        targets.put(
                                memberId,
                                tasks(TaskRole.ACTIVE, given.activeTasks())
                                        .plus(tasks(TaskRole.STANDBY, given.standbyTasks()))));
        return targets;
    }

    private static MemberMetadataAndStateImpl stateOf(Candidate member) {
        Map<String, Map<Integer, Long>> offsets = new HashMap<>();
        for (TaskOffset each : member.offsets()) {
            offsets.computeIfAbsent(each.subtopology(), _ -> new HashMap<>())
                    .put(each.partition(), each.offset());
        }
        return new MemberMetadataAndStateImpl(
                Optional.empty(),
                Optional.empty(),
                member.processId(),
                Map.of(),
                bySubtopology(TaskRole.ACTIVE, member.tasks()),
                bySubtopology(TaskRole.STANDBY, member.tasks()),
                Map.of(),
                offsets,
                Map.of());
    }

    private static Map<String, Set<Integer>> bySubtopology(TaskRole role, PartitionSet tasks) {
        return role.list(tasks, Map::entry).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Set.copyOf(each.getValue())));
    }

    private static PartitionSet tasks(TaskRole role, Map<String, Set<Integer>> tasks) {
        return role.tasks(tasks.entrySet(), Map.Entry::getKey, Map.Entry::getValue);
    }
}
