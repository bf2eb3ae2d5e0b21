package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Imports metadata from a backup, and keeps its settings out of clusters that cannot read them. */
final class BackupRules {

    private BackupRules() {}

    /** Existing users keep their passwords, so that a restore cannot lock out its operator. */
    static Decision<MetadataEvent, CommandReply> importMetadata(
            MetadataImage image, ImportMetadata command) {
        List<MetadataEvent> events = new ArrayList<>();
        for (MetadataEvent event : command.events()) {
            boolean isOfGroup =
                    event instanceof ConfigChanged changed
                            && changed.resource().type() == ConfigResource.Type.GROUP;
            if (!isOfGroup && !(event instanceof AccessEvent)) {
                return Decision.unchanged(
                        Rejected.because(
                                ErrorCode.INVALID_REQUEST,
                                "%s cannot be imported: only access control and group settings can",
                                event.getClass().getSimpleName()));
            }
            if (!(event instanceof CredentialChanged changed)
                    || image.access().credentials(changed.user()).isEmpty()) {
                events.add(event);
            }
        }
        return AccountRules.revokingDerivedKeys(image, new Decision<>(events, new Accepted()));
    }

    /**
     * A topic that is being restored drops transaction markers, so it must never have had a
     * producer.
     */
    static Optional<Rejection> reopeningRejection(
            Map<String, String> before, Map<String, String> after) {
        String value = after.get(BackupConfigs.IN_PROGRESS);
        return value == null || value.equals(before.get(BackupConfigs.IN_PROGRESS))
                ? Optional.empty()
                : Optional.of(
                        new Rejection(
                                ErrorCode.INVALID_CONFIG,
                                BackupConfigs.IN_PROGRESS
                                        + " cannot be set on an existing topic: `taffrail restore` sets it when it creates one"));
    }

    static boolean setsBackupSetting(ControllerCommand command) {
        return switch (command) {
            case CreateTopic create ->
                    create.configs().keySet().stream().anyMatch(BackupConfigs.NAMES::contains);
            case AlterConfigs alter ->
                    alter.resource().type() != ConfigResource.Type.CONTROLLER
                            && alter.edits().stream()
                                    .anyMatch(edit ->
                                            edit.value() != null
                                                    && BackupConfigs.NAMES.contains(edit.key()));
            default -> false;
        };
    }

    /** Removing these settings could delete restored records. */
    static Optional<Rejected> downgradeRejection(MetadataImage image, UpdateFeature update) {
        return downgradeEvents(image).stream()
                .filter(_ -> update.level() < RulesLevels.BACKUPS)
                .filter(each ->
                        each.key().equals(BackupConfigs.IN_PROGRESS)
                                || each.key().equals(BackupConfigs.RETENTION_PAUSED_UNTIL_MS))
                .map(each ->
                        Rejected.because(
                                ErrorCode.INVALID_UPDATE_VERSION,
                                "%s of %s is not supported below %s %d: delete that setting first",
                                each.key(),
                                each.resource(),
                                RulesLevels.FEATURE,
                                RulesLevels.BACKUPS))
                .findFirst();
    }

    /** One removal for each backup setting. */
    static List<ConfigChanged> downgradeEvents(MetadataImage image) {
        List<ConfigChanged> removals = new ArrayList<>();
        for (ConfigResource resource : image.configuredResources()) {
            image.configs(resource).keySet().stream()
                    .filter(BackupConfigs.NAMES::contains)
                    .forEach(key -> removals.add(new ConfigChanged(resource, key, null)));
        }
        return removals;
    }
}
