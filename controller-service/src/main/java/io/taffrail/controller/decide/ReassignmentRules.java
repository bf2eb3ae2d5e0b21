package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.PartitionOutcome;
import io.taffrail.controller.command.CommandReply.PartitionOutcomes;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Partition reassignment (KIP-455). The partition first has both the original and the target
 * replicas. The decision that brings the last target replica into the ISR also removes the others.
 * Until then, all acknowledged records stay on the original replicas, and the reassignment can be
 * cancelled.
 */
final class ReassignmentRules {

    private final MetadataImage image;
    private final EligibleReplicas eligible;

    private ReassignmentRules(MetadataImage image) {
        this.image = image;
        this.eligible = new EligibleReplicas(image);
    }

    static Decision<MetadataEvent, CommandReply> reassign(
            MetadataImage image, ReassignPartitions command) {
        var rules = new ReassignmentRules(image);
        var events = new ArrayList<MetadataEvent>();
        var outcomes = new ArrayList<PartitionOutcome>();
        Set<PartitionName> decided = new HashSet<>();
        for (Reassignment reassignment : command.reassignments()) {
            PartitionName name = reassignment.partition();
            TopicImage topic = image.topic(name.topic());
            PartitionImage current = image.partition(name.topic(), name.partition());
            Step step;
            if (!decided.add(name)) {
                step =
                        reject(
                                ErrorCode.INVALID_REQUEST,
                                "partition %s-%d is listed twice",
                                name.topic(),
                                name.partition());
            } else if (topic == null || current == null) {
                step =
                        reject(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "topic %s has no partition %d, or does not exist",
                                name.topic(),
                                name.partition());
            } else {
                step = rules.step(topic, current, reassignment.target(), command.mayResize());
                if (step instanceof Changed changed) {
                    events.add(
                            new PartitionChanged(
                                    topic.id(), changed.partition(), changed.reason()));
                }
            }
            outcomes.add(new PartitionOutcome(name, step instanceof Invalid no ? no.why() : null));
        }
        return new Decision<>(events, new PartitionOutcomes(outcomes));
    }

    /**
     * The partition with only its target replicas, once all of them are in sync and one can lead.
     * Null if the reassignment cannot complete yet, or there is none.
     */
    static @Nullable PartitionImage completed(
            MetadataImage image, String topic, PartitionImage partition) {
        return new ReassignmentRules(image).completed(topic, partition);
    }

    /** Extends a decision of any rule with the completion of the reassignments that it finishes. */
    static Decision<MetadataEvent, CommandReply> withCompletions(
            MetadataImage image, long index, Decision<MetadataEvent, CommandReply> decision) {
        List<PartitionChanged> inProgress =
                decision.events().stream()
                        .filter(PartitionChanged.class::isInstance)
                        .map(PartitionChanged.class::cast)
                        .filter(event -> event.partition().isReassigning())
                        .toList();
        if (inProgress.isEmpty()) {
            return decision;
        }
        MetadataImage after = image;
        for (MetadataEvent event : decision.events()) {
            after = after.evolve(event, index);
        }
        var rules = new ReassignmentRules(after);
        var events = new LinkedHashSet<>(decision.events());
        for (PartitionChanged event : inProgress) {
            TopicImage topic = after.topic(event.topicId());
            PartitionImage now = after.partition(event.topicId(), event.partition().partition());
            PartitionImage completed =
                    topic == null || now == null ? null : rules.completed(topic.name(), now);
            if (topic != null && completed != null) {
                events.add(
                        new PartitionChanged(
                                topic.id(), completed, ChangeReason.REASSIGNMENT_COMPLETED));
            }
        }
        return new Decision<>(List.copyOf(events), decision.reply());
    }

    private sealed interface Step {}

    private record Invalid(Rejection why) implements Step {}

    private record Changed(PartitionImage partition, ChangeReason reason) implements Step {}

    /** The partition already has the requested assignment. */
    private record Unchanged() implements Step {}

    private Step step(
            TopicImage topic,
            PartitionImage current,
            @Nullable List<Integer> target,
            boolean mayResize) {
        if (target == null) {
            return current.isReassigning()
                    ? cancel(topic.name(), current)
                    : reject(
                            ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                            "partition %s-%d is not being reassigned",
                            topic.name(),
                            current.partition());
        }
        Optional<Rejection> rejection = ReplicaLists.rejection(image, target);
        if (rejection.isPresent()) {
            return new Invalid(rejection.get());
        }
        List<Integer> origin = except(current.replicas(), current.addingReplicas());
        if (!mayResize && target.size() != origin.size()) {
            return reject(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "partition %s-%d has %d replicas and would have %d: keep the same number, or allow the"
                            + " replication factor to change",
                    topic.name(),
                    current.partition(),
                    origin.size(),
                    target.size());
        }
        return begin(topic.name(), current, origin, target);
    }

    /**
     * A new request replaces a reassignment in progress. Replicas that only the earlier request
     * added are removed immediately.
     */
    private Step begin(
            String topic, PartitionImage current, List<Integer> origin, List<Integer> target) {
        List<Integer> adding = except(target, origin);
        List<Integer> removing = except(origin, target);
        var replicas = new ArrayList<Integer>(target);
        replicas.addAll(removing);
        boolean isSame =
                current.replicas().equals(replicas)
                        && current.addingReplicas().equals(adding)
                        && current.removingReplicas().equals(removing);
        boolean isOrderOnly = adding.isEmpty() && removing.isEmpty();
        ChangeReason reason =
                isOrderOnly ? ChangeReason.REASSIGNMENT_COMPLETED : ChangeReason.REASSIGNMENT_BEGUN;
        return isSame
                ? new Unchanged()
                : withReplicas(topic, current, replicas, adding, removing, reason);
    }

    /**
     * Restores the original replicas. As in Kafka, those that were also in the target keep the
     * target's order.
     */
    private Step cancel(String topic, PartitionImage current) {
        return withReplicas(
                topic,
                current,
                except(current.replicas(), current.addingReplicas()),
                List.of(),
                List.of(),
                ChangeReason.REASSIGNMENT_CANCELLED);
    }

    private Step withReplicas(
            String topic,
            PartitionImage current,
            List<Integer> replicas,
            List<Integer> adding,
            List<Integer> removing,
            ChangeReason reason) {
        PartitionImage changed = withReplicas(topic, current, replicas, adding, removing);
        return changed != null
                ? new Changed(changed, reason)
                : reject(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "none of the replicas %s of partition %s-%d is alive and in sync (ISR %s): start one, or wait until it has caught up",
                        replicas,
                        topic,
                        current.partition(),
                        current.isr());
    }

    /** Null if no in-sync replica would remain, or none that can lead. */
    private @Nullable PartitionImage withReplicas(
            String topic,
            PartitionImage current,
            List<Integer> replicas,
            List<Integer> adding,
            List<Integer> removing) {
        List<Integer> isr = current.isr().stream().filter(replicas::contains).toList();
        boolean isLeaderRemoved = current.hasLeader() && !replicas.contains(current.leader());
        int leader =
                isLeaderRemoved
                        ? replicas.stream()
                                .filter(id -> isr.contains(id) && eligible.isActive(id))
                                .findFirst()
                                .orElse(PartitionImage.NO_LEADER)
                        : current.leader();
        boolean losesItsLeader = current.hasLeader() && leader == PartitionImage.NO_LEADER;
        boolean losesItsRecords = isr.isEmpty() && !current.isr().isEmpty();
        return losesItsLeader || losesItsRecords
                ? null
                : current.withReplicas(
                        replicas,
                        adding,
                        removing,
                        leader,
                        isr,
                        eligible.forReplicas(topic, current, replicas, adding, isr));
    }

    private @Nullable PartitionImage completed(String topic, PartitionImage partition) {
        List<Integer> target = partition.targetReplicas();
        boolean isComplete = partition.isReassigning() && partition.isr().containsAll(target);
        return isComplete ? withReplicas(topic, partition, target, List.of(), List.of()) : null;
    }

    private static List<Integer> except(List<Integer> ids, List<Integer> others) {
        return ids.stream().filter(id -> !others.contains(id)).toList();
    }

    private static Step reject(ErrorCode reason, String message, Object... values) {
        return new Invalid(new Rejection(reason, message.formatted(values)));
    }
}
