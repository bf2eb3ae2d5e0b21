package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the settings and state of share groups out of a cluster below {@link RulesLevels#QUEUES}.
 * Commands are rejected before they are logged, so older controllers never see them.
 */
final class QueueRules {

    private QueueRules() {}

    static Optional<Rejected> rejection(MetadataImage image, ControllerCommand command) {
        boolean isOfQueues =
                switch (command) {
                    case AlterConfigs alter ->
                            alter.resource().type() != ConfigResource.Type.CONTROLLER
                                    && alter.edits().stream()
                                            .anyMatch(edit ->
                                                    edit.value() != null
                                                            && ShareConfigs.contains(edit.key()));
                    case CreateTopic create ->
                            create.configs().keySet().stream().anyMatch(ShareConfigs::contains);
                    default -> false;
                };
        return isOfQueues
                ? Optional.ofNullable(QueueStateTopic.unsupported(image)).map(Rejected::new)
                : Optional.empty();
    }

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

    /** Older nodes would reject every later change to a resource that has an unknown setting. */
    static Optional<Rejected> downgradeRejection(MetadataImage image, UpdateFeature update) {
        if (update.level() >= RulesLevels.QUEUES || QueueStateTopic.unsupported(image) != null) {
            return Optional.empty();
        }
        return image.configuredResources().stream()
                .filter(resource -> resource.type() != ConfigResource.Type.CONTROLLER)
                .flatMap(resource ->
                        image.configs(resource).keySet().stream()
                                .filter(ShareConfigs::contains)
                                .map(name ->
                                        Rejected.because(
                                                ErrorCode.INVALID_UPDATE_VERSION,
                                                "%s of %s is not supported below %s %d: delete that setting first",
                                                name,
                                                resource,
                                                RulesLevels.FEATURE,
                                                RulesLevels.QUEUES)))
                .findFirst();
    }
}
