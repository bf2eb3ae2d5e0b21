package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the members that are streams of a gateway when that gateway ends. A fenced gateway keeps
 * no members and cannot add any; otherwise their partitions would have no consumer until their
 * sessions expire. Such members are identified by their client ids, and members of other clients
 * are not affected.
 */
final class GatewayMembers {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayMembers.class);

    private final MemberRemoval removal;

    GatewayMembers(MemberRemoval removal) {
        this.removal = removal;
    }

    /** Removes members whose gateway ended while this coordinator was active. */
    void onMetadata(Groups groups, MetadataImage before, Turn<GroupEntry> turn) {
        MetadataImage now = turn.image();
        if (gateways(before).equals(gateways(now))) {
            return;
        }
        for (Group group : groups.all()) {
            if (group.membership() instanceof ConsumerGroup ours) {
                removeMembers(ours, incarnation -> incarnation.endsBetween(before, now), turn);
            }
        }
    }

    private static List<NodeImage> gateways(MetadataImage image) {
        return image.nodes().stream().filter(node -> node.role() == NodeRole.GATEWAY).toList();
    }

    /**
     * Removes members whose gateway had ended before the load. That gateway may have been the
     * previous coordinator.
     */
    void onLoaded(ConsumerGroup group, Turn<GroupEntry> turn) {
        removeMembers(group, incarnation -> incarnation.isInactive(turn.image()), turn);
    }

    /** Removes them together, so that there is only one rebalance. */
    private void removeMembers(
            ConsumerGroup group, Predicate<GatewayIncarnation> isOver, Turn<GroupEntry> turn) {
        Map<String, Boolean> known = new HashMap<>();
        List<ConsumerMember> gone =
                group.members().stream()
                        .filter(member ->
                                known.computeIfAbsent(
                                        member.subscription().clientId(),
                                        clientId -> matches(clientId, isOver)))
                        .toList();
        if (!gone.isEmpty()) {
            LOG.info(
                    "group {} removed {} members whose gateways are down, such as {} of {}",
                    group.id(),
                    gone.size(),
                    gone.getFirst().id(),
                    gone.getFirst().subscription().clientId());
            group.recentRebalances()
                    .add(turn.now(), Cause.LEFT, gone.getFirst().subscription().clientId(), 0);
            removal.remove(group, gone, turn);
        }
    }

    /** Rejects a joining member whose gateway has ended since it sent the request. */
    static @Nullable Rejection validate(Heartbeat heartbeat, MetadataImage image) {
        boolean isOutside =
                heartbeat.isJoin()
                        && matches(
                                heartbeat.clientId(), incarnation -> incarnation.isInactive(image));
        return isOutside
                ? new Rejection(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        heartbeat.clientId()
                                + " is fenced, so its streams cannot join a group: retry when it has rejoined the cluster")
                : null;
    }

    private static boolean matches(String clientId, Predicate<GatewayIncarnation> condition) {
        GatewayIncarnation incarnation = GatewayIncarnation.of(clientId);
        return incarnation != null && condition.test(incarnation);
    }
}
