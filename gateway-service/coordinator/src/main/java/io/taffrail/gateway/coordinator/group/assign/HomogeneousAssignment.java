package io.taffrail.gateway.coordinator.group.assign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Assigns partitions evenly to members with identical subscriptions. Each member keeps its previous
 * partitions up to a quota, and the remaining partitions go to the members below it. It makes one
 * pass over members and partitions.
 */
final class HomogeneousAssignment {

    private HomogeneousAssignment() {}

    static Map<String, PartitionSet> of(AssignmentInput input) {
        Map<String, PartitionSet> spread = new HashMap<>();
        if (input.members().isEmpty()) {
            return spread;
        }
        Set<UUID> topics = new TreeSet<>(input.members().getFirst().topics());
        int partitions = 0;
        for (UUID topicId : topics) {
            partitions += input.partitionCounts().getOrDefault(topicId, 0);
        }
        int quota = partitions / input.members().size();
        int extras = partitions % input.members().size();

        Map<UUID, Set<Integer>> taken = new HashMap<>();
        List<PartitionLists> kept = new ArrayList<>();
        for (AssignorMember member : input.members()) {
            var had = usable(member, topics, input, taken);
            boolean keepsExtra = extras > 0 && had.size() > quota;
            extras -= keepsExtra ? 1 : 0;
            kept.add(keep(had, keepsExtra ? quota + 1 : quota, taken));
        }
        var free = new Free(topics, input, taken);
        for (int i = 0; i < kept.size(); i++) {
            PartitionLists mine = kept.get(i);
            boolean getsExtra = extras > 0 && mine.size() <= quota;
            extras -= getsExtra ? 1 : 0;
            // A member that kept an extra has more than the quota, and gets nothing here.
            free.moveTo(mine, getsExtra ? quota + 1 : quota);
            spread.put(input.members().get(i).memberId(), mine.toSet());
        }
        return spread;
    }

    private record Held(UUID topicId, int partition) {}

    /**
     * The previous partitions that the member may keep: those that exist, are subscribed to, and
     * were not taken by another member.
     */
    private static List<Held> usable(
            AssignorMember member,
            Set<UUID> topics,
            AssignmentInput input,
            Map<UUID, Set<Integer>> taken) {
        List<Held> usable = new ArrayList<>();
        member.assigned()
                .forEach((topicId, partition) -> {
                    boolean isUsable =
                            topics.contains(topicId)
                                    && input.exists(topicId, partition)
                                    && !taken.getOrDefault(topicId, Set.of()).contains(partition);
                    if (isUsable) {
                        usable.add(new Held(topicId, partition));
                    }
                });
        return usable;
    }

    private static PartitionLists keep(List<Held> had, int most, Map<UUID, Set<Integer>> taken) {
        var kept = new PartitionLists();
        for (Held held : had.subList(0, Math.min(most, had.size()))) {
            kept.add(held.topicId(), held.partition());
            taken.computeIfAbsent(held.topicId(), _ -> new HashSet<>()).add(held.partition());
        }
        return kept;
    }

    /** The partitions that no member kept, in order. */
    private static final class Free {
        private final List<Held> partitions = new ArrayList<>();
        private int next;

        Free(Set<UUID> topics, AssignmentInput input, Map<UUID, Set<Integer>> taken) {
            for (UUID topicId : topics) {
                Set<Integer> gone = taken.getOrDefault(topicId, Set.of());
                int count = input.partitionCounts().getOrDefault(topicId, 0);
                for (int partition = 0; partition < count; partition++) {
                    if (!gone.contains(partition)) {
                        partitions.add(new Held(topicId, partition));
                    }
                }
            }
        }

        void moveTo(PartitionLists member, int until) {
            while (member.size() < until) {
                Held held = partitions.get(next++);
                member.add(held.topicId(), held.partition());
            }
        }
    }
}
