package io.taffrail.gateway.unread;

import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.DeadLetter;
import java.util.regex.Pattern;

/** Decides whose unread records matter. */
final class WatchedGroups {
    /** Kafka's tools generate a name for each run, and never return to it. */
    private static final Pattern OF_TOOLS =
            Pattern.compile("(console|perf)-consumer-\\d+|(console|perf)-share-consumer");

    private WatchedGroups() {}

    /** The consumers of a mirrored topic run in its source, which reports them. */
    static boolean includes(MetadataImage image, String group, TopicImage topic) {
        return !topic.internal()
                && !MirrorConfigs.isMirrored(image, topic.name())
                && !DeadLetter.isRedriveGroup(group)
                && !OF_TOOLS.matcher(group).matches()
                && !image.configs(ConfigResource.group(group))
                        .getOrDefault(GroupConfigs.UNREAD_ALERTS, "")
                        .strip()
                        .equalsIgnoreCase("false");
    }
}
