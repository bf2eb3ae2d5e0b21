package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.IsrOutcome;
import io.taffrail.controller.command.CommandReply.IsrOutcomes;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AlterPartitions;
import io.taffrail.controller.command.ControllerCommand.IsrMember;
import io.taffrail.controller.command.ControllerCommand.IsrProposal;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Validates a leader's ISR changes. The partition epoch rejects a proposal sent before the last
 * change, and the node epoch rejects a replica that has restarted since the leader last heard from
 * it (KIP-841, KIP-903). Either could add a replica that lacks records to the ISR.
 */
final class IsrRules {

    private IsrRules() {}

    static Decision<MetadataEvent, CommandReply> alter(
            MetadataImage image, AlterPartitions command) {
        Optional<Rejected> stale = BrokerRules.checkEpoch(image, command.nodeId(), command.epoch());
        if (stale.isPresent()) {
            return Decision.unchanged(stale.get());
        }
        var events = new ArrayList<MetadataEvent>();
        var outcomes = new ArrayList<IsrOutcome>();
        var decided = new HashSet<PartitionKey>();
        var eligible = new EligibleReplicas(image);
        for (IsrProposal proposal : command.proposals()) {
            PartitionImage present = image.partition(proposal.topicId(), proposal.partition());
            Rejection rejection = rejection(image, command.nodeId(), proposal, present);
            boolean isSecond =
                    !decided.add(new PartitionKey(proposal.topicId(), proposal.partition()));
            if (rejection == null && isSecond) {
                rejection =
                        rejected(
                                ErrorCode.INVALID_REQUEST,
                                "partition %d of topic %s is listed twice",
                                proposal.partition(),
                                proposal.topicId());
            }
            TopicImage topic = image.topic(proposal.topicId());
            if (rejection != null || present == null || topic == null) {
                outcomes.add(new IsrOutcome(rejection, present));
            } else {
                outcomes.add(
                        new IsrOutcome(
                                null,
                                completed(
                                        image,
                                        topic,
                                        changed(eligible, topic.name(), present, proposal, events),
                                        events)));
            }
        }
        return new Decision<>(events, new IsrOutcomes(outcomes));
    }

    private static PartitionImage changed(
            EligibleReplicas eligible,
            String topic,
            PartitionImage present,
            IsrProposal proposal,
            List<MetadataEvent> events) {
        List<Integer> isr = proposal.newIsr().stream().map(IsrMember::nodeId).toList();
        if (isr.equals(present.isr())) {
            return present;
        }
        PartitionImage changed = present.withIsr(isr, eligible.forIsr(topic, present, isr));
        ChangeReason reason =
                isr.size() < present.isr().size()
                        ? ChangeReason.ISR_SHRUNK
                        : ChangeReason.ISR_EXPANDED;
        events.add(new PartitionChanged(proposal.topicId(), changed, reason));
        return changed;
    }

    /** Completes a reassignment if its last pending replica has joined the ISR. */
    private static PartitionImage completed(
            MetadataImage image,
            TopicImage topic,
            PartitionImage changed,
            List<MetadataEvent> events) {
        PartitionImage completed = ReassignmentRules.completed(image, topic.name(), changed);
        if (completed == null) {
            return changed;
        }
        events.add(
                new PartitionChanged(topic.id(), completed, ChangeReason.REASSIGNMENT_COMPLETED));
        return completed;
    }

    private static @Nullable Rejection rejection(
            MetadataImage image,
            int leaderId,
            IsrProposal proposal,
            @Nullable PartitionImage present) {
        if (image.topic(proposal.topicId()) == null) {
            return rejected(
                    ErrorCode.UNKNOWN_TOPIC_ID, "topic %s does not exist", proposal.topicId());
        }
        if (present == null) {
            return rejected(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic %s has no partition %d",
                    proposal.topicId(),
                    proposal.partition());
        }
        if (present.leader() != leaderId || proposal.leaderEpoch() < present.leaderEpoch()) {
            return rejected(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    "node %d sent leader epoch %d, but node %d is the leader in epoch %d",
                    leaderId,
                    proposal.leaderEpoch(),
                    present.leader(),
                    present.leaderEpoch());
        }
        if (proposal.leaderEpoch() > present.leaderEpoch()) {
            return rejected(
                    ErrorCode.NOT_CONTROLLER,
                    "leader epoch %d is ahead of this controller's %d: send the request to the active controller",
                    proposal.leaderEpoch(),
                    present.leaderEpoch());
        }
        if (proposal.partitionEpoch() != present.partitionEpoch()) {
            return rejected(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "the proposal is for partition epoch %d, but the current epoch is %d: refresh the partition"
                            + " state first",
                    proposal.partitionEpoch(),
                    present.partitionEpoch());
        }
        return isrRejection(image, leaderId, proposal, present);
    }

    private static @Nullable Rejection isrRejection(
            MetadataImage image, int leaderId, IsrProposal proposal, PartitionImage present) {
        List<Integer> isr = proposal.newIsr().stream().map(IsrMember::nodeId).toList();
        boolean isSet = new HashSet<>(isr).size() == isr.size();
        if (!isr.contains(leaderId) || !isSet || !present.replicas().containsAll(isr)) {
            return rejected(
                    ErrorCode.INVALID_REQUEST,
                    "ISR %s must contain the leader %d and only replicas from %s, without duplicates",
                    isr,
                    leaderId,
                    present.replicas());
        }
        for (IsrMember member : proposal.newIsr()) {
            NodeImage node = image.node(member.nodeId());
            boolean joins = !present.isr().contains(member.nodeId());
            if (node == null || (joins && !node.isActive())) {
                return rejected(
                        ErrorCode.INELIGIBLE_REPLICA,
                        "node %d is fenced or shutting down and cannot join the ISR",
                        member.nodeId());
            }
            if (member.nodeEpoch() != -1 && member.nodeEpoch() != node.epoch()) {
                return rejected(
                        ErrorCode.INELIGIBLE_REPLICA,
                        "node %d was last seen in epoch %d, but is now in epoch %d",
                        member.nodeId(),
                        member.nodeEpoch(),
                        node.epoch());
            }
        }
        return null;
    }

    private static Rejection rejected(ErrorCode reason, String message, Object... values) {
        return new Rejection(reason, message.formatted(values));
    }

    private record PartitionKey(UUID topicId, int partition) {}
}
