package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.Subtopology;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicInfo;
import org.apache.kafka.coordinator.group.streams.StreamsTopology;
import org.jspecify.annotations.Nullable;

/** The subtopologies of an application, with the topics that each reads and needs. */
public final class Topology {
    /** Of a group whose topology is not in the log. */
    public static final Topology NONE = new Topology(new StreamsGroupTopologyValue());

    /** The heap of a name, a setting or a list, with its copies in a {@link TopologyPlan}. */
    private static final int ELEMENT_BYTES = 200;

    private static final int LISTS_OF_SUBTOPOLOGY = 6;

    private final StreamsGroupTopologyValue stored;
    private final StreamsTopology indexed;
    private final long heapBytes;

    /**
     * @param stored has passed {@link TopologyChecks}, and must not change afterwards
     */
    public Topology(StreamsGroupTopologyValue stored) {
        this.stored = stored;
        this.indexed =
                new StreamsTopology(
                        stored.epoch(),
                        stored.subtopologies().stream()
                                .collect(
                                        Collectors.toMap(
                                                Subtopology::subtopologyId, each -> each)));
        this.heapBytes =
                stored.size(new ObjectSerializationCache(), (short) 0)
                        + ELEMENT_BYTES
                                * stored.subtopologies().stream()
                                        .mapToLong(Topology::elementCount)
                                        .sum();
    }

    private static long elementCount(Subtopology subtopology) {
        return LISTS_OF_SUBTOPOLOGY
                + topicsOf(subtopology).count()
                + subtopology.copartitionGroups().size()
                + internalTopicsOf(subtopology)
                        .mapToLong(each -> 1 + each.topicConfigs().size())
                        .sum();
    }

    static Stream<TopicInfo> internalTopicsOf(Subtopology subtopology) {
        return Stream.concat(
                subtopology.repartitionSourceTopics().stream(),
                subtopology.stateChangelogTopics().stream());
    }

    static Stream<String> inputsOf(Subtopology subtopology) {
        return Stream.concat(
                subtopology.sourceTopics().stream(),
                subtopology.repartitionSourceTopics().stream().map(TopicInfo::name));
    }

    static Stream<String> topicsOf(Subtopology subtopology) {
        return Stream.of(
                        subtopology.sourceTopics().stream(),
                        subtopology.repartitionSinkTopics().stream(),
                        internalTopicsOf(subtopology).map(TopicInfo::name))
                .flatMap(names -> names);
    }

    public StreamsGroupTopologyValue stored() {
        return stored;
    }

    StreamsTopology indexed() {
        return indexed;
    }

    public int epoch() {
        return stored.epoch();
    }

    public long heapBytes() {
        return heapBytes;
    }

    public boolean reads(String topic) {
        return indexed.sourceTopicMap().containsKey(topic);
    }

    /** The existing partitions that the tasks in that role read, by topic. */
    public Map<String, List<Integer>> partitions(
            PartitionSet tasks, TaskRole role, MetadataImage image) {
        Map<String, List<Integer>> partitions = new TreeMap<>();
        for (UUID key : tasks.topics()) {
            Subtopology subtopology = indexed.subtopologies().get(TaskRole.subtopologyOf(key));
            if (subtopology == null || !role.isOf(key)) {
                continue;
            }
            List<Integer> numbers = tasks.partitions(key);
            inputsOf(subtopology)
                    .forEach(topic ->
                            partitions.put(
                                    topic,
                                    numbers.stream()
                                            .takeWhile(p -> image.partition(topic, p) != null)
                                            .toList()));
        }
        partitions.values().removeIf(List::isEmpty);
        return partitions;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Topology that
                && epoch() == that.epoch()
                && indexed.subtopologies().equals(that.indexed.subtopologies());
    }

    @Override
    public int hashCode() {
        return indexed.subtopologies().hashCode();
    }
}
