package io.taffrail.controller.decide;

import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The creator of a group's dead letters, which is stored among its settings. */
final class QueueRules {

    private QueueRules() {}

    static List<ConfigChanged> withoutCreators(MetadataImage image) {
        return image.configuredResources().stream()
                .filter(resource ->
                        image.configs(resource).containsKey(DeadLetterPermissions.CREATOR))
                .map(resource -> new ConfigChanged(resource, DeadLetterPermissions.CREATOR, null))
                .toList();
    }

    /** Validates a group's new settings, and removes a creator that has no dead-letter topic. */
    static Optional<Rejection> validateGroupSettings(
            MetadataImage image, Map<String, String> settings) {
        String creator =
                image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.DEAD_LETTER_CREATORS
                        ? settings.remove(DeadLetterPermissions.CREATOR)
                        : null;
        Optional<Rejection> rejection =
                GroupConfigs.rejection(settings, EffectiveConfigs.ofCluster(image));
        if (creator != null && settings.containsKey(ShareConfigs.DEAD_LETTER_TOPIC)) {
            settings.put(DeadLetterPermissions.CREATOR, creator);
        }
        return rejection;
    }
}
