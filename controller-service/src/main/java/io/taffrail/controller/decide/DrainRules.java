package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Moves leadership off draining brokers ({@code broker.drain}), which an operator is about to stop
 * or does not trust. They keep replicating, so nothing has to be copied when the drain ends. A
 * partition that no other replica can lead keeps its leader until one can, because a draining
 * leader is better than none.
 */
final class DrainRules {

    private DrainRules() {}

    static Set<Integer> draining(MetadataImage image) {
        Set<Integer> ids = new TreeSet<>();
        for (NodeImage node : image.nodes()) {
            if (isDraining(image, node.id())) {
                ids.add(node.id());
            }
        }
        return ids;
    }

    static boolean isDraining(MetadataImage image, int nodeId) {
        return BrokerConfigs.isDraining(image, nodeId);
    }

    /** Appends the leadership moves that the decision makes possible. */
    static Decision<MetadataEvent, CommandReply> completing(
            MetadataImage image, long index, Decision<MetadataEvent, CommandReply> decision) {
        boolean affectsLeaders =
                decision.events().stream()
                        .anyMatch(event -> event instanceof PartitionChanged || isDrain(event));
        if (!affectsLeaders) {
            return decision;
        }
        MetadataImage after = image;
        for (MetadataEvent event : decision.events()) {
            after = after.evolve(event, index);
        }
        Set<Integer> draining = draining(after);
        if (draining.isEmpty()) {
            return decision;
        }
        List<MetadataEvent> moves =
                decision.events().stream().anyMatch(DrainRules::isDrain)
                        ? movesOfAll(after, draining)
                        : movesAmong(decision.events(), after, draining);
        if (moves.isEmpty()) {
            return decision;
        }
        var events = new ArrayList<>(decision.events());
        events.addAll(moves);
        return new Decision<>(events, decision.reply());
    }

    private static boolean isDrain(MetadataEvent event) {
        return event instanceof ConfigChanged changed
                && changed.key().equals(BrokerConfigs.BROKER_DRAIN);
    }

    private static List<MetadataEvent> movesOfAll(MetadataImage image, Set<Integer> draining) {
        var moves = new ArrayList<MetadataEvent>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                addMove(moves, image, topic, partition, draining);
            }
        }
        return moves;
    }

    private static List<MetadataEvent> movesAmong(
            List<MetadataEvent> events, MetadataImage image, Set<Integer> draining) {
        var moves = new ArrayList<MetadataEvent>();
        events.stream()
                .filter(PartitionChanged.class::isInstance)
                .map(PartitionChanged.class::cast)
                .map(event -> new Place(event.topicId(), event.partition().partition()))
                .distinct()
                .forEach(place -> {
                    TopicImage topic = Objects.requireNonNull(image.topic(place.topicId()));
                    PartitionImage partition =
                            Objects.requireNonNull(topic.partition(place.partition()));
                    addMove(moves, image, topic, partition, draining);
                });
        return moves;
    }

    private record Place(UUID topicId, int partition) {}

    private static void addMove(
            List<MetadataEvent> moves,
            MetadataImage image,
            TopicImage topic,
            PartitionImage partition,
            Set<Integer> draining) {
        if (!draining.contains(partition.leader())) {
            return;
        }
        Integer successor = successor(image, partition, draining);
        if (successor != null) {
            moves.add(
                    new PartitionChanged(
                            topic.id(),
                            partition.withLeader(successor, partition.isr(), partition.elr()),
                            ChangeReason.LEADER_DRAINED));
        }
    }

    /**
     * Chooses an active in-sync replica that is not draining, preferably one that no reassignment
     * removes.
     */
    private static @Nullable Integer successor(
            MetadataImage image, PartitionImage partition, Set<Integer> draining) {
        var candidates = new ArrayList<>(partition.targetReplicas());
        candidates.addAll(partition.removingReplicas());
        for (int id : candidates) {
            if (partition.isr().contains(id)
                    && !draining.contains(id)
                    && ReplicaLists.isActive(image, id)) {
                return id;
            }
        }
        return null;
    }
}
