package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Pauses the originals of the webhooks that a promotion has started, so that only one cluster
 * sends.
 */
final class SourceWebhooks {

    private SourceWebhooks() {}

    /** Follows the fence, because a mirror would copy an earlier pause. */
    static void pause(Clusters clusters, Set<String> topics) {
        MetadataImage target = clusters.router().image();
        MetadataImage source = clusters.primary().router().image();
        Set<String> groups =
                target.access().webhooks().keySet().stream()
                        .filter(id ->
                                topics.contains(id.topic())
                                        && source.access().webhooks().containsKey(id))
                        .map(Webhook.Id::group)
                        .filter(group ->
                                target.configs(ConfigResource.group(group))
                                        .containsKey(MirrorConfigs.SOURCE))
                        .collect(Collectors.toCollection(TreeSet::new));
        new Administration(clusters.primary().router())
                .importMetadata(
                        groups.stream()
                                .<MetadataEvent>map(group ->
                                        new ConfigChanged(
                                                ConfigResource.group(group),
                                                ShareConfigs.PAUSED,
                                                "true"))
                                .toList());
        clusters.notes()
                .add(
                        "These webhooks continue in the target, and stay paused in the source: %s.",
                        groups);
    }
}
