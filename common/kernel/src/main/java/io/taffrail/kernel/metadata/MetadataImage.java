package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.fault.Invariant;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccountChanged;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.AclRemoved;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.Audited;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.GroupListChanged;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ProducerIdsAllocated;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import io.taffrail.kernel.metadata.MetadataEvent.RecoveryEvent;
import io.taffrail.kernel.metadata.MetadataEvent.TokenSecretChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataEvent.TopicEvent;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The cluster metadata at one index of the metadata log. It is the controller's state, the cache of
 * brokers and gateways, and the content of a snapshot. {@link #evolve} is the only transition
 * between images, so all of them agree.
 *
 * <p>Each subject has its own sub-image, which applies the events about it.
 *
 * <p>Immutable and thread-safe; successive images share unchanged data. Iteration is ordered by
 * name or ID, because decisions that depend on the order must be the same everywhere.
 */
public final class MetadataImage {

    /** A cluster before its first event. */
    public static final MetadataImage EMPTY =
            new MetadataImage(
                    0,
                    "",
                    TopicsImage.EMPTY,
                    NodesImage.EMPTY,
                    ConfigsImage.EMPTY,
                    FeaturesImage.EMPTY,
                    AccessImage.EMPTY,
                    RecoveryImage.EMPTY,
                    0);

    private final long appliedIndex;
    private final String clusterId;
    private final TopicsImage topics;
    private final NodesImage nodes;
    private final ConfigsImage configs;
    private final FeaturesImage features;
    private final AccessImage access;
    private final RecoveryImage recovery;
    private final long nextProducerId;

    private MetadataImage(
            long appliedIndex,
            String clusterId,
            TopicsImage topics,
            NodesImage nodes,
            ConfigsImage configs,
            FeaturesImage features,
            AccessImage access,
            RecoveryImage recovery,
            long nextProducerId) {
        this.appliedIndex = appliedIndex;
        this.clusterId = clusterId;
        this.topics = topics;
        this.nodes = nodes;
        this.configs = configs;
        this.features = features;
        this.access = access;
        this.recovery = recovery;
        this.nextProducerId = nextProducerId;
    }

    /** The index of the last log entry that this image contains; 0 before the first. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** The cluster ID, or an empty string before it is assigned. */
    public String clusterId() {
        return clusterId;
    }

    public @Nullable TopicImage topic(String name) {
        return topics.topic(name);
    }

    public @Nullable TopicImage topic(UUID id) {
        return topics.topic(id);
    }

    /** The number of partitions of all topics. */
    public long partitionCount() {
        return topics.partitionCount();
    }

    /** All topics, by name. */
    public Collection<TopicImage> topics() {
        return topics.all();
    }

    /**
     * Whether no topic was created or deleted between the two images, one of which evolved from the
     * other.
     */
    public boolean hasSameTopics(MetadataImage other) {
        return topics.hasSameNames(other.topics);
    }

    /**
     * The names of the topics that exist in only one of the images, or differ in state, settings,
     * queues or {@link #groupsHolding}.
     */
    public SortedSet<String> topicsDifferingFrom(MetadataImage other) {
        SortedSet<String> names = new TreeSet<>();
        topics.forEachDifference(other.topics, names::add);
        configs.forEachDifference(
                other.configs,
                resource -> {
                    if (resource.type() == ConfigResource.Type.TOPIC) {
                        names.add(resource.name());
                    } else if (TopicQueues.topicOf(resource) instanceof String topic) {
                        names.add(topic);
                    }
                });
        configs.forEachHolderDifference(other.configs, names::add);
        return names;
    }

    /** The resources whose overrides differ between the images. */
    public Set<ConfigResource> configsDifferingFrom(MetadataImage other) {
        Set<ConfigResource> resources = new HashSet<>();
        configs.forEachDifference(other.configs, resources::add);
        return resources;
    }

    /** The existing topic whose name collides with this one in metrics, or null. */
    public @Nullable String collidingTopic(String name) {
        return topics.colliding(name);
    }

    public @Nullable PartitionImage partition(String topic, int partition) {
        TopicImage image = topic(topic);
        return image == null ? null : image.partition(partition);
    }

    public @Nullable PartitionImage partition(UUID topicId, int partition) {
        TopicImage image = topic(topicId);
        return image == null ? null : image.partition(partition);
    }

    /** The partition's records in object storage; {@link TierImage#NONE} if it was never tiered. */
    public TierImage tier(UUID topicId, int partition) {
        return topics.tiers()
                .getOrDefault(new RecoveryImage.Key(topicId, partition), TierImage.NONE);
    }

    /** The partitions that are or were tiered, in a fixed order. */
    public Map<RecoveryImage.Key, TierImage> tiers() {
        return topics.tiers();
    }

    /** Reports the partitions whose {@link #tier} differs between the images. */
    public void forEachTierDifference(MetadataImage other, Consumer<RecoveryImage.Key> action) {
        MapDifference.forEach(topics.tiers(), other.topics.tiers(), action);
    }

    /** The reports of lost records, including dismissed ones, in a fixed order. */
    public Map<Loss.Key, LossReport> losses() {
        return topics.losses();
    }

    public ErasuresImage erasures() {
        return topics.erasures();
    }

    public @Nullable NodeImage node(int id) {
        return nodes.node(id);
    }

    /** All registered nodes, including fenced ones, by ID. */
    public Collection<NodeImage> nodes() {
        return nodes.all();
    }

    /** The unfenced brokers, by ID. */
    public List<NodeImage> brokers() {
        return nodes.alive(NodeRole.BROKER);
    }

    /** The unfenced gateways, by ID. */
    public List<NodeImage> gateways() {
        return nodes.alive(NodeRole.GATEWAY);
    }

    /** That resource's overrides, by name; empty if there are none. */
    public Map<String, String> configs(ConfigResource resource) {
        return configs.of(resource);
    }

    /** The groups that list the topic in {@code retention.topics}, by name. */
    public Set<String> groupsHolding(String topic) {
        return configs.groupsHolding(topic);
    }

    /** The resources that have overrides. */
    public Collection<ConfigResource> configuredResources() {
        return configs.resources();
    }

    /** The names of the resources of that type that have overrides. */
    public List<String> configuredNames(ConfigResource.Type type) {
        return configs.names(type);
    }

    /** The finalized levels of the enabled features, by name. */
    public Map<String, Short> features() {
        return features.levels();
    }

    public short featureLevel(String feature) {
        return features.levels().getOrDefault(feature, (short) 0);
    }

    /** The level of {@link RulesLevels#FEATURE}; 0 before the cluster is created. */
    public short rulesLevel() {
        return featureLevel(RulesLevels.FEATURE);
    }

    /** Users, ACLs and quotas. */
    public AccessImage access() {
        return access == AccessImage.EMPTY && clusterId().isEmpty() ? AccessImage.UNKNOWN : access;
    }

    public RecoveryImage recovery() {
        return recovery;
    }

    /** Whether the cluster is at level {@link RulesLevels#REPLICA_REPORTS} or above. */
    public boolean hasReplicaReports() {
        return featureLevel(RulesLevels.FEATURE) >= RulesLevels.REPLICA_REPORTS;
    }

    public long nextProducerId() {
        return nextProducerId;
    }

    /** The image after all events of that entry. */
    public MetadataImage evolve(MetadataEntry entry) {
        MetadataImage image = this;
        for (MetadataEvent event : entry.events()) {
            image = image.evolve(event, entry.index());
        }
        // Followers never see an entry without events.
        return image.with(
                entry.index(),
                entry.events().isEmpty() ? recovery : image.recovery.changedAt(entry.timeMs()));
    }

    /** The image after that event of the log entry at that index. */
    public MetadataImage evolve(MetadataEvent event, long index) {
        Invariant.check(
                index >= appliedIndex,
                "event of index %d after index %d was applied: %s",
                index,
                appliedIndex,
                event);
        return evolved(event).with(index, recovery.evolve(event, this));
    }

    /** See {@link RulesLevels#COMPARED_REPLICAS}. */
    public boolean comparesReplicas() {
        return featureLevel(RulesLevels.FEATURE) >= RulesLevels.COMPARED_REPLICAS;
    }

    /** The same content, known to be current up to that index. */
    public MetadataImage atIndex(long index) {
        return with(index, recovery);
    }

    private MetadataImage with(long index, RecoveryImage newRecovery) {
        return index == appliedIndex && newRecovery == recovery
                ? this
                : new MetadataImage(
                        index,
                        clusterId,
                        topics,
                        nodes,
                        configs,
                        features,
                        access,
                        newRecovery,
                        nextProducerId);
    }

    private MetadataImage evolved(MetadataEvent event) {
        return switch (event) {
            case ClusterCreated created ->
                    new MetadataImage(
                            appliedIndex,
                            created.clusterId(),
                            topics,
                            nodes,
                            configs,
                            features,
                            access,
                            recovery,
                            nextProducerId);
            case TopicEvent change -> with(topics.evolve(change), nodes, configsAfter(change));
            case NodeEvent change -> with(topics, nodes.evolve(change), configs);
            case ConfigChanged changed -> with(topics, nodes, configs.evolve(changed));
            case FeatureLevelChanged changed ->
                    with(features.evolve(changed), access, nextProducerId);
            case AccessEvent change -> with(features, evolved(access, change), nextProducerId);
            case RecoveryEvent _ -> this;
            case ProducerIdsAllocated ids ->
                    with(features, access, ids.firstProducerId() + ids.count());
        };
    }

    private static AccessImage evolved(AccessImage access, AccessEvent event) {
        return switch (event) {
            case AclAdded e -> access.with(e.acl());
            case AclRemoved e -> access.without(e.acl());
            case CredentialChanged e -> access.with(e.user(), e.mechanism(), e.credential());
            case QuotaChanged e -> access.with(e.entity(), e.key(), e.value());
            case ApiKeyChanged e -> access.with(e.id(), e.key());
            case AccountChanged e -> access.withAccount(e.user(), e.account());
            case GroupListChanged e -> access.withGroupList(e.id(), e.list());
            case TokenSecretChanged e -> access.withTokenSecret(e.secret());
            case InboundChanged e -> access.withInbound(e.id(), e.endpoint());
            case WebhookChanged e -> access.withWebhook(e.id(), e.webhook());
            case Audited _ -> access;
        };
    }

    /** Settings are deleted with their topic, so a new topic with this name starts without them. */
    private ConfigsImage configsAfter(TopicEvent event) {
        if (!(event instanceof TopicDeleted deleted)) {
            return configs;
        }
        String name = topics.existing(deleted.topicId()).name();
        return configs.without(ConfigResource.topic(name))
                .without(TopicQueues.existing(name))
                .without(TopicQueues.deleted(name));
    }

    private MetadataImage with(
            TopicsImage newTopics, NodesImage newNodes, ConfigsImage newConfigs) {
        return new MetadataImage(
                appliedIndex,
                clusterId,
                newTopics,
                newNodes,
                newConfigs,
                features,
                access,
                recovery,
                nextProducerId);
    }

    private MetadataImage with(
            FeaturesImage newFeatures, AccessImage newAccess, long newNextProducerId) {
        return new MetadataImage(
                appliedIndex,
                clusterId,
                topics,
                nodes,
                configs,
                newFeatures,
                newAccess,
                recovery,
                newNextProducerId);
    }
}
