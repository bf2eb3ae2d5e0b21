package io.taffrail.controller.decide;

import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Checks the brokers that a request names for a new or reassigned partition. */
final class ReplicaLists {

    private ReplicaLists() {}

    /** Why the brokers cannot be a partition's replicas, or empty if they can. */
    static Optional<Rejection> rejection(MetadataImage image, List<Integer> replicas) {
        if (replicas.isEmpty()) {
            return invalid("the replica list is empty: specify at least one broker");
        }
        if (new HashSet<>(replicas).size() < replicas.size()) {
            return invalid("replica list %s contains a broker twice", replicas);
        }
        for (int id : replicas) {
            NodeImage node = image.node(id);
            if (node == null || node.role() != NodeRole.BROKER) {
                return invalid(
                        "replica list %s contains %d, which is not a registered broker",
                        replicas, id);
            }
            if (RebalanceConfigs.isDecommissioned(image, id)) {
                return invalid(
                        "replica list %s contains broker %d, which is being decommissioned: choose another",
                        replicas, id);
            }
        }
        return replicas.stream().noneMatch(id -> isActive(image, id))
                ? invalid("none of the replicas %s is alive: include a live broker", replicas)
                : Optional.empty();
    }

    static boolean isActive(MetadataImage image, int nodeId) {
        NodeImage node = image.node(nodeId);
        return node != null && node.isActive();
    }

    private static Optional<Rejection> invalid(String message, Object... values) {
        return Optional.of(
                new Rejection(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message.formatted(values)));
    }
}
