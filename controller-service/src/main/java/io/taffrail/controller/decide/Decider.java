package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.ProducerIds;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand.AddAcls;
import io.taffrail.controller.command.ControllerCommand.AllocateProducerIds;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.AlterPartitions;
import io.taffrail.controller.command.ControllerCommand.BeginShutdown;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ChangeApiKey;
import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.controller.command.ControllerCommand.ChangeLosses;
import io.taffrail.controller.command.ControllerCommand.ChangePassword;
import io.taffrail.controller.command.ControllerCommand.ChangeQueues;
import io.taffrail.controller.command.ControllerCommand.ChangeQuotas;
import io.taffrail.controller.command.ControllerCommand.ChangeTiers;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.RemoveAcls;
import io.taffrail.controller.command.ControllerCommand.ReportReplicas;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ProducerIdsAllocated;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Optional;

/**
 * Dispatches each command to its rule. Every controller runs this on the same log, so the outcome
 * must depend only on the arguments.
 */
public final class Decider {

    /**
     * The size of a producer id block: small enough to waste, and large enough to be requested
     * rarely.
     */
    static final int PRODUCER_IDS_COUNT = 1000;

    private Decider() {}

    /**
     * @param index the command's log index, which becomes the epoch of a node that registers
     */
    public static Decision<MetadataEvent, CommandReply> decide(
            MetadataImage image, long index, StampedCommand stamped) {
        var decision = CompanionRules.completing(image, decided(image, index, stamped));
        decision = ClusterSettingsRules.completing(image, index, stamped.command(), decision);
        decision = CompactionHistory.completing(image, index, decision);
        decision = DefaultReplicasRules.completing(image, stamped.command(), decision);
        decision = LongestLogRules.completing(image, index, decision);
        decision = ReassignmentRules.withCompletions(image, index, decision);
        decision = DrainRules.completing(image, index, decision);
        return CoordinatorRules.completing(image, index, decision);
    }

    private static Decision<MetadataEvent, CommandReply> decided(
            MetadataImage image, long index, StampedCommand stamped) {
        CommandStamp stamp = stamped.stamp();
        Optional<Rejected> premature = FeatureRules.checkLevel(image, stamped.command());
        if (premature.isPresent()) {
            return Decision.unchanged(premature.get());
        }
        return switch (stamped.command()) {
            case CreateCluster c -> createCluster(image, c, stamp);
            case CreateTopic c -> TopicRules.create(image, c, stamp.seed());
            case DeleteTopic c -> TopicRules.delete(image, c);
            case CreatePartitions c -> TopicRules.addPartitions(image, c, stamp.seed());
            case AlterConfigs c -> ConfigRules.alter(image, c, stamp.nowMs());
            case RegisterNode c -> FeatureRules.register(image, c, index);
            case FenceNode c -> BrokerRules.fence(image, c);
            case UnfenceNode c -> BrokerRules.unfence(image, c);
            case BeginShutdown c -> BrokerRules.beginShutdown(image, c);
            case UnregisterNode c -> BrokerRules.unregister(image, c);
            case AlterPartitions c -> IsrRules.alter(image, c);
            case ReportReplicas c -> ReplicaReportRules.apply(image, c);
            case ChangeTiers c -> TierRules.change(image, c);
            case ChangeLosses c -> LossRules.change(image, c);
            case ChangeErasures c -> ErasureRules.change(image, c, index, stamp.nowMs());
            case ChangeQueues c -> TopicQueueRules.change(image, c, index);
            case AllocateProducerIds c -> allocateProducerIds(image, c, stamp.nowMs());
            case ElectLeaders c -> RequestedElections.elect(image, c);
            case ReassignPartitions c -> ReassignmentRules.reassign(image, c);
            case UpdateFeature c -> FeatureRules.update(image, c);
            case AddAcls c -> AclRules.add(image, c);
            case RemoveAcls c -> AclRules.remove(image, c);
            case ChangePassword c ->
                    AccountRules.afterPasswordChange(
                            image, c.user(), UserRules.changePassword(image, c), stamp.nowMs());
            case ChangeApiKey c ->
                    AccountRules.revokingDerivedKeys(
                            image, UserRules.changeApiKey(image, c, stamp.nowMs()));
            case ChangeAccess c -> AccountRules.change(image, c.change(), stamp.nowMs());
            case ImportMetadata c -> BackupRules.importMetadata(image, c, index, stamp.nowMs());
            case ChangeQuotas c -> QuotaRules.change(image, c);
        };
    }

    private static Decision<MetadataEvent, CommandReply> createCluster(
            MetadataImage image, CreateCluster command, CommandStamp stamp) {
        if (!image.clusterId().isEmpty()) {
            return Decision.unchanged(new Accepted());
        }
        return new Decision<>(
                List.of(
                        new ClusterCreated(SeededIds.clusterId(stamp.seed())),
                        new FeatureLevelChanged(FeatureRules.RULES, command.level())),
                new Accepted());
    }

    private static Decision<MetadataEvent, CommandReply> allocateProducerIds(
            MetadataImage image, AllocateProducerIds command, long nowMs) {
        var stale = BrokerRules.checkEpoch(image, command.nodeId(), command.epoch());
        if (stale.isPresent()) {
            return Decision.unchanged(stale.get());
        }
        // One block per millisecond, so that restored metadata repeats no id. Ids stay below 2^53.
        long floor = image.hasReplicaReports() ? nowMs * PRODUCER_IDS_COUNT : 0;
        long first = Math.max(image.nextProducerId(), floor);
        if (first > Long.MAX_VALUE - PRODUCER_IDS_COUNT) {
            return Decision.unchanged(
                    Rejected.because(ErrorCode.UNKNOWN_SERVER_ERROR, "producer ids are exhausted"));
        }
        return new Decision<>(
                List.of(new ProducerIdsAllocated(command.nodeId(), first, PRODUCER_IDS_COUNT)),
                new ProducerIds(first, PRODUCER_IDS_COUNT));
    }
}
