package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicQueues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Imports metadata from a backup, and keeps the settings of backups and mirrors out of clusters
 * that cannot read them.
 */
final class BackupRules {

    private BackupRules() {}

    /**
     * Existing users keep their passwords, so that a restore cannot lock out its operator. A mirror
     * replaces a user's passwords by deleting them first.
     */
    static Decision<MetadataEvent, CommandReply> importMetadata(
            MetadataImage image, ImportMetadata command, long index, long nowMs) {
        if (image.rulesLevel() >= RulesLevels.ERASURES
                && command.events().size() == 1
                && command.events().getFirst() instanceof ErasureRecorded(Erasure copied)) {
            return ErasureRules.change(
                    image, new ChangeErasures(List.of(copied.request()), List.of()), index, nowMs);
        }
        List<MetadataEvent> events = new ArrayList<>();
        Set<String> replaced = new HashSet<>();
        for (MetadataEvent event : command.events()) {
            boolean isOfGroup =
                    event instanceof ConfigChanged changed
                            && changed.resource().type() == ConfigResource.Type.GROUP;
            if (!isOfGroup && !isOfQueue(image, event) && !(event instanceof AccessEvent)) {
                return Decision.unchanged(
                        Rejected.because(
                                ErrorCode.INVALID_REQUEST,
                                "%s cannot be imported: only access control, group settings and the queues of existing topics can",
                                event.getClass().getSimpleName()));
            }
            if (event instanceof CredentialChanged changed
                    && changed.credential() == null
                    && MirrorRules.areEnabled(image)) {
                replaced.add(changed.user());
            }
            if (!(event instanceof CredentialChanged changed)
                    || replaced.contains(changed.user())
                    || image.access().credentials(changed.user()).isEmpty()) {
                events.add(event);
            }
        }
        return AccountRules.revokingDerivedKeys(image, new Decision<>(events, new Accepted()));
    }

    private static boolean isOfQueue(MetadataImage image, MetadataEvent event) {
        return TopicQueues.areRecorded(image)
                && event instanceof ConfigChanged changed
                && (QueueDefaults.isOfFormerTopics(changed.resource())
                        || (TopicQueues.topicOf(changed.resource()) instanceof String topic
                                && image.topic(topic) != null));
    }

    /**
     * A topic that is being restored or mirrored drops transaction markers, so it must never have
     * had a producer.
     */
    static Optional<Rejection> reopeningRejection(
            Map<String, String> before, Map<String, String> after) {
        return reopeningRejection(before, after, BackupConfigs.IN_PROGRESS, "restore")
                .or(() -> reopeningRejection(before, after, MirrorConfigs.IN_PROGRESS, "mirror"));
    }

    private static Optional<Rejection> reopeningRejection(
            Map<String, String> before, Map<String, String> after, String name, String command) {
        String value = after.get(name);
        return value == null || value.equals(before.get(name))
                ? Optional.empty()
                : Optional.of(
                        new Rejection(
                                ErrorCode.INVALID_CONFIG,
                                "%s cannot be set on an existing topic: `taffrail %s` sets it when it creates one"
                                        .formatted(name, command)));
    }

    static boolean setsAny(ControllerCommand command, Set<String> names) {
        return switch (command) {
            case CreateTopic create -> create.configs().keySet().stream().anyMatch(names::contains);
            case AlterConfigs alter ->
                    alter.resource().type() != ConfigResource.Type.CONTROLLER
                            && alter.edits().stream()
                                    .anyMatch(edit ->
                                            edit.value() != null && names.contains(edit.key()));
            default -> false;
        };
    }

    /** One removal for each setting of a backup or a mirror that the level does not support. */
    static List<ConfigChanged> downgradeEvents(MetadataImage image, short level) {
        List<ConfigChanged> removals = new ArrayList<>();
        for (ConfigResource resource : image.configuredResources()) {
            image.configs(resource).keySet().stream()
                    .filter(key ->
                            (level < RulesLevels.BACKUPS && BackupConfigs.NAMES.contains(key))
                                    || (level < RulesLevels.MIRRORS
                                            && resource.type() == ConfigResource.Type.TOPIC
                                            && MirrorConfigs.NAMES.contains(key)))
                    .forEach(key -> removals.add(new ConfigChanged(resource, key, null)));
        }
        return removals;
    }
}
