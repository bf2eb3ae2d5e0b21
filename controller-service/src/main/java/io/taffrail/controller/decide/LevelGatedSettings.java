package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.CleanerConfigs;
import io.taffrail.kernel.config.ConfigConstraint.AnyOf;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings that require a minimum feature level: group settings, the settings from the
 * controllers' files, the broker and topic settings introduced with that level, and an empty list
 * of policies. Versions below that level cannot read them, nor users, ACLs and quotas.
 */
final class LevelGatedSettings {

    static final short LEVEL = 5;

    /** Leaders and controllers must use the same value, so these cannot be set per broker. */
    private static final Set<String> SAME_ON_ALL_BROKERS =
            Set.of(TopicConfigs.MIN_INSYNC_REPLICAS, TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE);

    private static final Set<String> NEW_WITH_AN_EFFECT =
            Set.of(
                    BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS,
                    BrokerConfigs.PRODUCER_ID_EXPIRATION_MS,
                    CleanerConfigs.ENABLE,
                    CleanerConfigs.THREADS,
                    CleanerConfigs.BACKOFF_MS,
                    CleanerConfigs.DEDUPE_BUFFER_SIZE,
                    CleanerConfigs.IO_BUFFER_LOAD_FACTOR,
                    CleanerConfigs.IO_BUFFER_SIZE,
                    CleanerConfigs.IO_MAX_BYTES_PER_SECOND);

    private LevelGatedSettings() {}

    /** Whether the command requires the level, regardless of its values. */
    static boolean needsLevel(AlterConfigs command) {
        return switch (command.resource().type()) {
            case GROUP, CONTROLLER -> true;
            case BROKER ->
                    command.edits().stream().anyMatch(edit -> isNewBrokerSetting(edit.key()));
            case TOPIC -> false;
        };
    }

    /** Whether versions below the level reject this broker setting. */
    private static boolean isNewBrokerSetting(String name) {
        ConfigKey key = BrokerConfigs.all().find(name);
        return key != null && (!key.use().hasEffect() || NEW_WITH_AN_EFFECT.contains(name));
    }

    /** Rejects settings that the cluster's level does not support yet, or returns empty. */
    static Optional<Rejection> checkLevel(MetadataImage image, Map<String, String> settings) {
        if (image.featureLevel(FeatureRules.RULES) >= LEVEL) {
            return Optional.empty();
        }
        return settings.entrySet().stream()
                .filter(LevelGatedSettings::isNewTopicSetting)
                .map(setting ->
                        new Rejection(
                                ErrorCode.INVALID_CONFIG,
                                "%s can be %s only from %s level %d, but the cluster is at level %d: raise the level first"
                                        .formatted(
                                                setting.getKey(),
                                                setting.getValue().isBlank() ? "empty" : "set",
                                                FeatureRules.RULES,
                                                LEVEL,
                                                image.featureLevel(FeatureRules.RULES))))
                .findFirst();
    }

    private static boolean mayBeEmpty(String name) {
        ConfigKey ofTopic = TopicConfigs.all().find(name);
        ConfigKey key = ofTopic != null ? ofTopic : BrokerConfigs.all().find(name);
        return key != null && key.constraint() instanceof AnyOf;
    }

    /**
     * Why a setting cannot be set for a single broker, or empty. Checked only before a command is
     * logged, because earlier versions accepted it.
     */
    static Optional<Rejected> checkPerBroker(ControllerCommand command) {
        if (!(command instanceof AlterConfigs alter)
                || alter.resource().type() != ConfigResource.Type.BROKER
                || alter.resource().equals(ConfigResource.ALL_BROKERS)) {
            return Optional.empty();
        }
        return alter.edits().stream()
                .filter(edit -> edit.operation() != ConfigEdit.Operation.DELETE)
                .filter(edit -> SAME_ON_ALL_BROKERS.contains(edit.key()))
                .map(edit ->
                        Rejected.because(
                                ErrorCode.INVALID_CONFIG,
                                "%s must be the same on all brokers: set it cluster-wide, or on a topic",
                                edit.key()))
                .findFirst();
    }

    /**
     * The removals that a downgrade needs.
     *
     * @return events that remove the settings that the controllers have recorded themselves
     */
    static List<MetadataEvent> downgradeEvents(MetadataImage image) {
        var events = new ArrayList<MetadataEvent>();
        for (String key : image.configs(ConfigResource.CONTROLLERS).keySet()) {
            events.add(new ConfigChanged(ConfigResource.CONTROLLERS, key, null));
        }
        return events;
    }

    /** Why the level cannot be lowered: settings made by users that lower levels cannot read. */
    static Optional<CommandReply.Rejected> downgradeRejection(MetadataImage image) {
        if (!image.access().isEmpty()) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.INVALID_UPDATE_VERSION,
                            "users, ACLs and quotas are not supported below %s %d: delete them first",
                            FeatureRules.RULES,
                            LEVEL));
        }
        for (ConfigResource resource : image.configuredResources()) {
            for (var setting : image.configs(resource).entrySet()) {
                boolean isUnreadable =
                        switch (resource.type()) {
                            case CONTROLLER -> false;
                            case GROUP -> true;
                            case BROKER ->
                                    isNewBrokerSetting(setting.getKey()) || isEmptyList(setting);
                            case TOPIC -> isNewTopicSetting(setting);
                        };
                if (isUnreadable) {
                    return Optional.of(
                            Rejected.because(
                                    ErrorCode.INVALID_UPDATE_VERSION,
                                    "%s of %s is not supported below %s %d: delete that setting first",
                                    setting.getKey(),
                                    resource,
                                    FeatureRules.RULES,
                                    LEVEL));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether versions below the level reject this topic setting. */
    private static boolean isNewTopicSetting(Map.Entry<String, String> setting) {
        return isEmptyList(setting) || SchemaConfigs.contains(setting.getKey());
    }

    private static boolean isEmptyList(Map.Entry<String, String> setting) {
        return setting.getValue().isBlank() && mayBeEmpty(setting.getKey());
    }
}
