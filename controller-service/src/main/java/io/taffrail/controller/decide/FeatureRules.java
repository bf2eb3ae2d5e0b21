package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AccessCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.controller.command.ControllerCommand.ChangeLosses;
import io.taffrail.controller.command.ControllerCommand.ChangeQueues;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.ReportReplicas;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.AccessChange.StoreGroupList;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates feature levels. A change to a rule is gated by the level of {@link #RULES}, so that
 * controllers of two versions never decide a command differently: all nodes are upgraded, then the
 * level is raised, and only then does the new rule apply.
 *
 * <p>A level that this version does not support is rejected before it is logged. Rejecting it when
 * it is applied would diverge from a version that supports it, so a controller that finds it in the
 * log stops.
 *
 * <p>The log stores commands, which every start decides again. The conditions on levels in this
 * package therefore read stored data, and must not change. So does the downgrade, which earlier
 * releases logged.
 */
public final class FeatureRules {

    /** The feature that versions the rules themselves. */
    public static final String RULES = RulesLevels.FEATURE;

    public static final short RULES_LEVEL_MAX = RulesLevels.SUPPORTED.max();

    static final short LEVEL_OF_DRAIN = 2;

    /** From this level on, a node's registration includes the levels that it supports. */
    static final short LEVEL_OF_DECLARED_LEVELS = 2;

    private static final RulesLevels FIRST = new RulesLevels((short) 1, (short) 1);

    private FeatureRules() {}

    /**
     * Why the command must not be logged, or empty if it may: the cluster's level is too low, it
     * requests a lower or an unknown level, or it would damage an internal topic.
     */
    public static Optional<Rejected> rejection(MetadataImage image, ControllerCommand command) {
        return command instanceof UpdateFeature update
                ? unsupported(update).or(() -> downgrade(image, update))
                : checkLevel(image, command)
                        .or(() -> checkLevel(image, WebhookRules.levelNeeded(command)))
                        .or(() -> LevelGatedSettings.checkPerBroker(command))
                        .or(() -> NotificationRules.rejection(command))
                        .or(() -> UserRules.rejection(image, command))
                        .or(() -> CompanionRules.rejection(image, command))
                        .or(() -> StateTopicRules.rejection(image, command));
    }

    /** Rejects a command that requires a higher level, or returns empty. */
    static Optional<Rejected> checkLevel(MetadataImage image, ControllerCommand command) {
        return checkLevel(image, levelNeeded(command));
    }

    private static Optional<Rejected> checkLevel(MetadataImage image, short needed) {
        short present = image.featureLevel(RULES);
        return present >= needed
                ? Optional.empty()
                : Optional.of(
                        Rejected.because(
                                ErrorCode.UNSUPPORTED_VERSION,
                                "this operation requires %s level %d, but the cluster is at level %d: upgrade all nodes,"
                                        + " then run `taffrail cluster finalize-upgrade`",
                                RULES,
                                needed,
                                present));
    }

    /**
     * Why a node with those levels may not register, or empty. Null levels are those of the first
     * version.
     */
    static Optional<Rejected> checkNodeLevels(
            MetadataImage image, int nodeId, @Nullable RulesLevels levels) {
        RulesLevels supported = levels == null ? FIRST : levels;
        short present = image.featureLevel(RULES);
        return present < LEVEL_OF_DECLARED_LEVELS || supported.includes(present)
                ? Optional.empty()
                : Optional.of(
                        Rejected.because(
                                ErrorCode.UNSUPPORTED_VERSION,
                                "node %d supports %s %s, but the cluster is at level %d: start it with the version that the"
                                        + " cluster runs",
                                nodeId,
                                RULES,
                                supported,
                                present));
    }

    /**
     * Reads stored data: builds up to level 4 did not log the level at which they created a
     * cluster. It was their highest, which their first node shows. At level 4, a replay would
     * reject the nodes of the earlier builds, and then all their topics.
     */
    static Decision<MetadataEvent, CommandReply> register(
            MetadataImage image, RegisterNode command, long index) {
        short max = Objects.requireNonNullElse(command.levels(), FIRST).max();
        if (image.rulesLevel() != CommandCodec.IMPLICIT_LEVEL
                || max >= CommandCodec.IMPLICIT_LEVEL
                || !image.nodes().isEmpty()) {
            return BrokerRules.register(image, command, index);
        }
        var created = new FeatureLevelChanged(RULES, max);
        var registered = BrokerRules.register(image.evolve(created, index), command, index);
        var events = new ArrayList<>(registered.events());
        events.addFirst(created);
        return new Decision<>(events, registered.reply());
    }

    static Decision<MetadataEvent, CommandReply> update(
            MetadataImage image, UpdateFeature command) {
        if (unsupported(command).isPresent() || command.level() < 1) {
            throw new UnreadableMetadata(
                    ("the cluster is moving to %s %d, which this version does not support: start the version that"
                                    + " requested it")
                            .formatted(command.feature(), command.level()));
        }
        short present = image.featureLevel(RULES);
        if (command.level() == present) {
            return Decision.unchanged(new Accepted());
        }
        if (command.level() < present && !command.mayDowngrade()) {
            return reject(
                    "%s is at level %d, and %d is lower: request a downgrade explicitly",
                    RULES, present, command.level());
        }
        if (command.level() < LEVEL_OF_DRAIN && !DrainRules.draining(image).isEmpty()) {
            return reject(
                    "%s %d does not support draining, but brokers %s are being drained: end the drain first",
                    RULES, command.level(), DrainRules.draining(image));
        }
        Optional<String> shared = ClusterSettings.notDeclaredByAll(image);
        if (command.level() < RulesLevels.CLUSTER_SETTINGS && shared.isPresent()) {
            return reject(
                    "brokers do not share settings below %s %d: start all of them with the cluster's %s first",
                    RULES, RulesLevels.CLUSTER_SETTINGS, shared.get());
        }
        Optional<Rejected> tiered = TierSettingsRules.downgradeRejection(image, command.level());
        if (tiered.isPresent()) {
            return Decision.unchanged(tiered.get());
        }
        var events =
                new ArrayList<MetadataEvent>(BackupRules.downgradeEvents(image, command.level()));
        events.addAll(TierRules.downgradeEvents(image, command.level()));
        events.addAll(LossRules.downgradeEvents(image, command.level()));
        events.addAll(MirrorRules.downgradeEvents(image, command.level()));
        if (command.level() < RulesLevels.GROUP_LISTS) {
            events.addAll(GroupListRules.expire(image.access(), Long.MAX_VALUE));
        }
        if (command.level() < RulesLevels.DEAD_LETTER_CREATORS) {
            events.addAll(QueueRules.withoutCreators(image));
        }
        for (InboundEndpoint endpoint : image.access().inbound().values()) {
            if (command.level() < endpoint.level()) {
                return reject(
                        "%s is not supported below %s %d: delete it first",
                        endpoint, RULES, endpoint.level());
            }
        }
        if (command.level() < RulesLevels.QUEUES && !image.access().webhooks().isEmpty()) {
            return reject(
                    "webhooks are not supported below %s %d: delete them first",
                    RULES, RulesLevels.QUEUES);
        }
        if (command.level() < RulesLevels.ACCOUNTS) {
            if (image.access().accounts().values().stream()
                    .anyMatch(each -> !each.groups().isEmpty())) {
                return reject(
                        "user groups are not supported below %s %d: remove their members first",
                        RULES, RulesLevels.ACCOUNTS);
            }
            events.addAll(AccountRules.downgradeEvents(image.access()));
        }
        if (command.level() < RulesLevels.RESIZING) {
            List<Integer> joined = RebalanceRules.joinedBrokers(image);
            if (joined.size() > 1) {
                return reject(
                        "%s %d does not support joined nodes, but nodes %s have joined each other: decommission all but one first",
                        RULES, command.level(), joined);
            }
            events.addAll(RebalanceRules.downgradeEvents(image));
        }
        if (command.level() < LevelGatedSettings.LEVEL) {
            Optional<Rejected> blocker = LevelGatedSettings.downgradeRejection(image);
            if (blocker.isPresent()) {
                return Decision.unchanged(blocker.get());
            }
            events.addAll(LevelGatedSettings.downgradeEvents(image));
        }
        events.add(new FeatureLevelChanged(RULES, command.level()));
        return new Decision<>(events, new Accepted());
    }

    private static Optional<Rejected> unsupported(UpdateFeature command) {
        if (!command.feature().equals(RULES)) {
            return Optional.of(
                    rejected(
                            "unknown feature %s: the supported features are %s",
                            command.feature(), RULES));
        }
        return command.level() <= RULES_LEVEL_MAX
                ? Optional.empty()
                : Optional.of(
                        rejected(
                                "%s %d is above level %d, the highest that this version supports",
                                RULES, command.level(), RULES_LEVEL_MAX));
    }

    private static Optional<Rejected> downgrade(MetadataImage image, UpdateFeature command) {
        return command.level() >= Math.max(1, image.rulesLevel())
                ? Optional.empty()
                : Optional.of(
                        rejected(
                                "%s cannot be lowered from level %d to %d: to return to an earlier release, restore a backup that it wrote",
                                RULES, image.rulesLevel(), command.level()));
    }

    private static short levelNeeded(ControllerCommand command) {
        if (command instanceof ChangeQueues
                || (command instanceof CreateTopic create && create.followsBrokers())) {
            return RulesLevels.SAFE_DEFAULTS;
        }
        short ofSettings = NewerSettingsRules.levelNeeded(command);
        if (ofSettings > 0) {
            return ofSettings;
        }
        short ofEndpoints = InboundRules.levelNeeded(command);
        if (ofEndpoints > 0) {
            return ofEndpoints;
        }
        if (BackupRules.setsAny(command, MirrorConfigs.NAMES)) {
            return RulesLevels.MIRRORS;
        }
        if (TierSettingsRules.needsLevel(command)) {
            return RulesLevels.TIERED_STORAGE;
        }
        if (command instanceof ChangeErasures) {
            return RulesLevels.ERASURES;
        }
        if (command instanceof ChangeLosses) {
            return RulesLevels.UNREAD_RECORDS;
        }
        if (command instanceof ReportReplicas) {
            return RulesLevels.REPLICA_REPORTS;
        }
        if (command instanceof ImportMetadata
                || BackupRules.setsAny(command, BackupConfigs.NAMES)) {
            return RulesLevels.BACKUPS;
        }
        if (command instanceof ChangeAccess access) {
            return access.change() instanceof StoreGroupList
                    ? RulesLevels.GROUP_LISTS
                    : RulesLevels.ACCOUNTS;
        }
        if (command instanceof AccessCommand) {
            return LevelGatedSettings.LEVEL;
        }
        if (!(command instanceof AlterConfigs alter)) {
            return 0;
        }
        if (RebalanceRules.needLevel(alter)) {
            return RulesLevels.RESIZING;
        }
        boolean drains =
                alter.edits().stream()
                        .map(ConfigEdit::key)
                        .anyMatch(BrokerConfigs.BROKER_DRAIN::equals);
        return LevelGatedSettings.needsLevel(alter)
                ? LevelGatedSettings.LEVEL
                : drains ? LEVEL_OF_DRAIN : 0;
    }

    private static Decision<MetadataEvent, CommandReply> reject(String message, Object... values) {
        return Decision.unchanged(rejected(message, values));
    }

    private static Rejected rejected(String message, Object... values) {
        return Rejected.because(ErrorCode.INVALID_UPDATE_VERSION, message, values);
    }
}
