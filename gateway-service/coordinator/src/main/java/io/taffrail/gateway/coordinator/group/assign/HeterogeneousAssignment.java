package io.taffrail.gateway.coordinator.group.assign;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Assigns partitions to members with different subscriptions, as evenly as those allow: in the
 * result, no chain of moves could take a partition from one member to another with at least two
 * fewer. That is optimal (a semi-matching without a cost-reducing path). Partitions move only to
 * reach this state, so previous assignments are kept as far as balance permits.
 */
final class HeterogeneousAssignment {

    private static final int NONE = -1;

    private final AssignmentInput input;
    private final List<PartitionLists> held = new ArrayList<>();
    // The subscribers of each topic, as indexes into the member list.
    private final Map<UUID, List<Integer>> subscribersByTopic = new TreeMap<>();
    // Members whose load is final, because no member that they could pass a partition to has fewer.
    private final BitSet settled = new BitSet();

    HeterogeneousAssignment(AssignmentInput input) {
        this.input = input;
        for (int m = 0; m < input.members().size(); m++) {
            held.add(new PartitionLists());
            for (UUID topicId : input.members().get(m).topics()) {
                subscribersByTopic.computeIfAbsent(topicId, _ -> new ArrayList<>()).add(m);
            }
        }
    }

    Map<String, PartitionSet> spread() {
        assignRemaining(keep());
        for (int giver = heaviest(); giver != NONE; giver = heaviest()) {
            relieve(giver);
        }
        Map<String, PartitionSet> spread = new HashMap<>();
        for (int m = 0; m < held.size(); m++) {
            spread.put(input.members().get(m).memberId(), held.get(m).toSet());
        }
        return spread;
    }

    private Map<UUID, Set<Integer>> keep() {
        Map<UUID, Set<Integer>> taken = new HashMap<>();
        for (int m = 0; m < held.size(); m++) {
            AssignorMember member = input.members().get(m);
            PartitionLists mine = held.get(m);
            member.assigned()
                    .forEach((topicId, partition) -> {
                        boolean stays =
                                member.topics().contains(topicId)
                                        && input.exists(topicId, partition)
                                        && taken.computeIfAbsent(topicId, _ -> new HashSet<>())
                                                .add(partition);
                        if (stays) {
                            mine.add(topicId, partition);
                        }
                    });
        }
        return taken;
    }

    /** Topics with few subscribers go first, since they leave the least choice. */
    private void assignRemaining(Map<UUID, Set<Integer>> taken) {
        List<UUID> topics = new ArrayList<>(subscribersByTopic.keySet());
        topics.sort((a, b) -> Integer.compare(subscribers(a).size(), subscribers(b).size()));
        for (UUID topicId : topics) {
            Set<Integer> gone = taken.getOrDefault(topicId, Set.of());
            int count = input.partitionCounts().getOrDefault(topicId, 0);
            for (int partition = 0; partition < count; partition++) {
                if (!gone.contains(partition)) {
                    held.get(lightest(subscribers(topicId))).add(topicId, partition);
                }
            }
        }
    }

    private List<Integer> subscribers(UUID topicId) {
        return subscribersByTopic.getOrDefault(topicId, List.of());
    }

    private int lightest(List<Integer> members) {
        int lightest = members.getFirst();
        for (int m : members) {
            if (held.get(m).size() < held.get(lightest).size()) {
                lightest = m;
            }
        }
        return lightest;
    }

    private int heaviest() {
        int heaviest = NONE;
        for (int m = settled.nextClearBit(0); m < held.size(); m = settled.nextClearBit(m + 1)) {
            if (heaviest == NONE || held.get(m).size() > held.get(heaviest).size()) {
                heaviest = m;
            }
        }
        return heaviest;
    }

    /**
     * Searches breadth-first for the shortest chain of moves to a member with at least two fewer
     * partitions. If there is none, no reachable member will ever have fewer: all of them are
     * settled, and later searches skip them.
     */
    private void relieve(int giver) {
        int load = held.get(giver).size();
        int[] from = new int[held.size()];
        Arrays.fill(from, NONE);
        @Nullable UUID[] moved = new UUID[held.size()];
        Set<UUID> topicsSeen = new HashSet<>();
        BitSet reached = new BitSet();
        Deque<Integer> next = new ArrayDeque<>();
        reached.set(giver);
        next.add(giver);
        while (!next.isEmpty()) {
            int via = next.remove();
            for (UUID topicId : held.get(via).topicsHeld()) {
                if (!topicsSeen.add(topicId)) {
                    continue;
                }
                for (int taker : subscribers(topicId)) {
                    if (reached.get(taker) || settled.get(taker)) {
                        continue;
                    }
                    reached.set(taker);
                    from[taker] = via;
                    moved[taker] = topicId;
                    if (held.get(taker).size() <= load - 2) {
                        shift(taker, from, moved);
                        return;
                    }
                    next.add(taker);
                }
            }
        }
        settled.or(reached);
    }

    private void shift(int last, int[] from, @Nullable UUID[] moved) {
        int taker = last;
        while (from[taker] != NONE) {
            UUID topicId = moved[taker];
            if (topicId == null) {
                throw new IllegalStateException("member " + taker + " was reached by no topic");
            }
            held.get(taker).add(topicId, held.get(from[taker]).removeLast(topicId));
            taker = from[taker];
        }
    }
}
