package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.balance.RebalanceState;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finishes rebalances and decommissions with ordinary commands. All state is in the metadata, so
 * any leader can continue them.
 */
public final class RebalanceRules {

    /** State that is stored as settings. */
    private static final Set<String> MANAGED =
            Set.of(RebalanceConfigs.MEMBERS, RebalanceConfigs.STATE, RebalanceConfigs.DECOMMISSION);

    private RebalanceRules() {}

    /** The commands that finish the rebalance, in order; empty while replicas are moving. */
    public static List<ControllerCommand> finish(MetadataImage image, RebalanceState state) {
        if (partitions(image).anyMatch(PartitionImage::isReassigning)) {
            return List.of();
        }
        var commands = new ArrayList<ControllerCommand>();
        List<PartitionName> elections = LeaderBalance.due(image, 0);
        if (!elections.isEmpty()) {
            commands.add(new ElectLeaders(false, elections));
        }
        if (elections.size() == LeaderBalance.ELECTIONS_MAX) {
            return commands;
        }
        for (String name : state.grownInternalTopics(image)) {
            commands.add(
                    new AlterConfigs(
                            ConfigResource.topic(name),
                            List.of(minInSync(RebalanceState.INTERNAL_MIN_IN_SYNC)),
                            false));
        }
        var edits = new ArrayList<ConfigEdit>();
        if (state.minInSync() > 0) {
            edits.add(minInSync(state.minInSync()));
        }
        edits.add(new ConfigEdit(RebalanceConfigs.STATE, ConfigEdit.Operation.DELETE, null));
        commands.add(new AlterConfigs(ConfigResource.ALL_BROKERS, edits, false));
        return commands;
    }

    private static ConfigEdit minInSync(int replicas) {
        return new ConfigEdit(
                TopicConfigs.MIN_INSYNC_REPLICAS,
                ConfigEdit.Operation.SET,
                Integer.toString(replicas));
    }

    /** A decommissioned broker without replicas, or its gateway once the process has exited. */
    public static Optional<UnregisterNode> unregistration(MetadataImage image) {
        return RebalanceConfigs.leaving(image).stream()
                .filter(node ->
                        node.role() == NodeRole.BROKER
                                ? partitions(image).noneMatch(each -> each.hasReplica(node.id()))
                                : node.fenced() && JoinedNode.sibling(image, node).isEmpty())
                .map(node -> new UnregisterNode(node.id()))
                .findFirst();
    }

    /** Whether a decommissioned broker is registering again with the same log directories. */
    static boolean isDecommissionedBroker(MetadataImage image, RegisterNode command) {
        String directories =
                image.configs(ConfigResource.broker(command.nodeId()))
                        .getOrDefault(RebalanceConfigs.DECOMMISSION, "");
        return image.node(command.nodeId()) == null
                && command.logDirectories().stream()
                        .anyMatch(id -> directories.contains(id.toString()));
    }

    /** A joining node must take no partitions or groups before its controller is a voter. */
    public static Optional<Rejected> uncommittedJoinRejection(
            MetadataImage image, RegisterNode command, Predicate<JoinedNode> isVoter) {
        return JoinedNode.pending(image).stream()
                .filter(node ->
                        node.brokerId() == command.nodeId() % NodeRole.FIRST_GATEWAY_ID
                                && image.node(command.nodeId()) == null)
                .filter(node ->
                        command.endpoints().stream()
                                .anyMatch(at ->
                                        node.host().equals(at.host())
                                                || node.host().equals("[" + at.host() + "]")))
                .filter(isVoter.negate())
                .map(node ->
                        Rejected.because(
                                ErrorCode.VOTER_NOT_FOUND,
                                "node %d has not joined the quorum yet",
                                node.brokerId()))
                .findFirst();
    }

    /** A new broker does not inherit the settings of a decommissioned one with its id. */
    static List<MetadataEvent> whenRegistered(MetadataImage image, int nodeId) {
        if (image.node(nodeId) != null
                || NodeRole.of(nodeId) != NodeRole.BROKER
                || !RebalanceConfigs.isDecommissioned(image, nodeId)) {
            return List.of();
        }
        var resource = ConfigResource.broker(nodeId);
        return image.configs(resource).keySet().stream()
                .<MetadataEvent>map(key -> new ConfigChanged(resource, key, null))
                .toList();
    }

    static boolean needLevel(AlterConfigs command) {
        return command.resource().type() == ConfigResource.Type.BROKER
                && command.edits().stream()
                        .anyMatch(edit ->
                                edit.operation() != ConfigEdit.Operation.DELETE
                                        && RebalanceConfigs.NAMES.contains(edit.key()));
    }

    /** The settings that remain when a request replaces all others. */
    static Map<String, String> managed(Map<String, String> settings) {
        var managed = new TreeMap<>(settings);
        managed.keySet().retainAll(MANAGED);
        return managed;
    }

    /** Without its entry, a decommissioned node would exit and remain a voter. */
    static Optional<Rejection> memberRemovalRejection(
            Map<String, String> before, Map<String, String> after) {
        String members = before.getOrDefault(RebalanceConfigs.MEMBERS, "");
        return members.isEmpty()
                        || (after.getOrDefault(RebalanceConfigs.MEMBERS, "") + ",")
                                .startsWith(members + ",")
                ? Optional.empty()
                : Optional.of(
                        new Rejection(
                                ErrorCode.INVALID_CONFIG,
                                "entries of %s cannot be changed or removed: to remove a node, run `taffrail broker decommission`"
                                        .formatted(RebalanceConfigs.MEMBERS)));
    }

    /** The registered brokers that run in one process with a controller. */
    static List<Integer> joinedBrokers(MetadataImage image) {
        return JoinedNode.all(image).stream()
                .map(JoinedNode::brokerId)
                .distinct()
                .filter(id -> image.node(id) != null)
                .toList();
    }

    /** Removes the settings that lower levels reject. */
    static List<MetadataEvent> downgradeEvents(MetadataImage image) {
        var events = new ArrayList<MetadataEvent>();
        for (ConfigResource resource : image.configuredResources()) {
            for (String key : image.configs(resource).keySet()) {
                if (resource.type() == ConfigResource.Type.BROKER
                        && RebalanceConfigs.NAMES.contains(key)) {
                    events.add(new ConfigChanged(resource, key, null));
                }
            }
        }
        return events;
    }

    private static Stream<PartitionImage> partitions(MetadataImage image) {
        return image.topics().stream().flatMap(topic -> topic.partitions().stream());
    }
}
