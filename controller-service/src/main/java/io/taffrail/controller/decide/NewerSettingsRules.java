package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the settings of {@link RulesLevels#KAFKA_4_4_SETTINGS} out of a cluster below that level,
 * where an older controller would reject a command that a newer one accepts.
 */
final class NewerSettingsRules {

    private static final Set<String> NAMES =
            Set.of(
                    TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES,
                    "remote.copy.lag.ms",
                    "remote.copy.lag.bytes",
                    "log.remote.copy.lag.ms",
                    "log.remote.copy.lag.bytes");

    private NewerSettingsRules() {}

    static boolean needsLevel(ControllerCommand command) {
        return switch (command) {
            case CreateTopic create -> create.configs().keySet().stream().anyMatch(NAMES::contains);
            case AlterConfigs alter ->
                    isValidated(alter.resource())
                            && alter.edits().stream()
                                    .anyMatch(edit ->
                                            edit.operation() != ConfigEdit.Operation.DELETE
                                                    && NAMES.contains(edit.key()));
            default -> false;
        };
    }

    static Optional<Rejected> downgradeRejection(MetadataImage image, UpdateFeature update) {
        if (update.level() >= RulesLevels.KAFKA_4_4_SETTINGS) {
            return Optional.empty();
        }
        for (ConfigResource resource : image.configuredResources()) {
            for (String name : image.configs(resource).keySet()) {
                if (isValidated(resource) && NAMES.contains(name)) {
                    return Optional.of(
                            Rejected.because(
                                    ErrorCode.INVALID_UPDATE_VERSION,
                                    "%s of %s is not supported below %s %d: delete that setting first",
                                    name,
                                    resource,
                                    RulesLevels.FEATURE,
                                    RulesLevels.KAFKA_4_4_SETTINGS));
                }
            }
        }
        return Optional.empty();
    }

    /** Every version records the settings of the controllers' files, whatever their names. */
    private static boolean isValidated(ConfigResource resource) {
        return resource.type() != ConfigResource.Type.CONTROLLER;
    }
}
