package io.taffrail.gateway.coordinator.group.assign;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * {@code range}: the subscribers of each topic get consecutive partitions, in the order of their
 * ids. Topics with the same partition count and subscribers are divided identically, so that a
 * member can join their records. Static members come first, ordered by instance id, so that a
 * restart changes nothing.
 */
final class RangeAssignor implements Assignor {

    private static final Comparator<AssignorMember> ORDER =
            Comparator.comparing(
                            AssignorMember::instanceId,
                            Comparator.nullsLast(Comparator.naturalOrder()))
                    .thenComparing(AssignorMember::memberId);

    @Override
    public String name() {
        return "range";
    }

    @Override
    public Map<String, PartitionSet> assign(AssignmentInput input) {
        Map<String, PartitionLists> lists = new HashMap<>();
        Map<UUID, List<PartitionLists>> readers = new TreeMap<>();
        List<AssignorMember> ordered = new ArrayList<>(input.members());
        ordered.sort(ORDER);
        for (AssignorMember member : ordered) {
            var mine = new PartitionLists();
            lists.put(member.memberId(), mine);
            for (UUID topicId : member.topics()) {
                readers.computeIfAbsent(topicId, _ -> new ArrayList<>()).add(mine);
            }
        }
        readers.forEach((topicId, members) ->
                divide(topicId, input.partitionCounts().getOrDefault(topicId, 0), members));
        Map<String, PartitionSet> assigned = new HashMap<>();
        lists.forEach((memberId, list) -> assigned.put(memberId, list.toSet()));
        return assigned;
    }

    private static void divide(UUID topicId, int partitions, List<PartitionLists> readers) {
        int quota = partitions / readers.size();
        int extras = partitions % readers.size();
        int next = 0;
        for (int i = 0; i < readers.size(); i++) {
            int end = next + quota + (i < extras ? 1 : 0);
            for (; next < end; next++) {
                readers.get(i).add(topicId, next);
            }
        }
    }
}
