package io.taffrail.controller.projection;

import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LossReport;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.LossChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.ProducerIdsAllocated;
import io.taffrail.kernel.metadata.MetadataEvent.RecoveryRestored;
import io.taffrail.kernel.metadata.MetadataEvent.ReplicaReported;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataEvent.UncleanEpochRestored;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts log entries to history events. A pure function of the entry and the image before it, so
 * that replaying an entry produces the same events with the same ids.
 */
final class MetadataHistory {

    private static final JsonMapper JSON = JsonMapper.shared();

    // The widths of the columns in projection.sql.
    private static final int NAME_MAX = 512;
    private static final int TOPIC_MAX = 249;
    private static final int PRINCIPAL_MAX = 1024;

    private MetadataHistory() {}

    static List<HistoryEvent> of(MetadataEntry entry, MetadataImage before) {
        var history = new ArrayList<HistoryEvent>(entry.events().size());
        MetadataImage image = before;
        for (MetadataEvent event : entry.events()) {
            List<Description> descriptions =
                    event instanceof MetadataEvent.ErasureEvent erasure
                            ? ErasureHistory.describe(erasure, image)
                            : describe(event, image) instanceof Description one
                                    ? List.of(one)
                                    : List.of();
            image = image.evolve(event, entry.index());
            for (Description description : descriptions) {
                history.add(
                        new HistoryEvent(
                                HistoryEvent.id(entry.index(), history.size()),
                                entry.index(),
                                entry.timeMs(),
                                description.kind(),
                                description.resourceType(),
                                truncated(description.resourceName(), NAME_MAX),
                                description.topic() == null
                                        ? null
                                        : truncated(description.topic(), TOPIC_MAX),
                                description.nodeId(),
                                truncated(entry.principal(), PRINCIPAL_MAX),
                                description.reason(),
                                json(description.before()),
                                json(description.after())));
            }
        }
        return history;
    }

    /** A value that is too long for its column would stop the projection. */
    static String truncated(String text, int lengthMax) {
        return text.length() <= lengthMax ? text : text.substring(0, lengthMax - 1) + "…";
    }

    record Description(
            String kind,
            String resourceType,
            String resourceName,
            @Nullable String topic,
            @Nullable Integer nodeId,
            @Nullable String reason,
            @Nullable Map<String, ?> before,
            @Nullable Map<String, ?> after) {}

    private static @Nullable Description describe(MetadataEvent event, MetadataImage image) {
        return switch (event) {
            case ClusterCreated e ->
                    new Description(
                            "CLUSTER_CREATED",
                            "CLUSTER",
                            e.clusterId(),
                            null,
                            null,
                            null,
                            null,
                            Map.of("clusterId", e.clusterId()));
            case TopicCreated e -> topic("TOPIC_CREATED", e.topic().name(), null, facts(e.topic()));
            case TopicDeleted e -> {
                TopicImage topic = image.topic(e.topicId());
                yield topic("TOPIC_DELETED", e.name(), topic == null ? null : facts(topic), null);
            }
            case PartitionsAdded e -> {
                TopicImage topic = Objects.requireNonNull(image.topic(e.topicId()));
                int present = topic.partitions().size();
                yield topic(
                        "PARTITIONS_ADDED",
                        topic.name(),
                        Map.of("partitions", present),
                        Map.of("partitions", present + e.partitions().size()));
            }
            case PartitionChanged e -> partition(e, image);
            case ConfigChanged e -> isBookkeeping(e) ? null : config(e, image);
            case NodeRegistered e ->
                    node(
                            "NODE_REGISTERED",
                            e.node().id(),
                            facts(image.node(e.node().id())),
                            facts(e.node()));
            case NodeFenced e -> fenced("NODE_FENCED", e.nodeId(), false, true);
            case NodeUnfenced e -> fenced("NODE_UNFENCED", e.nodeId(), true, false);
            case NodeShutdownBegun e ->
                    node(
                            "NODE_SHUTDOWN_BEGUN",
                            e.nodeId(),
                            Map.of("inControlledShutdown", false),
                            Map.of("inControlledShutdown", true));
            case NodeUnregistered e ->
                    node("NODE_UNREGISTERED", e.nodeId(), facts(image.node(e.nodeId())), null);
            case ProducerIdsAllocated e ->
                    node(
                            "PRODUCER_IDS_ALLOCATED",
                            e.nodeId(),
                            null,
                            Map.of("first", e.firstProducerId(), "count", e.count()));
            case FeatureLevelChanged e ->
                    new Description(
                            "FEATURE_LEVEL_CHANGED",
                            "FEATURE",
                            e.feature(),
                            null,
                            null,
                            null,
                            Map.of("level", image.featureLevel(e.feature())),
                            Map.of("level", e.level()));
            case AccessEvent e -> AccessHistory.describe(e, image);
            case ReplicaReported e -> {
                String topic = Objects.requireNonNull(image.topic(e.topicId())).name();
                var facts = new LinkedHashMap<String, Object>();
                facts.put("broker", e.nodeId());
                facts.put("lastEpoch", e.log().lastEpoch());
                facts.put("endOffset", e.log().endOffset());
                facts.put(
                        "committedEnd",
                        e.log().committedEnd() == LogReport.UNKNOWN_END
                                ? null
                                : e.log().committedEnd());
                yield new Description(
                        "REPLICA_REPORTED",
                        "PARTITION",
                        topic + "-" + e.partition(),
                        topic,
                        e.nodeId(),
                        e.log().condition().name(),
                        null,
                        facts);
            }
            case LossChanged e -> loss(e, image);
            // Uploads are too frequent for the history.
            case MetadataEvent.TierChanged _ -> null;
            case MetadataEvent.ErasureEvent _ ->
                    throw new IllegalArgumentException("several descriptions: " + event);
            case RecoveryRestored _, UncleanEpochRestored _ ->
                    throw new IllegalArgumentException("only snapshots have " + event);
        };
    }

    /** A loss that continues in the same partitions would add an event at every retention check. */
    private static @Nullable Description loss(LossChanged event, MetadataImage image) {
        LossReport before = image.losses().getOrDefault(event.key(), LossReport.NONE);
        LossReport after = event.report();
        if (after.lost().size() == before.lost().size()) {
            return null;
        }
        LossReport shown = after.isOpen() ? after : before;
        var facts = new LinkedHashMap<String, Object>();
        facts.put("cause", event.key().kind().label());
        facts.put("group", truncated(event.key().group(), NAME_MAX));
        facts.put("records", shown.count());
        facts.put("offsets", shown.offsetsText());
        String topic = Objects.requireNonNull(image.topic(event.key().topicId())).name();
        return after.isOpen()
                ? topic("LOSS_REPORTED", topic, null, facts)
                : topic("LOSS_DISMISSED", topic, facts, null);
    }

    private static Description partition(PartitionChanged event, MetadataImage image) {
        TopicImage topic = Objects.requireNonNull(image.topic(event.topicId()));
        PartitionImage after = event.partition();
        PartitionImage before = Objects.requireNonNull(topic.partition(after.partition()));
        boolean isCoordinated = before.hasCoordinator() || after.hasCoordinator();
        return new Description(
                partitionKind(before, after),
                "PARTITION",
                topic.name() + "-" + after.partition(),
                topic.name(),
                nodeOf(before, after),
                event.reason().name(),
                facts(before, isCoordinated),
                facts(after, isCoordinated));
    }

    /**
     * The node that the change concerns: the partition's new coordinator or leader, or the previous
     * one if there is none.
     */
    private static int nodeOf(PartitionImage before, PartitionImage after) {
        if (before.coordinator() != after.coordinator()) {
            return after.hasCoordinator() ? after.coordinator() : before.coordinator();
        }
        return after.hasLeader() ? after.leader() : before.leader();
    }

    /** Names the most significant change: coordinator or leader, then replicas, then ISR. */
    private static String partitionKind(PartitionImage before, PartitionImage after) {
        if (before.coordinator() != after.coordinator()) {
            return "COORDINATOR_CHANGED";
        }
        boolean hasOtherReplicas =
                !before.replicas().equals(after.replicas())
                        || !before.addingReplicas().equals(after.addingReplicas())
                        || !before.removingReplicas().equals(after.removingReplicas());
        if (hasOtherReplicas && before.leader() == after.leader()) {
            return "REPLICAS_CHANGED";
        }
        return before.leaderEpoch() != after.leaderEpoch() ? "LEADER_CHANGED" : "ISR_CHANGED";
    }

    private static boolean isBookkeeping(ConfigChanged event) {
        return event.key().equals(DeadLetterPermissions.CREATOR)
                || (ClusterSettings.isOwn(event.resource())
                        && !event.resource().equals(ClusterSettings.RESOLVED));
    }

    private static Description config(ConfigChanged event, MetadataImage image) {
        ConfigResource resource = event.resource();
        boolean isTopic = resource.type() == ConfigResource.Type.TOPIC;
        boolean isOfOneNode =
                resource.type() == ConfigResource.Type.BROKER && !resource.name().isEmpty();
        String before = image.configs(resource).get(event.key());
        String after = event.value();
        return new Description(
                "CONFIG_CHANGED",
                resource.type().name(),
                resource.name(),
                isTopic ? resource.name() : null,
                isOfOneNode ? Integer.valueOf(resource.name()) : null,
                null,
                before == null ? null : Map.of(event.key(), before),
                after == null ? null : Map.of(event.key(), after));
    }

    private static Description topic(
            String kind,
            String name,
            @Nullable Map<String, ?> before,
            @Nullable Map<String, ?> after) {
        return new Description(kind, "TOPIC", name, name, null, null, before, after);
    }

    private static Description fenced(String kind, int nodeId, boolean before, boolean after) {
        return node(kind, nodeId, Map.of("fenced", before), Map.of("fenced", after));
    }

    private static Description node(
            String kind,
            int nodeId,
            @Nullable Map<String, ?> before,
            @Nullable Map<String, ?> after) {
        return new Description(
                kind, "NODE", Integer.toString(nodeId), null, nodeId, null, before, after);
    }

    private static Map<String, ?> facts(TopicImage topic) {
        var facts = new LinkedHashMap<String, Object>();
        facts.put("topicId", topic.id().toString());
        facts.put("partitions", topic.partitions().size());
        facts.put("replicationFactor", topic.partitions().getFirst().replicas().size());
        return facts;
    }

    private static Map<String, ?> facts(PartitionImage partition, boolean isCoordinated) {
        var facts = new LinkedHashMap<String, Object>();
        facts.put("leader", partition.leader());
        facts.put("leaderEpoch", partition.leaderEpoch());
        facts.put("replicas", partition.replicas());
        facts.put("isr", partition.isr());
        if (isCoordinated) {
            facts.put("coordinator", partition.coordinator());
        }
        if (!partition.elr().isEmpty()) {
            facts.put("elr", partition.elr());
        }
        if (partition.isReassigning()) {
            facts.put("addingReplicas", partition.addingReplicas());
            facts.put("removingReplicas", partition.removingReplicas());
        }
        return facts;
    }

    private static @Nullable Map<String, ?> facts(@Nullable NodeImage node) {
        if (node == null) {
            return null;
        }
        var facts = new LinkedHashMap<String, Object>();
        facts.put("epoch", node.epoch());
        facts.put("endpoints", node.endpoints().stream().map(Object::toString).toList());
        facts.put("rack", node.rack());
        facts.put("fenced", node.fenced());
        return facts;
    }

    private static @Nullable String json(@Nullable Map<String, ?> facts) {
        return facts == null ? null : JSON.writeValueAsString(facts);
    }
}
