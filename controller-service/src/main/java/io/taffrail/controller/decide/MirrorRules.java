package io.taffrail.controller.decide;

import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the state of mirrors out of the reach of tools that manage settings. */
final class MirrorRules {

    private MirrorRules() {}

    static boolean areEnabled(MetadataImage image) {
        return image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.STANDBYS;
    }

    /**
     * Promotes the topic if the edits request it, and restores the state that they have deleted.
     *
     * @param after the topic's settings with the edits; changed in place
     */
    static Optional<Rejection> settle(
            MetadataImage image, TopicImage topic, Map<String, String> after) {
        Map<String, String> before = image.configs(ConfigResource.topic(topic.name()));
        String source = before.get(MirrorConfigs.SOURCE);
        if (source != null) {
            after.putIfAbsent(MirrorConfigs.SOURCE, source);
        }
        if (!areEnabled(image)) {
            return Optional.empty();
        }
        String originalId = before.get(BackupConfigs.ORIGINAL_TOPIC_ID);
        if (source != null && originalId != null) {
            after.putIfAbsent(BackupConfigs.ORIGINAL_TOPIC_ID, originalId);
        }
        if (source != null && !source.equals(after.get(MirrorConfigs.SOURCE))) {
            return rejected(
                    "%s of topic %s cannot be changed: leave it out",
                    MirrorConfigs.SOURCE, topic.name());
        }
        boolean isPromoted =
                after.remove(MirrorConfigs.IN_PROGRESS, MirrorConfigs.promotionOf(topic));
        return isPromoted || !MirrorConfigs.isMirrored(before) || MirrorConfigs.isMirrored(after)
                ? Optional.empty()
                : rejected(
                        "%s of topic %s cannot be changed or deleted: leave it out, or promote the topic with `taffrail mirror promote --topics %s` of the cluster's release",
                        MirrorConfigs.IN_PROGRESS, topic.name(), topic.name());
    }

    /** Lower levels reject every change to a group that has the mark of a mirror. */
    static List<ConfigChanged> downgradeEvents(MetadataImage image, short level) {
        return image.configuredResources().stream()
                .filter(resource ->
                        areEnabled(image)
                                && level < RulesLevels.STANDBYS
                                && resource.type() == ConfigResource.Type.GROUP
                                && image.configs(resource).containsKey(MirrorConfigs.SOURCE))
                .map(resource -> new ConfigChanged(resource, MirrorConfigs.SOURCE, null))
                .toList();
    }

    /** A group keeps its mark only while that holds back a webhook. */
    static void keepMark(MetadataImage image, ConfigResource group, Map<String, String> after) {
        String mark = image.configs(group).get(MirrorConfigs.SOURCE);
        if (mark != null
                && areEnabled(image)
                && image.access().webhooks().keySet().stream()
                        .anyMatch(id ->
                                id.group().equals(group.name())
                                        && MirrorConfigs.awaitsPromotion(image, id))) {
            after.put(MirrorConfigs.SOURCE, mark);
        }
    }

    private static Optional<Rejection> rejected(String message, Object... values) {
        return Optional.of(new Rejection(ErrorCode.INVALID_CONFIG, message.formatted(values)));
    }
}
