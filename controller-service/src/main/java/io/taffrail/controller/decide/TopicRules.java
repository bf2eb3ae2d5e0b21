package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.CreatedTopic;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.kernel.config.DeletionProtection;
import io.taffrail.kernel.config.LetterCase;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates and decides topic creation, partition creation and topic deletion. */
final class TopicRules {

    /** A command with more partitions would stall the metadata log. */
    static final int PARTITIONS_MAX = 10_000;

    private static final Set<String> INTERNAL =
            Set.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    private TopicRules() {}

    static Decision<MetadataEvent, CommandReply> create(
            MetadataImage image, CreateTopic command, long seed) {
        Optional<Rejected> rejection =
                nameRejection(image, command.name())
                        .or(() -> CompanionRules.creationRejection(image, command))
                        .or(() -> TopicConfigs.rejection(command.configs()).map(Rejected::new))
                        .or(() ->
                                TierSettingsRules.rejection(
                                                image, command.name(), command.configs())
                                        .map(Rejected::new))
                        .or(() ->
                                LevelGatedSettings.checkLevel(image, command.configs())
                                        .map(Rejected::new));
        if (rejection.isPresent()) {
            return Decision.unchanged(rejection.get());
        }
        Assigned assigned =
                command.assignment().isEmpty()
                        ? automaticAssignment(
                                image, command.partitions(), command.replicationFactor(), seed)
                        : manualAssignment(image, command.assignment());
        return switch (assigned) {
            case Invalid invalid -> Decision.unchanged(new Rejected(invalid.why()));
            case Valid valid -> created(image, command, seed, valid.partitions(image, 0));
        };
    }

    static Decision<MetadataEvent, CommandReply> delete(MetadataImage image, DeleteTopic command) {
        TopicImage topic = image.topic(command.topicId());
        if (topic == null) {
            return reject(
                    ErrorCode.UNKNOWN_TOPIC_ID,
                    "topic %s does not exist: it may already have been deleted",
                    command.topicId());
        }
        if (isCoordinatorTopic(image, topic)) {
            return reject(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "topic %s stores coordinator state and cannot be deleted: delete the groups instead",
                    topic.name());
        }
        if (CompanionRules.deletionRejection(image, topic).orElse(null) instanceof Rejected used) {
            return Decision.unchanged(used);
        }
        Rejection protection = DeletionProtection.rejection(image, topic.name());
        if (protection != null) {
            return reject(protection.reason(), "%s", protection.message());
        }
        return new Decision<>(CompanionRules.deletion(image, topic), new Accepted());
    }

    static Decision<MetadataEvent, CommandReply> addPartitions(
            MetadataImage image, CreatePartitions command, long seed) {
        TopicImage topic = image.topic(command.topic());
        if (topic == null) {
            return reject(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic %s does not exist",
                    command.topic());
        }
        if (isCoordinatorTopic(image, topic)) {
            return reject(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "topic %s stores coordinator state, which is mapped to partitions by their number: the"
                            + " partition count cannot be changed",
                    topic.name());
        }
        int present = topic.partitions().size();
        int added = command.total() - present;
        if (added <= 0) {
            return reject(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic %s has %d partitions, and %d is not an increase: partitions can only be added",
                    topic.name(),
                    present,
                    command.total());
        }
        if (command.total() > PARTITIONS_MAX) {
            return tooManyPartitions(command.total());
        }
        boolean isAssigned = !command.assignment().isEmpty();
        if (isAssigned && command.assignment().size() != added) {
            return reject(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "%d partitions are being added to topic %s, but the assignment covers %d",
                    added,
                    topic.name(),
                    command.assignment().size());
        }
        int replicationFactor = topic.partitions().getFirst().targetReplicas().size();
        Assigned assigned =
                isAssigned
                        ? manualAssignment(image, command.assignment())
                        : automaticAssignment(image, added, replicationFactor, seed);
        return switch (assigned) {
            case Invalid invalid -> Decision.unchanged(new Rejected(invalid.why()));
            case Valid valid ->
                    new Decision<>(
                            List.of(
                                    new PartitionsAdded(
                                            topic.id(), valid.partitions(image, present))),
                            new Accepted());
        };
    }

    /** Whether coordinators depend on the topic and on its partition count. */
    private static boolean isCoordinatorTopic(MetadataImage image, TopicImage topic) {
        return CoordinatedTopics.contains(topic.name(), image.featureLevel(FeatureRules.RULES));
    }

    private static Decision<MetadataEvent, CommandReply> created(
            MetadataImage image, CreateTopic command, long seed, List<PartitionImage> partitions) {
        var topic =
                new TopicImage(
                        SeededIds.uuid(seed),
                        command.name(),
                        isInternal(image, command.name()),
                        partitions);
        var events = new ArrayList<MetadataEvent>();
        events.add(new TopicCreated(topic));
        var resource = ConfigResource.topic(command.name());
        command.configs().forEach((key, v) -> events.add(new ConfigChanged(resource, key, v)));
        return new Decision<>(
                events,
                new CreatedTopic(
                        topic.id(), partitions.size(), partitions.getFirst().replicas().size()));
    }

    private static boolean isInternal(MetadataImage image, String name) {
        boolean isCanaryTopic =
                name.equals(CanaryTopic.NAME)
                        && image.featureLevel(FeatureRules.RULES)
                                >= CanaryTopic.INTERNAL_FROM_LEVEL;
        boolean isIdempotencyTopic =
                name.equals(IdempotencyTopic.NAME)
                        && image.featureLevel(FeatureRules.RULES) >= RulesLevels.TRANSACTIONS;
        boolean isMirrorStatus =
                name.equals(StateTopics.MIRROR_STATUS)
                        && image.featureLevel(FeatureRules.RULES) >= RulesLevels.MIRRORS;
        return isCanaryTopic
                || isIdempotencyTopic
                || isMirrorStatus
                || Companion.of(image, name) != null
                || INTERNAL.contains(name);
    }

    private static Optional<Rejected> nameRejection(MetadataImage image, String name) {
        Optional<String> rejection = TopicNames.violation(name);
        if (rejection.isPresent()) {
            return rejection.map(
                    text -> new Rejected(new Rejection(ErrorCode.INVALID_TOPIC_EXCEPTION, text)));
        }
        if (image.topic(name) != null) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.TOPIC_ALREADY_EXISTS, "topic %s already exists", name));
        }
        String colliding = image.collidingTopic(name);
        if (colliding != null) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.INVALID_TOPIC_EXCEPTION,
                            "topic name '%s' collides with topic '%s': metric names do not distinguish '.' from '_', so"
                                    + " choose another name",
                            name,
                            colliding));
        }
        return LetterCase.collision(image, name)
                .map(text -> new Rejected(new Rejection(ErrorCode.INVALID_TOPIC_EXCEPTION, text)));
    }

    /** The replica assignment of the new partitions, or the reason for its rejection. */
    private sealed interface Assigned {}

    private record Invalid(Rejection why) implements Assigned {}

    private record Valid(List<List<Integer>> replicas) implements Assigned {

        /**
         * Creates the partitions, numbered from {@code firstPartition}. Only live brokers are in
         * the ISR. Draining brokers come last, because the first ISR member becomes the leader.
         */
        List<PartitionImage> partitions(MetadataImage image, int firstPartition) {
            Set<Integer> draining = DrainRules.draining(image);
            var partitions = new ArrayList<PartitionImage>(replicas.size());
            for (List<Integer> of : replicas) {
                List<Integer> isr =
                        of.stream()
                                .filter(id -> ReplicaLists.isActive(image, id))
                                .sorted(Comparator.comparing(draining::contains))
                                .toList();
                partitions.add(PartitionImage.created(firstPartition + partitions.size(), of, isr));
            }
            return partitions;
        }
    }

    private static Assigned automaticAssignment(
            MetadataImage image, int partitions, int replicationFactor, long seed) {
        if (partitions < 1) {
            return invalid(
                    ErrorCode.INVALID_PARTITIONS,
                    "the number of partitions is %d, but must be at least 1",
                    partitions);
        }
        if (partitions > PARTITIONS_MAX) {
            return new Invalid(tooMany(partitions));
        }
        if (replicationFactor < 1) {
            return invalid(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "the replication factor is %d, but must be at least 1",
                    replicationFactor);
        }
        var brokers =
                image.nodes().stream()
                        .filter(node -> node.role() == NodeRole.BROKER)
                        .filter(node -> !RebalanceConfigs.isDecommissioned(image, node.id()))
                        .toList();
        var placement = new Placement(brokers, DrainRules.draining(image), seed);
        if (placement.activeCount() == 0) {
            return invalid(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replication factor %d, but no broker is alive: start one",
                    replicationFactor);
        }
        if (placement.brokerCount() < replicationFactor) {
            return invalid(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replication factor %d exceeds the number of brokers, %d: reduce it, or start more brokers",
                    replicationFactor,
                    placement.brokerCount());
        }
        return new Valid(placement.place(partitions, replicationFactor));
    }

    private static Assigned manualAssignment(MetadataImage image, List<List<Integer>> assignment) {
        if (assignment.size() > PARTITIONS_MAX) {
            return new Invalid(tooMany(assignment.size()));
        }
        int replicationFactor = assignment.getFirst().size();
        for (List<Integer> replicas : assignment) {
            if (replicas.isEmpty() || replicas.size() != replicationFactor) {
                return invalid(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "partitions have %d and %d replicas: all must have the same number, at least one",
                        replicationFactor,
                        replicas.size());
            }
            Optional<Rejection> rejection = ReplicaLists.rejection(image, replicas);
            if (rejection.isPresent()) {
                return new Invalid(rejection.get());
            }
        }
        return new Valid(assignment);
    }

    private static Decision<MetadataEvent, CommandReply> tooManyPartitions(int partitions) {
        return Decision.unchanged(new Rejected(tooMany(partitions)));
    }

    private static Rejection tooMany(int partitions) {
        return new Rejection(
                ErrorCode.INVALID_PARTITIONS,
                "%d partitions exceed the limit of %d per topic: use fewer, or use several topics"
                        .formatted(partitions, PARTITIONS_MAX));
    }

    private static Assigned invalid(ErrorCode reason, String message, Object... values) {
        return new Invalid(new Rejection(reason, message.formatted(values)));
    }

    private static Decision<MetadataEvent, CommandReply> reject(
            ErrorCode reason, String message, Object... values) {
        return Decision.unchanged(Rejected.because(reason, message, values));
    }
}
