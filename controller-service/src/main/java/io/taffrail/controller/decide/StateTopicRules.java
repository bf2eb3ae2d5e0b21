package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.StateTopicConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Protects the {@link StateTopics}. Commands are rejected before they are logged, and overrides are
 * added by ordinary commands, so a stored log is replayed with the same result.
 */
public final class StateTopicRules {

    private static final int IN_SYNC_MIN = 2;

    private StateTopicRules() {}

    /** Why the command must not be logged. */
    static Optional<Rejected> rejection(MetadataImage image, ControllerCommand command) {
        return switch (command) {
            case DeleteTopic delete ->
                    Optional.ofNullable(image.topic(delete.topicId()))
                            .flatMap(topic -> StateTopics.deletionRejection(topic.name()))
                            .map(why ->
                                    Rejected.because(ErrorCode.INVALID_TOPIC_EXCEPTION, "%s", why));
            case CreatePartitions grow when StateTopics.contains(grow.topic()) ->
                    Optional.of(
                            Rejected.because(
                                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                                    "internal topic %s cannot grow to %d partitions, because existing entries would no longer be found: reassign its partitions to spread the load",
                                    grow.topic(),
                                    grow.total()));
            case CreateTopic create -> rejection(image, create);
            case AlterConfigs alter when alter.resource().type() == ConfigResource.Type.TOPIC ->
                    alter.edits().stream()
                            .flatMap(edit ->
                                    rejection(image, alter.resource().name(), edit).stream())
                            .findFirst();
            default -> Optional.empty();
        };
    }

    private static Optional<Rejected> rejection(MetadataImage image, CreateTopic create) {
        int partitions = Math.max(create.partitions(), create.assignment().size());
        boolean hasOnePartition =
                create.name().equals(StateTopics.SCHEMAS)
                        || create.name().equals(StateTopics.MIRROR_STATUS);
        if (hasOnePartition && partitions > 1) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.INVALID_PARTITIONS,
                            "internal topic %s cannot have %d partitions, because only the first is read: create it with 1",
                            create.name(),
                            partitions));
        }
        return create.configs().entrySet().stream()
                .flatMap(each ->
                        StateTopicConfigs.rejection(
                                image, create.name(), each.getKey(), each.getValue())
                                .stream())
                .map(Rejected::new)
                .findFirst();
    }

    private static Optional<Rejected> rejection(
            MetadataImage image, String topic, ConfigEdit edit) {
        String value = edit.value();
        if (value == null || !(StateTopics.contains(topic) || Companion.of(image, topic) != null)) {
            return Optional.empty();
        }
        return switch (edit.operation()) {
            case SET ->
                    StateTopicConfigs.rejection(image, topic, edit.key(), value).map(Rejected::new);
            case DELETE -> Optional.empty();
            case APPEND, SUBTRACT ->
                    edit.key().equals(TopicConfigs.CLEANUP_POLICY)
                            ? Optional.of(
                                    Rejected.because(
                                            ErrorCode.INVALID_CONFIG,
                                            "'%s' cannot be added to or removed from cleanup.policy of internal topic %s: leave the policy unchanged",
                                            value,
                                            topic))
                            : Optional.empty();
        };
    }

    /** The commands that add a missing minimum ISR, which elections depend on. */
    public static List<AlterConfigs> missingOverrides(MetadataImage image) {
        var commands = new ArrayList<AlterConfigs>();
        for (String name : StateTopics.names()) {
            TopicImage topic = image.topic(name);
            List<ConfigEdit> edits = topic == null ? List.of() : missingOverrides(image, topic);
            if (!edits.isEmpty()) {
                commands.add(new AlterConfigs(ConfigResource.topic(name), edits, false));
            }
        }
        return commands;
    }

    private static List<ConfigEdit> missingOverrides(MetadataImage image, TopicImage topic) {
        Map<String, String> own = image.configs(ConfigResource.topic(topic.name()));
        var edits = new ArrayList<ConfigEdit>();
        if (!own.containsKey(TopicConfigs.MIN_INSYNC_REPLICAS)) {
            int replicas = topic.partitions().getFirst().targetReplicas().size();
            int inherited =
                    EffectiveConfigs.ofCluster(image)
                            .topicInt(topic.name(), TopicConfigs.MIN_INSYNC_REPLICAS);
            int minimum = Math.max(IN_SYNC_MIN, Math.min(inherited, replicas - 1));
            // The new minimum must tolerate one failure, and must not block writes now.
            if (topic.partitions().stream()
                    .allMatch(each ->
                            each.targetReplicas().size() > minimum
                                    && each.isr().size() >= minimum)) {
                edits.add(set(TopicConfigs.MIN_INSYNC_REPLICAS, Integer.toString(minimum)));
            }
        }
        return edits;
    }

    private static ConfigEdit set(String name, String value) {
        return new ConfigEdit(name, ConfigEdit.Operation.SET, value);
    }
}
