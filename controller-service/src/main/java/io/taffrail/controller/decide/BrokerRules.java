package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.NodeAdmitted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.BeginShutdown;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The rules for registering, fencing and removing brokers and gateways. A node's epoch is the log
 * index of its registration, and is used to reject requests from earlier incarnations.
 */
public final class BrokerRules {

    private BrokerRules() {}

    static Decision<MetadataEvent, CommandReply> register(
            MetadataImage image, RegisterNode command, long index) {
        int id = command.nodeId();
        if (id < 0) {
            return reject(ErrorCode.INVALID_REQUEST, "node id %d is negative", id);
        }
        if (!command.clusterId().isEmpty() && !command.clusterId().equals(image.clusterId())) {
            return reject(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "node %d has data from cluster %s, but this is cluster %s: point it to its own controller,"
                            + " or give it an empty directory",
                    id,
                    command.clusterId(),
                    image.clusterId());
        }
        Optional<Rejected> violation = FeatureRules.checkNodeLevels(image, id, command.levels());
        if (violation.isPresent()) {
            return Decision.unchanged(violation.get());
        }
        if (RebalanceRules.isDecommissionedBroker(image, command)) {
            return reject(
                    ErrorCode.POLICY_VIOLATION,
                    "broker %d was decommissioned: start it with empty log directories",
                    id);
        }
        NodeImage present = image.node(id);
        if (present != null && isRetry(present, command)) {
            return Decision.unchanged(new NodeAdmitted(present.epoch()));
        }
        if (present != null && !present.fenced() && isSecondProcess(present, command)) {
            return reject(
                    ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "node %d is already running at %s: stop it, or give this node another id",
                    id,
                    present.endpoints());
        }
        var node =
                new NodeImage(
                        id,
                        NodeRole.of(id),
                        index,
                        command.incarnationId(),
                        command.endpoints(),
                        command.rack(),
                        true,
                        false,
                        command.logDirectories());
        var events = new ArrayList<MetadataEvent>();
        events.addAll(RebalanceRules.whenRegistered(image, id));
        events.add(new NodeRegistered(node));
        List<MetadataEvent> elections =
                ElectionRules.whenInactive(image, id, ChangeReason.LEADER_FENCED);
        events.addAll(elections);
        if (present != null && hasLostItsLogs(image, present, command)) {
            MetadataImage without = image;
            for (MetadataEvent event : events) {
                without = without.evolve(event, index);
            }
            events.addAll(ElectionRules.whenLogsLost(without, id));
        }
        return new Decision<>(events, new NodeAdmitted(index));
    }

    static Decision<MetadataEvent, CommandReply> fence(MetadataImage image, FenceNode command) {
        Optional<Rejected> stale = checkEpoch(image, command.nodeId(), command.epoch());
        if (stale.isPresent()) {
            return Decision.unchanged(stale.get());
        }
        if (isFenced(image, command.nodeId())) {
            return Decision.unchanged(new Accepted());
        }
        return withElections(
                image,
                new NodeFenced(command.nodeId(), command.epoch()),
                command.nodeId(),
                ChangeReason.LEADER_FENCED);
    }

    static Decision<MetadataEvent, CommandReply> unfence(MetadataImage image, UnfenceNode command) {
        Optional<Rejected> stale = checkEpoch(image, command.nodeId(), command.epoch());
        if (stale.isPresent()) {
            return Decision.unchanged(stale.get());
        }
        if (!isFenced(image, command.nodeId())) {
            return Decision.unchanged(new Accepted());
        }
        var events = new ArrayList<MetadataEvent>();
        events.add(new NodeUnfenced(command.nodeId(), command.epoch()));
        events.addAll(ElectionRules.whenUnfenced(image, command.nodeId()));
        return new Decision<>(events, new Accepted());
    }

    static Decision<MetadataEvent, CommandReply> beginShutdown(
            MetadataImage image, BeginShutdown command) {
        Optional<Rejected> stale = checkEpoch(image, command.nodeId(), command.epoch());
        if (stale.isPresent()) {
            return Decision.unchanged(stale.get());
        }
        NodeImage node = image.node(command.nodeId());
        if (node == null || !node.isActive()) {
            return Decision.unchanged(new Accepted());
        }
        return withElections(
                image,
                new NodeShutdownBegun(command.nodeId(), command.epoch()),
                command.nodeId(),
                ChangeReason.LEADER_SHUTTING_DOWN);
    }

    static Decision<MetadataEvent, CommandReply> unregister(
            MetadataImage image, UnregisterNode command) {
        if (image.node(command.nodeId()) == null) {
            return reject(
                    ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "node %d is not registered",
                    command.nodeId());
        }
        // A decommission was checked when it started, and its node may have left the quorum.
        Optional<String> rejection = ClusterSettings.removalRejection(image, command.nodeId());
        if (rejection.isPresent() && !RebalanceConfigs.isDecommissioned(image, command.nodeId())) {
            return reject(ErrorCode.INVALID_REQUEST, "%s", rejection.get());
        }
        // The node may return with an empty disk, so none of its replicas stays in an ISR or ELR.
        var events = new ArrayList<MetadataEvent>();
        events.add(new NodeUnregistered(command.nodeId()));
        events.addAll(
                ElectionRules.whenInactive(image, command.nodeId(), ChangeReason.LEADER_FENCED));
        MetadataImage without = image;
        for (MetadataEvent event : events) {
            without = without.evolve(event, image.appliedIndex());
        }
        events.addAll(ElectionRules.whenLogsLost(without, command.nodeId()));
        return new Decision<>(events, new Accepted());
    }

    /** The response to a registration that is already in the log, so that a retry adds no entry. */
    public static Optional<CommandReply> repeated(MetadataImage image, RegisterNode command) {
        NodeImage present = image.node(command.nodeId());
        return present != null
                        && isRetry(present, command)
                        && image.configs(ClusterSettings.declaredBy(present.id()))
                                .equals(command.settings())
                ? Optional.of(register(image, command, image.appliedIndex()).reply())
                : Optional.empty();
    }

    /**
     * Rejects a request from an unregistered node or another registration of it, or returns empty.
     */
    static Optional<Rejected> checkEpoch(MetadataImage image, int nodeId, long epoch) {
        NodeImage node = image.node(nodeId);
        if (node == null) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.BROKER_ID_NOT_REGISTERED,
                            "node %d is not registered: register it first",
                            nodeId));
        }
        return node.epoch() == epoch
                ? Optional.empty()
                : Optional.of(
                        Rejected.because(
                                ErrorCode.STALE_BROKER_EPOCH,
                                "node %d sent epoch %d, but is registered with epoch %d: register again",
                                nodeId,
                                epoch,
                                node.epoch()));
    }

    /**
     * Whether the same process repeats an identical registration. It then keeps its epoch and
     * leaderships.
     */
    private static boolean isRetry(NodeImage present, RegisterNode command) {
        return present.incarnationId().equals(command.incarnationId())
                && present.endpoints().equals(command.endpoints())
                && present.logDirectories().equals(command.logDirectories())
                && Objects.equals(present.rack(), command.rack());
    }

    /**
     * Whether none of the node's replicas can be trusted. A broker that keeps one directory reports
     * the replicas that it has lost; below the level of such reports, one lost directory counts as
     * all.
     */
    private static boolean hasLostItsLogs(
            MetadataImage image, NodeImage present, RegisterNode command) {
        boolean reportsLosses =
                image.hasReplicaReports()
                        && !Collections.disjoint(
                                present.logDirectories(), command.logDirectories());
        return !reportsLosses && !command.logDirectories().containsAll(present.logDirectories());
    }

    /**
     * Whether the registered process may still be running. It is not another process if the
     * incarnation ids match, and it has exited if the new process has its directory, because a
     * directory is locked while it is in use.
     */
    private static boolean isSecondProcess(NodeImage present, RegisterNode command) {
        boolean isSameProcess = present.incarnationId().equals(command.incarnationId());
        boolean hasItsDirectory =
                !Collections.disjoint(present.logDirectories(), command.logDirectories());
        return !isSameProcess && !hasItsDirectory;
    }

    private static boolean isFenced(MetadataImage image, int nodeId) {
        NodeImage node = image.node(nodeId);
        return node != null && node.fenced();
    }

    private static Decision<MetadataEvent, CommandReply> withElections(
            MetadataImage image, MetadataEvent what, int nodeId, ChangeReason reason) {
        List<MetadataEvent> elections = ElectionRules.whenInactive(image, nodeId, reason);
        var events = new ArrayList<MetadataEvent>(elections.size() + 1);
        events.add(what);
        events.addAll(elections);
        return new Decision<>(events, new Accepted());
    }

    private static Decision<MetadataEvent, CommandReply> reject(
            ErrorCode reason, String message, Object... values) {
        return Decision.unchanged(Rejected.because(reason, message, values));
    }
}
