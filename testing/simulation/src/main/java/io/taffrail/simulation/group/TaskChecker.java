package io.taffrail.simulation.group;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.simulation.cluster.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Observes the log of a streams group, and reports an active task with two owners, or a process
 * with two copies of a task.
 */
final class TaskChecker {
    private final Map<String, String> processes = new HashMap<>();
    private final Map<String, PartitionSet> held = new TreeMap<>();

    void onAppended(StreamsEntry entry) {
        if (entry instanceof StreamsEntry.MemberJoined joined && joined.value() != null) {
            processes.put(joined.memberId(), joined.value().processId());
        } else if (entry instanceof StreamsEntry.MemberAssigned assigned) {
            held.put(
                    assigned.memberId(),
                    assigned.value() == null ? PartitionSet.EMPTY : assigned.value().held());
            check();
        }
    }

    private void check() {
        Map<String, String> claims = new HashMap<>();
        held.forEach((member, tasks) ->
                tasks.forEach((key, partition) -> {
                    String task = TaskRole.subtopologyOf(key) + "_" + partition;
                    claim(claims, "task " + task + " in " + processes.get(member), member);
                    if (TaskRole.ACTIVE.isOf(key)) {
                        claim(claims, "the active task " + task, member);
                    }
                }));
    }

    private static void claim(Map<String, String> claims, String what, String member) {
        String other = claims.put(what, member);
        if (other != null && !other.equals(member)) {
            throw new Violation("%s and %s both have %s", member, other, what);
        }
    }
}
