package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.gateway.link.ClusterAdmin.NewTopic;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.SchemaNeed;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicNames;
import io.taffrail.kernel.runtime.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds a topic by name, and creates it when a producer names it first and {@code
 * auto.create.topics.enable} allows, as Kafka does. Only creation waits; it belongs on a virtual
 * thread.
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

    /** The effective settings under one image, kept because each look-up costs a request. */
    private record Settings(
            MetadataImage image,
            EffectiveConfigs configs,
            ConcurrentHashMap<String, TopicRules> ofTopics) {}

    /** What a topic requires of each record. */
    private record TopicRules(
            int recordBytesMax,
            int minInSyncReplicas,
            boolean isCompacted,
            boolean hasOwnTimes,
            long olderMaxMs,
            long newerMaxMs,
            SchemaNeeds schemas) {}

    /**
     * @param admin changes the cluster for a caller
     * @param properties settings in Kafka's names that hold where the cluster has none, such as
     *     {@code auto.create.topics.enable}
     * @param creationTimeoutMs how long a new topic may take to be made, and to get its leaders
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

    /**
     * The same for callers that pass the reason on to their client when the cluster is not known
     * yet.
     */
    public Answer<MetadataImage> known() {
        return metadata.known();
    }

    /** The topic, for a caller that may know of it. */
    public Answer<TopicImage> find(String name, CallerAccess caller) {
        Rejected objection = caller.objection(Operation.DESCRIBE, ResourceKind.TOPIC, name);
        return objection == null ? metadata.topic(name) : Answer.refused(objection);
    }

    /**
     * The topic for a caller that may write to it, made now if need be, once its partitions have
     * leaders.
     */
    public Answer<TopicImage> findOrCreate(String name, CallerAccess caller) {
        // First, so that no one learns which topics there are.
        Rejected objection = caller.objection(Operation.WRITE, ResourceKind.TOPIC, name);
        if (objection == null) {
            objection = StateTopics.writeObjection(name);
        }
        if (objection == null) {
            objection = caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE);
        }
        if (objection != null) {
            return Answer.refused(objection);
        }
        TopicImage topic = metadata.image().topic(name);
        if (topic != null) {
            return Answer.of(topic);
        }
        Optional<String> ofName = TopicNames.objection(name);
        if (ofName.isPresent()) {
            return Answer.refused(Rejection.INVALID_TOPIC_EXCEPTION, ofName.get());
        }
        return isCreationAllowed() ? create(name, caller) : metadata.topic(name);
    }

    /** The topic as it is now: during an upload it can grow, or be deleted and recreated. */
    public Answer<TopicImage> refresh(TopicImage earlier) {
        return metadata.topic(earlier.name());
    }

    /** The largest batch, and so the largest record, that the topic takes. */
    public int recordBytesMax(String topic) {
        return rules(topic).recordBytesMax();
    }

    /** Whether the topic keeps the last record of each key, and so needs keys. */
    public boolean isCompacted(String topic) {
        return rules(topic).isCompacted();
    }

    /** Whether the partition is known to reject writes with {@code acks=all}. */
    public boolean isUnwritable(TopicPartition id) {
        PartitionImage partition = image().partition(id.topic(), id.partition());
        return partition != null
                && (!partition.hasLeader()
                        || partition.isr().size()
                                < partition.neededInSync(rules(id.topic()).minInSyncReplicas()));
    }

    /** What the topic asks of its records by the schema registry. */
    public SchemaNeeds schemaNeeds(String topic) {
        return rules(topic).schemas();
    }

    /**
     * Why the topic does not take such a record, or null. The broker would refuse the whole batch
     * for it.
     */
    public @Nullable Rejected objection(String topic, NewRecord record, long nowMs) {
        TopicRules rules = rules(topic);
        if (rules.isCompacted() && record.key() == null) {
            return new Rejected(
                    Rejection.INVALID_RECORD,
                    "topic " + topic + " is compacted and the record has no key");
        }
        long ageMs = nowMs - record.timestampMs();
        boolean isTimely = ageMs <= rules.olderMaxMs() && -ageMs <= rules.newerMaxMs();
        return isTimely || !rules.hasOwnTimes()
                ? null
                : new Rejected(
                        Rejection.INVALID_TIMESTAMP,
                        "timestamp "
                                + record.timestampMs()
                                + " is too far from the current time for topic "
                                + topic
                                + ": see message.timestamp.before.max.ms and message.timestamp.after.max.ms");
    }

    /** The settings of the cluster as this node sees them now. */
    public EffectiveConfigs configs() {
        return current().configs();
    }

    private TopicRules rules(String topic) {
        Settings now = current();
        TopicRules known = now.ofTopics().get(topic);
        if (known == null) {
            known =
                    new TopicRules(
                            Math.min(
                                    now.configs().topicInt(topic, TopicConfigs.MAX_MESSAGE_BYTES),
                                    now.configs().topicInt(topic, TopicConfigs.SEGMENT_BYTES)),
                            now.configs().topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS),
                            now.configs()
                                    .topicList(topic, TopicConfigs.CLEANUP_POLICY)
                                    .contains("compact"),
                            now.configs()
                                    .topicText(topic, TopicConfigs.MESSAGE_TIMESTAMP_TYPE)
                                    .equals("CreateTime"),
                            now.configs()
                                    .topicLong(topic, TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                            now.configs()
                                    .topicLong(topic, TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
                            new SchemaNeeds(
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
            now.ofTopics().put(topic, known);
        }
        return known;
    }

    private static SchemaNeed need(
            EffectiveConfigs configs, String topic, String validation, String strategy) {
        return SchemaNeed.of(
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

    /** For those who may create this topic or any, as in Kafka. */
    private Answer<TopicImage> create(String name, CallerAccess caller) {
        if (caller.objectionOnCluster(Operation.CREATE) != null) {
            Rejected objection = caller.objection(Operation.CREATE, ResourceKind.TOPIC, name);
            if (objection != null) {
                return Answer.refused(objection);
            }
        }
        ClusterAdmin asked = admin.apply(caller.now());
        var topic = new NewTopic(name, -1, (short) -1, Map.of(), Map.of());
        long begunNs = clock.nanoTime();
        while (true) {
            if (!(asked.createTopic(topic, false).join() instanceof Answer.Refused<Done> refused)) {
                return await(name);
            }
            Rejected why = refused.rejected();
            if (why.reason() == Rejection.TOPIC_ALREADY_EXISTS) {
                // Another request created it, or this one did and its answer was lost.
                return await(name);
            }
            long waitedMs = (clock.nanoTime() - begunNs) / 1_000_000;
            if (!isControllerAway(why) || waitedMs >= creationTimeoutMs) {
                return Answer.refused(why);
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    /** No controller answers during an election, so the request is tried again. */
    private static boolean isControllerAway(Rejected why) {
        return why.reason() == Rejection.NETWORK_EXCEPTION
                || why.reason() == Rejection.NOT_CONTROLLER;
    }

    private Answer<TopicImage> await(String name) {
        metadata.await(image -> ready(image, name) != null, creationTimeoutMs).join();
        TopicImage topic = ready(metadata.image(), name);
        return topic != null
                ? Answer.of(topic)
                : Answer.refused(
                        Rejection.LEADER_NOT_AVAILABLE,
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
