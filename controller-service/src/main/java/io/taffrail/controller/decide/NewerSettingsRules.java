package io.taffrail.controller.decide;

import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.DeletionProtection;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.StreamsConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps settings out of a cluster below the level that introduced them, where an older controller
 * would reject a command that a newer one accepts. A replay must reject the same commands.
 */
final class NewerSettingsRules {

    private static final Map<String, Short> LEVELS =
            Map.ofEntries(
                    Map.entry(
                            TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES,
                            RulesLevels.KAFKA_4_4_SETTINGS),
                    Map.entry("remote.copy.lag.ms", RulesLevels.KAFKA_4_4_SETTINGS),
                    Map.entry("remote.copy.lag.bytes", RulesLevels.KAFKA_4_4_SETTINGS),
                    Map.entry("log.remote.copy.lag.ms", RulesLevels.KAFKA_4_4_SETTINGS),
                    Map.entry("log.remote.copy.lag.bytes", RulesLevels.KAFKA_4_4_SETTINGS),
                    Map.entry(GroupConfigs.UNREAD_ALERTS, RulesLevels.UNREAD_RECORDS),
                    Map.entry(DeletionProtection.ENABLE, RulesLevels.DELETION_PROTECTION),
                    Map.entry(ScheduleConfigs.MAX_RECORDS, RulesLevels.SCHEDULES),
                    Map.entry(TierConfigs.NEVER_COMPACTED, RulesLevels.TIER_RULES),
                    Map.entry(TierConfigs.COPY_BYTES_PER_SECOND, RulesLevels.TIER_RULES),
                    Map.entry(TierConfigs.FETCH_BYTES_PER_SECOND, RulesLevels.TIER_RULES),
                    Map.entry(ShareConfigs.EXTENDED_RETRIES, RulesLevels.DELIVERY_NOTICES),
                    Map.entry(TopicConfigs.RETENTION_GROUPS, RulesLevels.UNREAD_RECORDS),
                    Map.entry(TopicConfigs.RETENTION_MAX_MS, RulesLevels.UNREAD_RECORDS),
                    Map.entry("log." + TopicConfigs.RETENTION_MAX_MS, RulesLevels.SAFE_DEFAULTS),
                    Map.entry(TopicConfigs.RETENTION_DEFAULT_MS, RulesLevels.SAFE_DEFAULTS),
                    Map.entry(BackupConfigs.FORMER_TOPIC_IDS, RulesLevels.SAFE_DEFAULTS),
                    Map.entry(GroupConfigs.RETENTION_TOPICS, RulesLevels.SAFE_DEFAULTS),
                    Map.entry(ShareConfigs.FILTER, RulesLevels.TARGETS),
                    Map.entry(ShareConfigs.RATE_LIMIT, RulesLevels.TARGETS),
                    Map.entry(ShareConfigs.KEY_BACKLOGS, RulesLevels.TARGETS),
                    Map.entry(PassiveMode.SETTING, RulesLevels.PASSIVE_MODE));

    private NewerSettingsRules() {}

    /** The level that the command's settings need, or 0. */
    static short levelNeeded(ControllerCommand command) {
        Stream<String> names =
                switch (command) {
                    case CreateTopic create -> create.configs().keySet().stream();
                    case AlterConfigs alter when isValidated(alter.resource()) ->
                            alter.edits().stream()
                                    .filter(edit -> edit.operation() != ConfigEdit.Operation.DELETE)
                                    .map(ConfigEdit::key);
                    default -> Stream.empty();
                };
        return (short) names.mapToInt(NewerSettingsRules::levelOf).max().orElse(0);
    }

    private static short levelOf(String name) {
        return StreamsConfigs.contains(name)
                ? RulesLevels.STREAMS_GROUPS
                : LEVELS.getOrDefault(name, (short) 0);
    }

    /** Every version records the settings of the controllers' files, whatever their names. */
    private static boolean isValidated(ConfigResource resource) {
        return resource.type() != ConfigResource.Type.CONTROLLER;
    }
}
