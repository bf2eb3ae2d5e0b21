package io.taffrail.kernel.balance;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.TransactionConfigs;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives three replicas to the topics that have fewer only because the cluster had fewer brokers.
 * The controller marks those topics, and a gateway plans their moves.
 */
public final class DefaultReplicas {

    public static final int FACTOR = 3;
    public static final int MIN_IN_SYNC = 2;

    /** The key and the value of the mark, in {@link ClusterSettings#ofTopic}. */
    public static final String KEY = "replicas";

    public static final String MARK = "default";

    private DefaultReplicas() {}

    /** The registered brokers that are not being decommissioned, including those that are down. */
    public static List<NodeImage> brokers(MetadataImage image) {
        return image.nodes().stream()
                .filter(node -> node.role() == NodeRole.BROKER)
                .filter(node -> !RebalanceConfigs.isDecommissioned(image, node.id()))
                .toList();
    }

    /** Three replicas, or one per broker in a smaller cluster. */
    public static int possible(MetadataImage image) {
        return Math.clamp(brokers(image).size(), 1, FACTOR);
    }

    /** The fewest replicas that any partition has, once its reassignment has completed. */
    public static int of(TopicImage topic) {
        return topic.partitions().stream()
                .mapToInt(each -> each.targetReplicas().size())
                .min()
                .orElseThrow();
    }

    public static boolean isMarked(MetadataImage image, TopicImage topic) {
        return image.configs(ClusterSettings.ofTopic(topic.id())).containsKey(KEY);
    }

    /** Whether the topic lacks replicas that it gets from three brokers on. */
    public static boolean grows(MetadataImage image, EffectiveConfigs configs, TopicImage topic) {
        if (!isMarked(image, topic) || of(topic) >= FACTOR) {
            return false;
        }
        if (Companion.of(topic) != null
                && image.topic(Companion.ownerOf(topic.name())) instanceof TopicImage owner) {
            return of(owner) >= FACTOR || grows(image, configs, owner);
        }
        return isUnopposed(configs, topic.name());
    }

    /** The topics that can grow now. A move would wait for a broker that is down. */
    public static List<String> due(MetadataImage image) {
        List<NodeImage> brokers = brokers(image);
        if (brokers.size() < FACTOR || !brokers.stream().allMatch(NodeImage::isActive)) {
            return List.of();
        }
        EffectiveConfigs configs = EffectiveConfigs.ofCluster(image);
        return image.topics().stream()
                .filter(topic -> grows(image, configs, topic))
                .map(TopicImage::name)
                .toList();
    }

    /** Whether no operator has set a lower replication factor for new topics of this kind. */
    private static boolean isUnopposed(EffectiveConfigs configs, String topic) {
        return switch (topic) {
            case CoordinatedTopics.CONSUMER_OFFSETS ->
                    permitsThree(configs, CoordinatorConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR);
            case CoordinatedTopics.TRANSACTION_STATE, IdempotencyTopic.NAME ->
                    configs.brokerValue(TransactionConfigs.TOPIC_REPLICATION_FACTOR).isDefault()
                            ? isUnopposed(configs, CoordinatedTopics.CONSUMER_OFFSETS)
                            : permitsThree(configs, TransactionConfigs.TOPIC_REPLICATION_FACTOR);
            case QueueStateTopic.NAME -> permitsThree(configs, ShareConfigs.STATE_REPLICAS);
            default ->
                    StateTopics.contains(topic)
                            || permitsThree(configs, BrokerConfigs.DEFAULT_REPLICATION_FACTOR);
        };
    }

    /** Whether the replication factor with this name is unset, or at least three. */
    public static boolean permitsThree(EffectiveConfigs configs, String setting) {
        return configs.brokerValue(setting).isDefault() || configs.brokerInt(setting) >= FACTOR;
    }

    /**
     * The values of {@link ClusterSettings#DEFAULTS} that need more brokers, with their new values.
     */
    public static Map<String, String> loweredTo(MetadataImage image, int brokers) {
        var lowered = new TreeMap<>(image.configs(ClusterSettings.DEFAULTS));
        lowered.values().removeIf(value -> Integer.parseInt(value) <= brokers);
        lowered.replaceAll((_, _) -> Integer.toString(brokers));
        return lowered;
    }
}
