package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.SchemaRequirement;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.LateWrites;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicNames;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.ScheduledRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up topics by name. As in Kafka, a topic is created on the first write if {@code
 * auto.create.topics.enable} allows it. Only creation blocks, and must run on a virtual thread.
 */
public final class TopicDirectory {

    private static final long RETRY_NS = 100_000_000;

    private final ClusterMetadata metadata;
    private final Function<Access, ClusterAdmin> admin;
    private final int nodeId;
    private final Map<String, String> properties;
    private final int creationTimeoutMs;
    private final Clock clock;

    private volatile Settings settings;

    /**
     * The effective settings for one metadata image, cached because every request looks them up.
     */
    private record Settings(
            MetadataImage image,
            EffectiveConfigs configs,
            ConcurrentHashMap<String, RecordConstraints> ofTopics) {}

    /**
     * What a topic requires of each record.
     *
     * @param retentionMs -1 if the topic deletes nothing by age
     */
    private record RecordConstraints(
            int recordBytesMax,
            int minInSyncReplicas,
            int pendingRecordsMax,
            boolean isCompacted,
            boolean isMirrored,
            boolean hasOwnTimes,
            long olderMaxMs,
            long newerMaxMs,
            long retentionMs,
            long retentionPausedUntilMs,
            SchemaRequirements schemas) {}

    /**
     * @param admin returns an admin client that acts for a caller
     * @param properties settings, under Kafka's names, that apply if the cluster does not set them,
     *     such as {@code auto.create.topics.enable}
     * @param creationTimeoutMs the time allowed to create a topic, and for its partitions to get
     *     leaders
     */
    public TopicDirectory(
            ClusterMetadata metadata,
            Function<Access, ClusterAdmin> admin,
            int nodeId,
            Map<String, String> properties,
            int creationTimeoutMs,
            Clock clock) {
        this.metadata = metadata;
        this.admin = admin;
        this.nodeId = nodeId;
        this.properties = Map.copyOf(properties);
        this.creationTimeoutMs = creationTimeoutMs;
        this.clock = clock;
        this.settings = settingsOf(metadata.image());
    }

    public MetadataImage image() {
        return metadata.image();
    }

    /** The metadata image, or an error for the client if the metadata has not been loaded yet. */
    public CallResult<MetadataImage> known() {
        return metadata.known();
    }

    /** Returns the topic if the caller may describe it. */
    public CallResult<TopicImage> find(String name, CallerAccess caller) {
        Rejection rejection = caller.rejection(Operation.DESCRIBE, ResourceKind.TOPIC, name);
        return rejection == null ? metadata.topic(name) : CallResult.failure(rejection);
    }

    /**
     * Returns the topic if the caller may write to it. If necessary, creates the topic and waits
     * until its partitions have leaders.
     */
    public CallResult<TopicImage> findOrCreate(String name, CallerAccess caller) {
        // Authorize first, so that the error does not reveal which topics exist.
        Rejection rejection = writeRejection(name, caller);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        TopicImage topic = metadata.image().topic(name);
        if (topic != null) {
            return rules(name).isMirrored()
                    ? CallResult.failure(MirrorConfigs.readOnly(name))
                    : CallResult.of(topic);
        }
        Optional<String> ofName = TopicNames.violation(name);
        if (ofName.isPresent()) {
            return CallResult.failure(ErrorCode.INVALID_TOPIC_EXCEPTION, ofName.get());
        }
        return isCreationAllowed() ? create(name, caller) : metadata.topic(name);
    }

    /** Returns the topic if it exists, and the caller may write to it. */
    public CallResult<TopicImage> findWritable(String name, CallerAccess caller) {
        Rejection rejection = writeRejection(name, caller);
        if (rejection == null && rules(name).isMirrored()) {
            rejection = MirrorConfigs.readOnly(name);
        }
        return rejection == null ? metadata.topic(name) : CallResult.failure(rejection);
    }

    /** Whether {@link #findOrCreate} would try to create the topic. */
    public boolean wouldCreate(String name, CallerAccess caller) {
        return metadata.image().topic(name) == null
                && writeRejection(name, caller) == null
                && TopicNames.violation(name).isEmpty()
                && isCreationAllowed();
    }

    private @Nullable Rejection writeRejection(String name, CallerAccess caller) {
        Rejection rejection = caller.rejection(Operation.WRITE, ResourceKind.TOPIC, name);
        if (rejection == null) {
            rejection = StateTopics.writeRejection(metadata.image(), name);
        }
        if (rejection == null) {
            rejection = PassiveMode.rejection(metadata.image(), name);
        }
        return rejection != null ? rejection : caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE);
    }

    /**
     * The current state of the topic. During an upload it can gain partitions, or be deleted and
     * recreated.
     */
    public CallResult<TopicImage> refresh(TopicImage earlier) {
        return metadata.topic(earlier.name());
    }

    /** The topic's maximum batch size, which also limits the size of a record. */
    public int recordBytesMax(String topic) {
        return rules(topic).recordBytesMax();
    }

    /** Whether the topic is compacted, and therefore requires keys. */
    public boolean isCompacted(String topic) {
        return rules(topic).isCompacted();
    }

    public int pendingRecordsMax(String topic) {
        return rules(topic).pendingRecordsMax();
    }

    /** What the topic requires of a record that is delivered later. */
    public ScheduledRecord.Target requirementsOf(TopicImage topic) {
        RecordConstraints rules = rules(topic.name());
        return new ScheduledRecord.Target(
                topic.name(),
                topic.partitions().size(),
                rules.isCompacted(),
                rules.recordBytesMax());
    }

    /** Whether the partition is missing, or known to reject writes with {@code acks=all}. */
    public boolean isUnwritable(TopicPartition id) {
        PartitionImage partition = image().partition(id.topic(), id.partition());
        return partition == null
                || (!partition.hasLeader()
                        || partition.isr().size()
                                < partition.effectiveMinIsr(rules(id.topic()).minInSyncReplicas()));
    }

    /** The topic's schema validation requirements. */
    public SchemaRequirements schemaNeeds(String topic) {
        return rules(topic).schemas();
    }

    /** Returns why the topic would reject the record now, or null. The topic need not exist yet. */
    public @Nullable Rejection rejection(String topic, NewRecord record) {
        return rejection(topic, record, clock.nowMs());
    }

    /**
     * Returns why the topic would reject the record, or null. The broker would reject the whole
     * batch, or acknowledge a record that its next retention check can delete.
     */
    public @Nullable Rejection rejection(String topic, NewRecord record, long nowMs) {
        RecordConstraints rules = rules(topic);
        if (rules.isCompacted() && record.key() == null) {
            return new Rejection(
                    ErrorCode.INVALID_RECORD,
                    "topic " + topic + " is compacted and the record has no key");
        }
        if (rules.hasOwnTimes()
                && LateWrites.isLate(record.timestampMs(), rules.retentionMs(), nowMs)
                && nowMs >= rules.retentionPausedUntilMs()) {
            return new Rejection(
                    ErrorCode.INVALID_TIMESTAMP,
                    LateWrites.explanation(
                            topic,
                            image().topic(topic) != null,
                            Instant.ofEpochMilli(record.timestampMs()).toString(),
                            rules.retentionMs()));
        }
        long ageMs = nowMs - record.timestampMs();
        boolean isTimely = ageMs <= rules.olderMaxMs() && -ageMs <= rules.newerMaxMs();
        return isTimely || !rules.hasOwnTimes()
                ? null
                : new Rejection(
                        ErrorCode.INVALID_TIMESTAMP,
                        "timestamp "
                                + record.timestampMs()
                                + " is too far from the current time for topic "
                                + topic
                                + ": see message.timestamp.before.max.ms and message.timestamp.after.max.ms");
    }

    /** The cluster settings currently in effect on this node. */
    public EffectiveConfigs configs() {
        return current().configs();
    }

    /** A broker can have its own default, and any broker can get a replica. */
    private static long shortestRetentionMs(Settings now, String topic) {
        List<NodeImage> brokers = now.image().brokers();
        Stream<EffectiveConfigs> all =
                brokers.isEmpty()
                        ? Stream.of(now.configs())
                        : brokers.stream().map(each -> now.configs().onBroker(each.id()));
        return all.mapToLong(each -> each.topicLong(topic, TopicConfigs.RETENTION_MS))
                .filter(ms -> ms >= 0)
                .min()
                .orElse(-1);
    }

    private RecordConstraints rules(String topic) {
        Settings now = current();
        RecordConstraints known = now.ofTopics().get(topic);
        if (known == null) {
            known =
                    new RecordConstraints(
                            Math.min(
                                    now.configs().topicInt(topic, TopicConfigs.MAX_MESSAGE_BYTES),
                                    now.configs().topicInt(topic, TopicConfigs.SEGMENT_BYTES)),
                            now.configs().topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS),
                            now.configs().topicInt(topic, ScheduleConfigs.MAX_RECORDS),
                            now.configs()
                                    .topicList(topic, TopicConfigs.CLEANUP_POLICY)
                                    .contains("compact"),
                            MirrorConfigs.isMirrored(now.image(), topic),
                            now.configs()
                                    .topicText(topic, TopicConfigs.MESSAGE_TIMESTAMP_TYPE)
                                    .equals("CreateTime"),
                            now.configs()
                                    .topicLong(topic, TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                            now.configs()
                                    .topicLong(topic, TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
                            now.configs()
                                            .topicList(topic, TopicConfigs.CLEANUP_POLICY)
                                            .contains("delete")
                                    ? shortestRetentionMs(now, topic)
                                    : -1,
                            now.configs().topicLong(topic, BackupConfigs.RETENTION_PAUSED_UNTIL_MS),
                            new SchemaRequirements(
                                    need(
                                            now.configs(),
                                            topic,
                                            SchemaConfigs.KEY_VALIDATION,
                                            SchemaConfigs.KEY_STRATEGY),
                                    need(
                                            now.configs(),
                                            topic,
                                            SchemaConfigs.VALUE_VALIDATION,
                                            SchemaConfigs.VALUE_STRATEGY)));
            // Rejected requests can name any number of topics that are never created.
            if (now.image().topic(topic) != null) {
                now.ofTopics().put(topic, known);
            }
        }
        return known;
    }

    private static SchemaRequirement need(
            EffectiveConfigs configs, String topic, String validation, String strategy) {
        return SchemaRequirement.of(
                configs.topicBoolean(topic, validation), configs.topicText(topic, strategy));
    }

    private Settings current() {
        MetadataImage image = metadata.image();
        Settings known = settings;
        if (known.image() != image) {
            known = settingsOf(image);
            settings = known;
        }
        return known;
    }

    private Settings settingsOf(MetadataImage image) {
        return new Settings(
                image, new EffectiveConfigs(image, nodeId, properties), new ConcurrentHashMap<>());
    }

    /** As in Kafka, requires the CREATE permission on the topic or the cluster. */
    private CallResult<TopicImage> create(String name, CallerAccess caller) {
        if (caller.rejectionOnCluster(Operation.CREATE) != null) {
            Rejection rejection = caller.rejection(Operation.CREATE, ResourceKind.TOPIC, name);
            if (rejection != null) {
                return CallResult.failure(rejection);
            }
        }
        return create(name, admin.apply(caller.now()));
    }

    CallResult<TopicImage> create(String name, ClusterAdmin client) {
        var topic = new NewTopic(name, -1, (short) -1, Map.of(), Map.of());
        long begunNs = clock.nanoTime();
        while (true) {
            if (!(client.createTopic(topic, false).join()
                    instanceof CallResult.Failure<Done> rejected)) {
                return await(name);
            }
            Rejection why = rejected.rejected();
            if (why.reason() == ErrorCode.TOPIC_ALREADY_EXISTS) {
                // Another request created it, or this request did and the response was lost.
                return await(name);
            }
            long waitedMs = (clock.nanoTime() - begunNs) / 1_000_000;
            if (!isControllerUnavailable(why) || waitedMs >= creationTimeoutMs) {
                return CallResult.failure(why);
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    /** No controller responds during an election, so the request is retried. */
    private static boolean isControllerUnavailable(Rejection why) {
        return why.reason() == ErrorCode.NETWORK_EXCEPTION
                || why.reason() == ErrorCode.NOT_CONTROLLER;
    }

    private CallResult<TopicImage> await(String name) {
        metadata.await(image -> ready(image, name) != null, creationTimeoutMs).join();
        TopicImage topic = ready(metadata.image(), name);
        return topic != null
                ? CallResult.of(topic)
                : CallResult.failure(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        "topic "
                                + name
                                + " was created but has no leaders after "
                                + creationTimeoutMs
                                + " ms: check that a broker is up, and retry");
    }

    private static @Nullable TopicImage ready(MetadataImage image, String name) {
        TopicImage topic = image.topic(name);
        boolean isReady =
                topic != null && topic.partitions().stream().allMatch(PartitionImage::hasLeader);
        return isReady ? topic : null;
    }

    private boolean isCreationAllowed() {
        return configs().brokerBoolean(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE);
    }
}
