package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.Optional;

/**
 * Keeps the alert settings and webhook URLs that older nodes cannot use out of a cluster below
 * {@link RulesLevels#NOTIFICATIONS}. Commands are rejected before they are logged.
 */
final class NotificationRules {
    private NotificationRules() {}

    static Optional<Rejected> rejection(MetadataImage image, ControllerCommand command) {
        if (!(command instanceof AlterConfigs alter)
                || alter.resource().type() != ConfigResource.Type.BROKER
                || alter.edits().stream()
                        .noneMatch(edit ->
                                edit.operation() != ConfigEdit.Operation.DELETE
                                        && edit.key().equals(AlertConfigs.LAG_MS))) {
            return Optional.empty();
        }
        if (!alter.resource().equals(ConfigResource.ALL_BROKERS)) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.INVALID_CONFIG,
                            "%s cannot be set for one broker: set it cluster-wide",
                            AlertConfigs.LAG_MS));
        }
        short level = image.featureLevel(RulesLevels.FEATURE);
        return level >= RulesLevels.NOTIFICATIONS
                ? Optional.empty()
                : Optional.of(
                        Rejected.because(
                                ErrorCode.UNSUPPORTED_VERSION,
                                "%s requires %s level %d, but the cluster is at level %d: raise the level first",
                                AlertConfigs.LAG_MS,
                                RulesLevels.FEATURE,
                                RulesLevels.NOTIFICATIONS,
                                level));
    }

    static Optional<Rejected> downgradeRejection(MetadataImage image, UpdateFeature update) {
        if (update.level() >= RulesLevels.NOTIFICATIONS) {
            return Optional.empty();
        }
        Optional<String> unsupported =
                image.configs(ConfigResource.ALL_BROKERS).containsKey(AlertConfigs.LAG_MS)
                        ? Optional.of(AlertConfigs.LAG_MS)
                        : image.access().webhooks().values().stream()
                                .filter(Webhook::hasUnderscoreInHost)
                                .findFirst()
                                .map(webhook -> webhook + ", whose host has an underscore,");
        return unsupported.map(what ->
                Rejected.because(
                        ErrorCode.INVALID_UPDATE_VERSION,
                        "%s is not supported below %s %d: delete it first",
                        what,
                        RulesLevels.FEATURE,
                        RulesLevels.NOTIFICATIONS));
    }
}
