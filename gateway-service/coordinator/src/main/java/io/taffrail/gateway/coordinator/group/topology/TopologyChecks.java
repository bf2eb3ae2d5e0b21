package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicNames;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.Subtopology;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicConfig;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicInfo;

/** Validates a topology independently of the cluster's topics. */
public final class TopologyChecks {
    private static final int SUBTOPOLOGIES_MAX = 1_000;
    private static final int TOPICS_MAX = 10_000;

    /** The time to derive their partition counts grows with the cube of their number. */
    private static final int REPARTITION_TOPICS_MAX = 500;

    private TopologyChecks() {}

    /**
     * @throws InvalidTopology with the first violation
     */
    public static Topology validated(StreamsGroupTopologyValue topology) {
        require(topology.epoch() >= 0, "topology epoch %d is negative: use 0", topology.epoch());
        List<Subtopology> all = topology.subtopologies();
        limit(all, _ -> 1, SUBTOPOLOGIES_MAX, "subtopologies");
        limit(all, each -> Topology.topicsOf(each).count(), TOPICS_MAX, "topics");
        limit(
                all,
                each -> each.copartitionGroups().size(),
                SUBTOPOLOGIES_MAX,
                "copartition groups");
        limit(
                all,
                each -> each.repartitionSourceTopics().size(),
                REPARTITION_TOPICS_MAX,
                "repartition sources");
        limit(
                all,
                each -> each.repartitionSinkTopics().size(),
                REPARTITION_TOPICS_MAX,
                "repartition sinks");
        requireDistinct(all.stream().map(Subtopology::subtopologyId), "subtopology");
        // Two tasks would process the same partition, and overwrite each other's offsets.
        requireDistinct(all.stream().flatMap(Topology::inputsOf), "source topic");
        all.forEach(TopologyChecks::validate);
        return new Topology(topology);
    }

    private static void validate(Subtopology subtopology) {
        String id = subtopology.subtopologyId();
        TaskRole.requireValid(id);
        require(
                Topology.inputsOf(subtopology).findAny().isPresent(),
                "subtopology %s reads no topic: give it a source",
                id);
        Topology.topicsOf(subtopology).forEach(TopologyChecks::validateName);
        requireDistinct(
                subtopology.stateChangelogTopics().stream().map(TopicInfo::name),
                "changelog topic");
        for (TopicInfo topic : subtopology.stateChangelogTopics()) {
            require(
                    topic.partitions() == 0,
                    "changelog topic %s has the partition count %d: use 0, because the coordinator derives it",
                    topic.name(),
                    topic.partitions());
        }
        Topology.internalTopicsOf(subtopology)
                .forEach(topic -> {
                    require(
                            topic.partitions() >= 0,
                            "topic %s has the partition count %d: use 0 or more",
                            topic.name(),
                            topic.partitions());
                    requireDistinct(
                            topic.topicConfigs().stream().map(TopicConfig::key), "topic setting");
                });
        for (var group : subtopology.copartitionGroups()) {
            require(
                    areIndexes(group.sourceTopics(), subtopology.sourceTopics())
                            && areIndexes(
                                    group.repartitionSourceTopics(),
                                    subtopology.repartitionSourceTopics()),
                    "a copartition group of subtopology %s has an invalid index: refer once to each of its topics",
                    id);
        }
    }

    private static void validateName(String topic) {
        TopicNames.violation(topic)
                .ifPresent(why -> {
                    throw new InvalidTopology(why);
                });
        require(
                StateTopics.writeRejection(topic) == null,
                "topic %s is internal to the cluster: remove it from the topology",
                topic);
    }

    private static boolean areIndexes(List<Short> indexes, List<?> topics) {
        return indexes.size() <= topics.size()
                && indexes.stream().allMatch(index -> index >= 0 && index < topics.size());
    }

    static <T> void limit(Collection<T> parts, ToLongFunction<T> size, int countMax, String what) {
        long count = parts.stream().mapToLong(size).sum();
        require(
                count <= countMax,
                "the topology has %d %s, but the limit is %d: split the application",
                count,
                what,
                countMax);
    }

    private static void requireDistinct(Stream<String> names, String what) {
        Set<String> seen = new HashSet<>();
        names.forEach(name ->
                require(seen.add(name), "the topology has %s %s twice: remove one", what, name));
    }

    private static void require(boolean holds, String message, Object... values) {
        if (!holds) {
            throw new InvalidTopology(message.formatted(values));
        }
    }
}
