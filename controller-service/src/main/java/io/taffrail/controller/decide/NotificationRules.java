package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import java.util.Optional;

/** The lag threshold of alerts applies to the whole cluster. Checked before a command is logged. */
final class NotificationRules {
    private NotificationRules() {}

    static Optional<Rejected> rejection(ControllerCommand command) {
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
        return Optional.empty();
    }
}
