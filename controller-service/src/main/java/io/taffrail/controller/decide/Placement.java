package io.taffrail.controller.decide;

import io.taffrail.kernel.metadata.NodeImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Spreads partitions evenly. Leaders are assigned round-robin over all active brokers, in an order
 * that alternates racks, and a partition's other replicas prefer racks that it does not use yet.
 * The followers shift by one with each full round, so that two brokers do not always share their
 * partitions.
 */
final class Placement {

    private final List<NodeImage> active;
    private final List<NodeImage> lastChoice;
    private final int start;

    /**
     * @param brokers active and fenced brokers; fenced ones lead nothing and are chosen last
     * @param draining active brokers that must not lead; they are chosen last too, unless no other
     *     broker is active
     * @param seed determines the first broker of the round
     */
    Placement(Collection<NodeImage> brokers, Set<Integer> draining, long seed) {
        boolean anyStays =
                brokers.stream().anyMatch(n -> n.isActive() && !draining.contains(n.id()));
        Predicate<NodeImage> isUsed = n -> n.isActive() && !(anyStays && draining.contains(n.id()));
        this.active = alternatingRacks(brokers.stream().filter(isUsed).toList());
        this.lastChoice = alternatingRacks(brokers.stream().filter(isUsed.negate()).toList());
        this.start = active.isEmpty() ? 0 : (int) Math.floorMod(seed, (long) active.size());
    }

    int activeCount() {
        return active.size();
    }

    int brokerCount() {
        return active.size() + lastChoice.size();
    }

    /**
     * Places the replicas of {@code count} partitions. Requires an active broker, and at least as
     * many brokers as replicas.
     */
    List<List<Integer>> place(int count, int replicationFactor) {
        var placed = new ArrayList<List<Integer>>(count);
        for (int i = 0; i < count; i++) {
            placed.add(replicas(i, replicationFactor));
        }
        return placed;
    }

    private List<Integer> replicas(int turn, int replicationFactor) {
        int leaderAt = (start + turn) % active.size();
        int lap = turn / active.size();
        NodeImage leader = active.get(leaderAt);
        var candidates = new ArrayList<NodeImage>();
        for (int i = 0; i < active.size() - 1; i++) {
            int step = 1 + (lap + i) % (active.size() - 1);
            candidates.add(active.get((leaderAt + step) % active.size()));
        }
        candidates.addAll(lastChoice);
        return chosen(leader, candidates, replicationFactor);
    }

    /** The leader, then candidates in other racks, then the rest. */
    private static List<Integer> chosen(
            NodeImage leader, List<NodeImage> candidates, int replicationFactor) {
        var replicas = new ArrayList<Integer>(replicationFactor);
        replicas.add(leader.id());
        Set<String> racks = new HashSet<>();
        racks.add(rack(leader));
        for (NodeImage candidate : candidates) {
            if (replicas.size() < replicationFactor && racks.add(rack(candidate))) {
                replicas.add(candidate.id());
            }
        }
        for (NodeImage candidate : candidates) {
            if (replicas.size() < replicationFactor && !replicas.contains(candidate.id())) {
                replicas.add(candidate.id());
            }
        }
        return replicas;
    }

    /**
     * Interleaves the brokers by rack: the first of each rack, then the second of each, and so on.
     */
    private static List<NodeImage> alternatingRacks(List<NodeImage> brokers) {
        var racks = new TreeMap<String, List<NodeImage>>();
        for (NodeImage broker : brokers) {
            racks.computeIfAbsent(rack(broker), _ -> new ArrayList<>()).add(broker);
        }
        var order = new ArrayList<NodeImage>(brokers.size());
        for (int round = 0; order.size() < brokers.size(); round++) {
            for (List<NodeImage> rack : racks.values()) {
                if (round < rack.size()) {
                    order.add(rack.get(round));
                }
            }
        }
        return order;
    }

    /** Brokers without a rack count as one rack. */
    private static String rack(NodeImage broker) {
        return Objects.requireNonNullElse(broker.rack(), "");
    }
}
