package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.gateway.coordinator.group.consumer.TopicsHash;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.streams.topics.ConfiguredSubtopology;
import org.apache.kafka.coordinator.group.streams.topics.ConfiguredTopology;
import org.apache.kafka.coordinator.group.streams.topics.InternalTopicManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOPLogger;

/** A topology applied to the cluster's topics: its tasks, or the reason why it cannot run yet. */
public final class TopologyPlan {
    /** One member can have all tasks, and its assignment must fit into a record. */
    public static final int TASKS_MAX = 20_000;

    private final Topology topology;
    private final long topicsHash;
    private final Map<UUID, UUID> keysByTopicId = new HashMap<>();
    private final @Nullable ConfiguredTopology configured;
    private final @Nullable StreamsStatus problem;
    private final SortedMap<String, ConfiguredSubtopology> subtopologies;
    private final int taskCount;

    private TopologyPlan(
            Topology topology,
            MetadataImage image,
            @Nullable ConfiguredTopology configured,
            @Nullable StreamsStatus problem) {
        this.topology = topology;
        this.topicsHash = hash(topology, image);
        this.configured = configured;
        this.problem = problem;
        this.subtopologies =
                configured == null || problem != null
                        ? Collections.emptySortedMap()
                        : configured.subtopologies().orElseThrow();
        this.taskCount =
                subtopologies.values().stream()
                        .mapToInt(ConfiguredSubtopology::numberOfTasks)
                        .sum();
        topology.indexed()
                .sourceTopicMap()
                .forEach((name, reader) -> {
                    TopicImage topic = image.topic(name);
                    if (topic != null) {
                        keysByTopicId.put(topic.id(), TaskRole.ACTIVE.key(reader.subtopologyId()));
                    }
                });
    }

    public static TopologyPlan of(Topology topology, MetadataImage image) {
        try {
            // The ids and the clock serve only its log messages.
            ConfiguredTopology configured =
                    InternalTopicManager.configureTopics(
                            NOPLogger.NOP_LOGGER,
                            "",
                            "",
                            0,
                            topology.indexed(),
                            new TopicsView(image),
                            Time.SYSTEM);
            configured
                    .subtopologies()
                    .ifPresent(all ->
                            TopologyChecks.limit(
                                    all.values(),
                                    ConfiguredSubtopology::numberOfTasks,
                                    TASKS_MAX,
                                    "tasks"));
            var problem =
                    configured
                            .topicConfigurationException()
                            .map(e -> status(StreamsStatus.Code.valueOf(e.status().name()), e));
            return new TopologyPlan(topology, image, configured, problem.orElse(null));
        } catch (InvalidTopology
                | ApiException
                | IllegalStateException
                | IllegalArgumentException e) {
            // A stored topology can turn out invalid when its topics appear or grow. This status
            // stops its members.
            return new TopologyPlan(
                    topology,
                    image,
                    null,
                    status(StreamsStatus.Code.INCORRECTLY_PARTITIONED_TOPICS, e));
        }
    }

    private static StreamsStatus status(StreamsStatus.Code code, RuntimeException cause) {
        return new StreamsStatus(code, String.valueOf(cause.getMessage()));
    }

    private static long hash(Topology topology, MetadataImage image) {
        return TopicsHash.of(topology.indexed().requiredTopics(), image);
    }

    /** This plan, unless one of its topics was created, deleted or expanded. */
    public TopologyPlan refreshed(MetadataImage image) {
        return hash(topology, image) == topicsHash ? this : of(topology, image);
    }

    public Topology topology() {
        return topology;
    }

    public long topicsHash() {
        return topicsHash;
    }

    /** Null if the tasks can be assigned. */
    public @Nullable StreamsStatus problem() {
        return problem;
    }

    /** Why a member cannot join with this topology, or null. */
    public @Nullable Rejection rejection() {
        return configured == null && problem != null
                ? new Rejection(ErrorCode.STREAMS_INVALID_TOPOLOGY, problem.detail())
                : null;
    }

    /** 0 while there is a problem. */
    public int taskCount() {
        return taskCount;
    }

    public boolean hasTask(UUID key, int partition) {
        ConfiguredSubtopology subtopology = subtopologies.get(TaskRole.subtopologyOf(key));
        return subtopology != null && partition >= 0 && partition < subtopology.numberOfTasks();
    }

    /** The key of the active tasks that read the topic, or null. */
    public @Nullable UUID readerOf(UUID topicId) {
        return keysByTopicId.get(topicId);
    }

    /** Copies, because a request links the topics that are added to it. */
    public Stream<CreatableTopic> missingTopics() {
        return configured == null
                ? Stream.empty()
                : configured.internalTopicsToBeCreated().values().stream()
                        .map(CreatableTopic::duplicate);
    }

    /** Includes the derived partition counts once the topics exist. */
    public StreamsGroupDescribeResponseData.Topology described() {
        return configured != null && problem == null
                ? configured.asStreamsGroupDescribeTopology()
                : topology.indexed().asStreamsGroupDescribeTopology();
    }

    SortedMap<String, ConfiguredSubtopology> subtopologies() {
        return subtopologies;
    }
}
