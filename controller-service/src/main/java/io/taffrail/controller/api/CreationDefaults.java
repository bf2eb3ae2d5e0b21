package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.kernel.balance.DefaultReplicas;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigValue;
import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.config.TransactionConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.util.HashMap;
import java.util.Map;

/**
 * The defaults for values that a CreateTopics request omits. Internal topics have their own
 * defaults, so that it does not matter which client creates them.
 *
 * @param configs settings that become the topic's overrides
 */
record CreationDefaults(int partitions, int replicationFactor, Map<String, String> configs) {

    /**
     * @param own the overrides in the request
     */
    static CreationDefaults of(
            String topic,
            Map<String, String> own,
            EffectiveConfigs effective,
            MetadataImage image) {
        if (Companion.of(image, topic) instanceof Companion kind) {
            return ofCompanion(kind, Companion.ownerOf(topic), image);
        }
        return switch (topic) {
            case StateTopics.SCHEMAS ->
                    new CreationDefaults(
                            1,
                            DefaultReplicas.possible(image),
                            Map.of(TopicConfigs.CLEANUP_POLICY, "compact"));
            case StateTopics.MIRROR_STATUS ->
                    new CreationDefaults(
                            MirrorStatus.TOPIC_PARTITIONS,
                            DefaultReplicas.possible(image),
                            MirrorStatus.TOPIC_SETTINGS);
            case IdempotencyTopic.NAME ->
                    new CreationDefaults(
                            IdempotencyTopic.partitionsFor(DefaultReplicas.possible(image)),
                            DefaultReplicas.possible(image),
                            Map.of());
            case QueueStateTopic.NAME -> ofQueueState(effective, image);
            case CoordinatedTopics.CONSUMER_OFFSETS -> ofConsumerOffsets(effective, image);
            case CoordinatedTopics.TRANSACTION_STATE -> ofTransactionState(effective, image);
            default ->
                    new CreationDefaults(
                            effective.brokerInt(BrokerConfigs.NUM_PARTITIONS),
                            replicationFactor(own, effective, image),
                            Map.of());
        };
    }

    /**
     * As in Kafka, a topic with fewer replicas than {@code min.insync.replicas} acknowledges writes
     * with the replicas that it has. The default replication factor must not undercut a minimum
     * that someone has set.
     */
    private static int replicationFactor(
            Map<String, String> own, EffectiveConfigs effective, MetadataImage image) {
        ConfigValue minimum =
                effective.topicValue(own, TopicConfigs.key(TopicConfigs.MIN_INSYNC_REPLICAS));
        int usual = factor(BrokerConfigs.DEFAULT_REPLICATION_FACTOR, effective, image);
        // An invalid value is rejected later, with the name of the setting.
        return minimum.isDefault() || minimum.key().rejection(minimum.value()).isPresent()
                ? usual
                : Math.max(usual, Integer.parseInt(minimum.value().strip()));
    }

    /** A factor that nobody has set never needs more brokers than there are. */
    private static int factor(String setting, EffectiveConfigs effective, MetadataImage image) {
        int value = effective.brokerInt(setting);
        return effective.brokerValue(setting).isDefault()
                ? Math.min(value, DefaultReplicas.possible(image))
                : value;
    }

    /** A configured default for topics shows that more brokers are expected. */
    private static int offsetsFactor(EffectiveConfigs effective, MetadataImage image) {
        int own = factor(CoordinatorConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR, effective, image);
        return effective
                        .brokerValue(CoordinatorConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR)
                        .isDefault()
                ? Math.clamp(
                        factor(BrokerConfigs.DEFAULT_REPLICATION_FACTOR, effective, image),
                        own,
                        DefaultReplicas.FACTOR)
                : own;
    }

    /** A companion has as many replicas as its owner. */
    private static CreationDefaults ofCompanion(Companion kind, String owner, MetadataImage image) {
        PartitionImage first = image.partition(owner, 0);
        return new CreationDefaults(
                1,
                first == null ? DefaultReplicas.possible(image) : first.targetReplicas().size(),
                switch (kind) {
                    case SCHEDULE -> ScheduleConfigs.DEFAULTS;
                    case TARGETS -> Map.of(TopicConfigs.CLEANUP_POLICY, "compact");
                    case DELIVERIES -> Map.of(TopicConfigs.CLEANUP_POLICY, "delete");
                });
    }

    private static CreationDefaults ofQueueState(EffectiveConfigs effective, MetadataImage image) {

        return new CreationDefaults(
                effective.brokerInt(ShareConfigs.STATE_PARTITIONS),
                factor(ShareConfigs.STATE_REPLICAS, effective, image),
                Map.of(
                        TopicConfigs.CLEANUP_POLICY,
                        "compact",
                        TopicConfigs.COMPRESSION_TYPE,
                        "producer",
                        TopicConfigs.SEGMENT_BYTES,
                        effective.brokerValue(ShareConfigs.STATE_SEGMENT_BYTES).value()));
    }

    private static CreationDefaults ofConsumerOffsets(
            EffectiveConfigs effective, MetadataImage image) {
        return new CreationDefaults(
                effective.brokerInt(CoordinatorConfigs.OFFSETS_TOPIC_NUM_PARTITIONS),
                offsetsFactor(effective, image),
                Map.of(
                        TopicConfigs.CLEANUP_POLICY,
                        "compact",
                        TopicConfigs.COMPRESSION_TYPE,
                        "producer",
                        TopicConfigs.SEGMENT_BYTES,
                        effective
                                .brokerValue(CoordinatorConfigs.OFFSETS_TOPIC_SEGMENT_BYTES)
                                .value()));
    }

    private static CreationDefaults ofTransactionState(
            EffectiveConfigs effective, MetadataImage image) {
        ConfigValue factor = effective.brokerValue(TransactionConfigs.TOPIC_REPLICATION_FACTOR);
        int replicas = Integer.parseInt(factor.value().strip());
        if (factor.isDefault()) {
            // Configurations that predate transactions set only the replication factor of the
            // offsets topic.
            replicas = Math.min(replicas, offsetsFactor(effective, image));
        }
        var configs = new HashMap<String, String>();
        configs.put(TopicConfigs.CLEANUP_POLICY, "compact");
        configs.put(TopicConfigs.COMPRESSION_TYPE, "uncompressed");
        configs.put(
                TopicConfigs.SEGMENT_BYTES,
                effective.brokerValue(TransactionConfigs.TOPIC_SEGMENT_BYTES).value());
        ConfigValue minimum = effective.brokerValue(TransactionConfigs.TOPIC_MIN_ISR);
        // The default must not require every replica, unless someone has chosen their number.
        boolean isChosen =
                !factor.isDefault()
                        || !effective
                                .brokerValue(CoordinatorConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR)
                                .isDefault();
        if (!minimum.isDefault()
                || Integer.parseInt(minimum.value()) <= (isChosen ? replicas : replicas - 1)) {
            configs.put(TopicConfigs.MIN_INSYNC_REPLICAS, minimum.value());
        }
        return new CreationDefaults(
                effective.brokerInt(TransactionConfigs.TOPIC_NUM_PARTITIONS), replicas, configs);
    }

    /** Explains where the default replication factor comes from, if it is rejected. */
    CommandReply explained(CommandReply reply) {
        return reply instanceof Rejected rejected
                        && rejected.rejected().reason() == ErrorCode.INVALID_REPLICATION_FACTOR
                ? Rejected.because(
                        ErrorCode.INVALID_REPLICATION_FACTOR,
                        "%s; the default comes from %s and %s",
                        rejected.rejected().message(),
                        BrokerConfigs.DEFAULT_REPLICATION_FACTOR,
                        TopicConfigs.MIN_INSYNC_REPLICAS)
                : reply;
    }
}
