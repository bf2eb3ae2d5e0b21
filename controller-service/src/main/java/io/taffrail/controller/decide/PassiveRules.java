package io.taffrail.controller.decide;

import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides when a cluster becomes passive or active. */
final class PassiveRules {

    private PassiveRules() {}

    /**
     * Part of the registration, so that the broker never serves in an active cluster. A process
     * counts once.
     */
    static List<ConfigChanged> whenRegistered(MetadataImage before, RegisterNode command) {
        NodeImage known = before.node(command.nodeId());
        boolean hasStarted =
                known == null || !known.incarnationId().equals(command.incarnationId());
        return hasStarted && PassiveMode.isIn(command.settings()) && !PassiveMode.isOn(before)
                ? List.of(
                        new ConfigChanged(ConfigResource.ALL_BROKERS, PassiveMode.SETTING, "true"))
                : List.of();
    }

    /**
     * Only the value false activates a cluster, because tools delete the settings that they do not
     * know.
     *
     * @param after the settings with the edits; changed in place
     */
    static Optional<Rejection> settle(
            MetadataImage image, AlterConfigs command, Map<String, String> after) {
        String value = after.get(PassiveMode.SETTING);
        if (!command.resource().equals(ConfigResource.ALL_BROKERS)) {
            return value == null
                    ? Optional.empty()
                    : rejected("cannot be set for one broker: use `taffrail cluster mode`");
        }
        if (value == null && PassiveMode.isOn(image)) {
            after.put(PassiveMode.SETTING, "true");
            return command.replacesAll()
                    ? Optional.empty()
                    : rejected(
                            "cannot be deleted: set it to false, or run `taffrail cluster mode active`");
        }
        if (!PassiveMode.isIn(after)) {
            after.remove(PassiveMode.SETTING);
        }
        return Optional.empty();
    }

    private static Optional<Rejection> rejected(String why) {
        return Optional.of(
                new Rejection(ErrorCode.INVALID_CONFIG, PassiveMode.SETTING + " " + why));
    }
}
