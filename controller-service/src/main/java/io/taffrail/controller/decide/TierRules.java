package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand.ChangeTiers;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.TierChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Orders uploads with elections. A change that is ignored once can never be accepted later, so its
 * leader may delete the objects that it names.
 */
final class TierRules {
    private TierRules() {}

    static Decision<MetadataEvent, CommandReply> change(MetadataImage before, ChangeTiers command) {
        var events = new ArrayList<MetadataEvent>();
        MetadataImage image = before;
        for (TierChange change : command.changes()) {
            TierImage current = image.tier(change.topicId(), change.partition());
            TierImage next =
                    isFromLeader(image, command.nodeId(), change)
                            ? change.applyTo(current)
                            : current;
            if (!next.equals(current)) {
                events.add(new TierChanged(change.topicId(), change.partition(), next));
                image = image.evolve(events.getLast(), image.appliedIndex());
            }
        }
        return new Decision<>(events, new Accepted());
    }

    private static boolean isFromLeader(MetadataImage image, int nodeId, TierChange change) {
        TopicImage topic = image.topic(change.topicId());
        PartitionImage partition = image.partition(change.topicId(), change.partition());
        return topic != null
                && partition != null
                && TierConfigs.isTiered(image, topic.name())
                && partition.leader() == nodeId
                && partition.leaderEpoch() == change.leaderEpoch();
    }

    /**
     * Empties the tiers of a topic whose new settings disable tiering, and fences its uploads. The
     * time as the version also exceeds those of indexes that restored metadata does not know.
     */
    static List<MetadataEvent> whenConfigured(
            MetadataImage image, ConfigResource resource, Map<String, String> after, long nowMs) {
        TopicImage topic =
                resource.type() == ConfigResource.Type.TOPIC ? image.topic(resource.name()) : null;
        var events = new ArrayList<MetadataEvent>();
        if (topic != null
                && TierConfigs.isTiered(image, topic.name())
                && !TierConfigs.isSet(after, TierConfigs.ENABLE)) {
            for (PartitionImage each : topic.partitions()) {
                TierImage tier = image.tier(topic.id(), each.partition());
                events.add(
                        new TierChanged(
                                topic.id(),
                                each.partition(),
                                TierImage.empty(
                                        Math.max(tier.version() + 1, nowMs), tier.startOffset())));
            }
        }
        return events;
    }

    /** Removes the entries of topics that are no longer tiered, which lower levels cannot read. */
    static List<MetadataEvent> downgradeEvents(MetadataImage image, short level) {
        return level >= RulesLevels.TIERED_STORAGE
                ? List.of()
                : image.tiers().keySet().stream()
                        .<MetadataEvent>map(key ->
                                new TierChanged(key.topicId(), key.partition(), TierImage.NONE))
                        .toList();
    }
}
