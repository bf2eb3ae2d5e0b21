package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.WebhookTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Companion} has one partition, and is created while its owner exists. It is deleted with
 * its owner, except that targets are deleted with the last webhook that uses them.
 */
final class CompanionRules {

    private CompanionRules() {}

    /** Why the command must not be logged. Earlier releases decide it differently. */
    static Optional<Rejected> rejection(MetadataImage image, ControllerCommand command) {
        return switch (command) {
            case CreateTopic create ->
                    Optional.ofNullable(nameRejection(image, create.name()))
                            .map(Rejected::new)
                            .or(() ->
                                    ScheduleTopics.hasPrefix(create.name())
                                            ? Optional.empty()
                                            : misplaced(
                                                    create.name(),
                                                    create.configs().keySet().stream()));
            case CreatePartitions grow when Companion.of(image, grow.topic()) != null ->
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

    private static @Nullable Rejection nameRejection(MetadataImage image, String name) {
        String owner = Companion.ownerOf(name);
        return switch (Companion.ofName(name)) {
            case null -> null;
            case SCHEDULE -> ScheduleTopics.rejection(image, owner);
            case TARGETS, DELIVERIES -> WebhookTopics.rejection(image, owner);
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
                                ScheduleTopics.of(Companion.ownerOf(topic))));
    }

    /** Decided in the order of the log, so that a deletion of the owner cannot come between. */
    static Optional<Rejected> creationRejection(MetadataImage image, CreateTopic create) {
        Companion kind = Companion.of(image, create.name());
        if (kind == null) {
            return Optional.empty();
        }
        int partitions = Math.max(create.partitions(), create.assignment().size());
        if (partitions > 1) {
            return Optional.of(tooManyPartitions(create.name(), partitions));
        }
        // Restores and mirrors create their topics in any order.
        if (MirrorConfigs.isCopying(create.configs())) {
            return Optional.empty();
        }
        String owner = Companion.ownerOf(create.name());
        return image.topic(owner) == null
                ? Optional.of(
                        Rejected.because(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "%s would hold the %s of topic %s, which does not exist: create that topic first",
                                create.name(),
                                kind.contents(),
                                owner))
                : Optional.ofNullable(MirrorConfigs.writeRejection(image, owner))
                        .map(Rejected::new);
    }

    private static Rejected tooManyPartitions(String topic, int partitions) {
        return Rejected.because(
                ErrorCode.INVALID_PARTITIONS,
                "internal topic %s cannot have %d partitions, because only the first is read: use 1",
                topic,
                partitions);
    }

    /** Targets cannot be deleted while they are used, unless their original is elsewhere. */
    static Optional<Rejected> deletionRejection(MetadataImage image, TopicImage topic) {
        String owner = Companion.ownerOf(topic.name());
        if (Companion.of(topic) != Companion.TARGETS
                || MirrorConfigs.isCopying(image.configs(ConfigResource.topic(topic.name())))
                || MirrorConfigs.isMirrored(image, owner)) {
            return Optional.empty();
        }
        return withTargets(image.access().webhooks(), owner)
                .findFirst()
                .map(webhook ->
                        Rejected.because(
                                ErrorCode.INVALID_TOPIC_EXCEPTION,
                                "internal topic %s holds the targets of %s and cannot be deleted: delete the webhook instead",
                                topic.name(),
                                webhook));
    }

    private static Stream<Webhook> withTargets(Map<Webhook.Id, Webhook> webhooks, String topic) {
        return webhooks.values().stream()
                .filter(each -> each.hasTargets() && each.id().topic().equals(topic));
    }

    /** The events that delete the topic, its pending records and its log of deliveries. */
    static List<MetadataEvent> deletion(MetadataImage image, TopicImage topic) {
        return Stream.of(
                        Companion.SCHEDULE.find(image, topic.name()),
                        Companion.DELIVERIES.find(image, topic.name()),
                        topic)
                .filter(Objects::nonNull)
                .<MetadataEvent>map(each -> new TopicDeleted(each.id(), each.name()))
                .toList();
    }

    /** Appends the deletion of the targets whose last webhook the decision removes. */
    static Decision<MetadataEvent, CommandReply> completing(
            MetadataImage before, Decision<MetadataEvent, CommandReply> decision) {
        List<WebhookChanged> changes =
                decision.events().stream()
                        .filter(WebhookChanged.class::isInstance)
                        .map(WebhookChanged.class::cast)
                        .toList();
        if (changes.isEmpty()) {
            return decision;
        }
        Map<Webhook.Id, Webhook> after = new TreeMap<>(before.access().webhooks());
        changes.forEach(change -> after.compute(change.id(), (_, _) -> change.webhook()));
        var events = new ArrayList<>(decision.events());
        changes.stream()
                .map(change -> change.id().topic())
                .distinct()
                .filter(topic ->
                        withTargets(before.access().webhooks(), topic).findAny().isPresent()
                                && withTargets(after, topic).findAny().isEmpty())
                .flatMap(topic -> Stream.ofNullable(Companion.TARGETS.find(before, topic)))
                .forEach(targets -> events.add(new TopicDeleted(targets.id(), targets.name())));
        return new Decision<>(events, decision.reply());
    }
}
