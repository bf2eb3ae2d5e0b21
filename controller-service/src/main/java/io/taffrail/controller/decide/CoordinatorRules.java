package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assigns each partition of a coordinated topic to a gateway. Only active gateways with a Kafka
 * listener own any, their counts differ by at most one, and a partition moves only when that
 * requires it. A change of owner increments the partition's leader epoch without changing its
 * leader.
 *
 * <p>The assignment is a pure function of the gateways and their current partitions. It runs after
 * every decision that affects either, and adds no events if nothing has to move.
 */
final class CoordinatorRules {

    private CoordinatorRules() {}

    /** Appends the coordinator changes that the decision requires. */
    static Decision<MetadataEvent, CommandReply> completing(
            MetadataImage image, long index, Decision<MetadataEvent, CommandReply> decision) {
        if (decision.events().stream().noneMatch(CoordinatorRules::affectsOwners)) {
            return decision;
        }
        MetadataImage after = image;
        for (MetadataEvent event : decision.events()) {
            after = after.evolve(event, index);
        }
        var changes = new ArrayList<MetadataEvent>();
        List<Integer> owners = owners(after);
        for (String name : CoordinatedTopics.NAMES) {
            TopicImage topic = after.topic(name);
            if (topic != null) {
                boolean isKnown =
                        CoordinatedTopics.contains(
                                topic.name(), after.featureLevel(FeatureRules.RULES));
                addChanges(changes, topic, isKnown ? owners : List.of());
            }
        }
        if (changes.isEmpty()) {
            return decision;
        }
        var events = new ArrayList<>(decision.events());
        events.addAll(changes);
        return new Decision<>(events, decision.reply());
    }

    private static boolean affectsOwners(MetadataEvent event) {
        return switch (event) {
            case TopicCreated e -> CoordinatedTopics.contains(e.topic().name());
            case PartitionsAdded _, FeatureLevelChanged _ -> true;
            case NodeRegistered e -> isGateway(e.node().id());
            case NodeUnfenced e -> isGateway(e.nodeId());
            case NodeFenced e -> isGateway(e.nodeId());
            case NodeShutdownBegun e -> isGateway(e.nodeId());
            case NodeUnregistered e -> isGateway(e.nodeId());
            case MetadataEvent.ClusterCreated _,
                    MetadataEvent.TopicDeleted _,
                    PartitionChanged _,
                    MetadataEvent.ConfigChanged _,
                    MetadataEvent.AccessEvent _,
                    MetadataEvent.RecoveryEvent _,
                    MetadataEvent.TierChanged _,
                    MetadataEvent.LossChanged _,
                    MetadataEvent.ErasureEvent _,
                    MetadataEvent.ProducerIdsAllocated _ ->
                    false;
        };
    }

    private static boolean isGateway(int nodeId) {
        return NodeRole.of(nodeId) == NodeRole.GATEWAY;
    }

    /** The ids of the gateways that may own coordinator partitions, in ascending order. */
    private static List<Integer> owners(MetadataImage image) {
        return image.nodes().stream()
                .filter(node -> isGateway(node.id()) && node.isActive())
                .filter(CoordinatorRules::isReachable)
                .map(NodeImage::id)
                .toList();
    }

    private static boolean isReachable(NodeImage gateway) {
        return gateway.endpoints().stream().anyMatch(at -> at.listener().equals(Endpoint.KAFKA));
    }

    private static void addChanges(
            List<MetadataEvent> changes, TopicImage topic, List<Integer> owners) {
        Map<Integer, Integer> wanted = wantedOwners(topic, owners);
        for (PartitionImage partition : topic.partitions()) {
            int owner = wanted.getOrDefault(partition.partition(), PartitionImage.NO_COORDINATOR);
            if (owner != partition.coordinator()) {
                changes.add(
                        new PartitionChanged(
                                topic.id(),
                                partition.withCoordinator(owner),
                                ChangeReason.COORDINATOR_CHANGED));
            }
        }
    }

    /** The owner of each coordinator partition, or an empty map without a gateway. */
    private static Map<Integer, Integer> wantedOwners(TopicImage topic, List<Integer> owners) {
        if (owners.isEmpty()) {
            return Map.of();
        }
        var owned = new TreeMap<Integer, Deque<Integer>>();
        owners.forEach(owner -> owned.put(owner, new ArrayDeque<>()));
        var orphans = new ArrayList<Integer>();
        for (PartitionImage partition : topic.partitions()) {
            Deque<Integer> present = owned.get(partition.coordinator());
            if (present == null) {
                orphans.add(partition.partition());
            } else {
                present.addLast(partition.partition());
            }
        }
        orphans.addAll(takeSurplus(owned, topic.partitions().size()));
        for (int partition : orphans) {
            leastLoaded(owned).addLast(partition);
        }
        var wanted = new HashMap<Integer, Integer>();
        owned.forEach((owner, partitions) ->
                partitions.forEach(partition -> wanted.put(partition, owner)));
        return wanted;
    }

    /**
     * Takes partitions from gateways that own more than their share. If the shares cannot be equal,
     * the larger ones go to the gateways that already own the most, which minimizes moves.
     */
    private static List<Integer> takeSurplus(
            TreeMap<Integer, Deque<Integer>> owned, int partitions) {
        List<Deque<Integer>> mostFirst = new ArrayList<>(owned.values());
        mostFirst.sort(Comparator.comparing(Deque<Integer>::size).reversed());
        int share = partitions / owned.size();
        int larger = partitions % owned.size();
        var taken = new ArrayList<Integer>();
        for (int i = 0; i < mostFirst.size(); i++) {
            int most = i < larger ? share + 1 : share;
            while (mostFirst.get(i).size() > most) {
                taken.add(mostFirst.get(i).removeLast());
            }
        }
        return taken;
    }

    /** The partitions of the gateway that owns the fewest. The lowest id breaks ties. */
    private static Deque<Integer> leastLoaded(TreeMap<Integer, Deque<Integer>> owned) {
        return owned.values().stream().min(Comparator.comparing(Deque::size)).orElseThrow();
    }
}
