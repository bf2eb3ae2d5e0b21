package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.ClusterOperations.Move;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells which reassignments lower a topic's durability, and which cannot finish yet. */
final class MoveEffects {

    private MoveEffects() {}

    static List<Effect> of(List<Move> moves, MetadataImage image, EffectiveConfigs configs) {
        Set<Effect> effects = new LinkedHashSet<>();
        Set<Integer> awaited = new TreeSet<>();
        for (Move move : moves) {
            String topic = move.partition().topic();
            if (move.replicas() instanceof List<Integer> target
                    && image.partition(topic, move.partition().partition())
                            instanceof PartitionImage now) {
                effects.addAll(ofFewer(topic, now.targetReplicas().size(), target.size(), configs));
                for (int id : now.hasLeader() ? target : now.replicas()) {
                    if (image.node(id) instanceof NodeImage node && node.fenced()) {
                        awaited.add(id);
                    }
                }
            }
        }
        if (!awaited.isEmpty()) {
            effects.add(
                    Effect.note(
                            "It can have to wait for %s %s, which %s down."
                                    .formatted(
                                            awaited.size() == 1 ? "broker" : "brokers",
                                            awaited.stream()
                                                    .map(String::valueOf)
                                                    .collect(Collectors.joining(", ")),
                                            awaited.size() == 1 ? "is" : "are")));
        }
        return List.copyOf(effects);
    }

    private static List<Effect> ofFewer(
            String topic, int before, int after, EffectiveConfigs configs) {
        if (after >= before) {
            return List.of();
        }
        List<Effect> effects = new ArrayList<>();
        effects.add(
                new Effect(
                        "This deletes %d of the %d copies of the records in these partitions of topic %s.%s"
                                .formatted(
                                        before - after,
                                        before,
                                        topic,
                                        after == 1 ? " The loss of one disk then loses them." : ""),
                        true));
        int minimum = configs.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS);
        if (after < minimum) {
            effects.add(
                    Effect.note(
                            "Topic %s has min.insync.replicas=%d, but its writes are then acknowledged with %s."
                                    .formatted(topic, minimum, Effect.count(after, "replica"))));
        }
        return effects;
    }
}
