package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the topics that are no longer compacted, and keeps them from being tiered. Their
 * replicas have removed different records, so one leader could upload a value, and the next lack
 * its tombstone (decision 48).
 */
final class CompactionHistory {

    private static final String KEY = ClusterSettings.COMPACTED;
    private static final String BEFORE = "before";

    /** The topic existed while nothing was recorded. */
    private static final String UNKNOWN = "unknown";

    private static final String DEFAULT_POLICY = "log." + TopicConfigs.CLEANUP_POLICY;

    private CompactionHistory() {}

    private static boolean isKept(MetadataImage image) {
        return image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.TIER_RULES;
    }

    private static @Nullable String entry(MetadataImage image, UUID topicId) {
        return image.configs(ClusterSettings.ofTopic(topicId)).get(KEY);
    }

    /** Appends the changes of the history that the decision causes. */
    static Decision<MetadataEvent, CommandReply> completing(
            MetadataImage before, long index, Decision<MetadataEvent, CommandReply> decision) {
        if (decision.events().stream().noneMatch(CompactionHistory::isRelevant)) {
            return decision;
        }
        MetadataImage after = before;
        for (MetadataEvent event : decision.events()) {
            after = after.evolve(event, index);
        }
        var events = new ArrayList<>(decision.events());
        for (TopicImage topic : affected(before, decision.events())) {
            String entry = entry(before, topic.id());
            String next = next(entry, topic, before, after);
            if (!Objects.equals(entry, next)) {
                events.add(new ConfigChanged(ClusterSettings.ofTopic(topic.id()), KEY, next));
            }
        }
        return new Decision<>(events, decision.reply());
    }

    private static boolean isRelevant(MetadataEvent event) {
        return event instanceof TopicDeleted
                || event instanceof FeatureLevelChanged
                || (event instanceof ConfigChanged changed
                        && (changed.key().equals(TopicConfigs.CLEANUP_POLICY)
                                || changed.key().equals(DEFAULT_POLICY)));
    }

    private static Collection<TopicImage> affected(
            MetadataImage image, List<MetadataEvent> events) {
        var topics = new LinkedHashMap<UUID, TopicImage>();
        for (MetadataEvent event : events.stream().filter(CompactionHistory::isRelevant).toList()) {
            TopicImage topic;
            if (event instanceof TopicDeleted deleted) {
                topic = image.topic(deleted.topicId());
            } else if (event instanceof ConfigChanged changed
                    && changed.resource().type() == ConfigResource.Type.TOPIC) {
                topic = image.topic(changed.resource().name());
            } else {
                return image.topics();
            }
            if (topic != null) {
                topics.put(topic.id(), topic);
            }
        }
        return topics.values();
    }

    private static @Nullable String next(
            @Nullable String entry, TopicImage topic, MetadataImage before, MetadataImage after) {
        if (!isKept(after)
                || after.topic(topic.id()) == null
                || StateTopics.contains(topic.name())) {
            return null;
        }
        if (!isKept(before)) {
            return TierConfigs.isTiered(before, topic.name()) ? null : UNKNOWN;
        }
        return isCompacted(before, topic.name()) && !isCompacted(after, topic.name())
                ? BEFORE
                : entry;
    }

    /** On any broker, since each can have its own default. */
    private static boolean isCompacted(MetadataImage image, String topic) {
        EffectiveConfigs cluster = EffectiveConfigs.ofCluster(image);
        return !TierConfigs.isTiered(image, topic)
                && Stream.concat(
                                Stream.of(cluster),
                                image.nodes().stream().map(node -> cluster.onBroker(node.id())))
                        .anyMatch(configs ->
                                configs.topicText(topic, TopicConfigs.CLEANUP_POLICY)
                                        .contains("compact"));
    }

    /** Why tiering must not be enabled for the topic with these overrides. */
    static Optional<Rejection> tieringRejection(
            MetadataImage image, String name, Map<String, String> after) {
        TopicImage topic = image.topic(name);
        if (topic == null || !isKept(image)) {
            return Optional.empty();
        }
        String entry = entry(image, topic.id());
        if (BEFORE.equals(entry) || isCompacted(image, name)) {
            return invalid(
                    "topic %s has been compacted, so tiering it could revive deleted keys: copy its records to a new topic, and tier that",
                    name);
        }
        // A single replica has only one version of the log.
        boolean isReplicated =
                topic.partitions().stream().anyMatch(each -> each.replicas().size() > 1);
        return UNKNOWN.equals(entry)
                        && isReplicated
                        && !TierConfigs.isSet(after, TierConfigs.NEVER_COMPACTED)
                ? invalid(
                        "topic %s is older than %s level %d, and tiering it could revive deleted keys if it was ever compacted: confirm that it was not with %s=true, or copy its records to a new topic",
                        name,
                        RulesLevels.FEATURE,
                        RulesLevels.TIER_RULES,
                        TierConfigs.NEVER_COMPACTED)
                : Optional.empty();
    }

    private static Optional<Rejection> invalid(String message, Object... values) {
        return Optional.of(new Rejection(ErrorCode.INVALID_CONFIG, message.formatted(values)));
    }
}
