package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides whether dead letters contain a copy of the record when a request sets only the
 * dead-letter topic. Unlike in Kafka, they do, except in a shared topic, whose readers may have no
 * access to the source.
 */
public final class DeadLetterCopies {

    private DeadLetterCopies() {}

    /**
     * Returns the changes to a group's settings, plus the change to the copy setting that they
     * imply.
     */
    public static List<ConfigChange> addTo(
            List<ConfigChange> changes, MetadataImage image, String group) {
        if (areSpecified(changes)) {
            return changes;
        }
        Map<String, String> stored = image.configs(ConfigResource.group(group));
        String copies = stored.get(ShareConfigs.DEAD_LETTER_COPY);
        List<ConfigChange> all = new ArrayList<>(changes);
        for (ConfigChange each : changes) {
            String topic = each.value();
            if (topic == null || !each.name().equals(ShareConfigs.DEAD_LETTER_TOPIC)) {
                continue;
            }
            boolean isShared = DeadLetterPermissions.isShared(image, topic.strip());
            if (!isShared && copies == null) {
                all.add(new ConfigChange(ShareConfigs.DEAD_LETTER_COPY, "true"));
            } else if (isShared
                    && copies != null
                    && Boolean.parseBoolean(copies.strip())
                    && !topic.equals(stored.get(each.name()))) {
                all.add(new ConfigChange(ShareConfigs.DEAD_LETTER_COPY, null));
            }
        }
        return all;
    }

    public static boolean areSpecified(List<ConfigChange> changes) {
        return changes.stream().anyMatch(each -> each.name().equals(ShareConfigs.DEAD_LETTER_COPY));
    }
}
