package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A schedule has one partition, and exists only together with its topic. */
final class ScheduleRules {

    private ScheduleRules() {}

    /** Why the command must not be logged. Earlier releases decide it differently. */
    static Optional<Rejected> rejection(MetadataImage image, ControllerCommand command) {
        return switch (command) {
            case CreateTopic create when ScheduleTopics.hasPrefix(create.name()) ->
                    Optional.ofNullable(
                                    ScheduleTopics.rejection(
                                            image, ScheduleTopics.targetOf(create.name())))
                            .map(Rejected::new);
            case CreateTopic create -> misplaced(create.name(), create.configs().keySet().stream());
            case CreatePartitions grow when ScheduleTopics.is(image, grow.topic()) ->
                    Optional.of(tooManyPartitions(grow.topic(), grow.total()));
            case AlterConfigs alter
                    when alter.resource().type() == ConfigResource.Type.TOPIC
                            && !ScheduleTopics.is(image, alter.resource().name()) ->
                    misplaced(
                            alter.resource().name(),
                            alter.edits().stream()
                                    .filter(edit -> edit.operation() != ConfigEdit.Operation.DELETE)
                                    .map(ConfigEdit::key));
            default -> Optional.empty();
        };
    }

    private static Optional<Rejected> misplaced(String topic, Stream<String> names) {
        return names.filter(ScheduleConfigs.OF_SCHEDULE::contains)
                .findFirst()
                .map(name ->
                        Rejected.because(
                                ErrorCode.INVALID_CONFIG,
                                "%s applies only to a schedule: set it on topic %s",
                                name,
                                ScheduleTopics.of(topic)));
    }

    /** Decided in the order of the log, so that a deletion of the topic cannot come between. */
    static Optional<Rejected> creationRejection(MetadataImage image, CreateTopic create) {
        if (!ScheduleTopics.is(image, create.name())) {
            return Optional.empty();
        }
        int partitions = Math.max(create.partitions(), create.assignment().size());
        if (partitions > 1) {
            return Optional.of(tooManyPartitions(create.name(), partitions));
        }
        // Restores and mirrors create their topics in any order.
        if (MirrorConfigs.isMirrored(create.configs())
                || create.configs().containsKey(BackupConfigs.IN_PROGRESS)) {
            return Optional.empty();
        }
        String target = ScheduleTopics.targetOf(create.name());
        return image.topic(target) == null
                ? Optional.of(
                        Rejected.because(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "%s would hold the pending records of topic %s, which does not exist: create that topic first",
                                create.name(),
                                target))
                : Optional.ofNullable(MirrorConfigs.writeRejection(image, target))
                        .map(Rejected::new);
    }

    private static Rejected tooManyPartitions(String schedule, int partitions) {
        return Rejected.because(
                ErrorCode.INVALID_PARTITIONS,
                "schedule %s cannot have %d partitions, because only the first is read: use 1",
                schedule,
                partitions);
    }

    /** The events that delete the topic and its pending records. */
    static List<MetadataEvent> deletion(MetadataImage image, TopicImage topic) {
        return Stream.concat(
                        Stream.ofNullable(ScheduleTopics.find(image, topic.name())),
                        Stream.of(topic))
                .<MetadataEvent>map(each -> new TopicDeleted(each.id(), each.name()))
                .toList();
    }
}
