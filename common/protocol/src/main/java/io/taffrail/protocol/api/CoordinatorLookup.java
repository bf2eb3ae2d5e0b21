package io.taffrail.protocol.api;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import org.jspecify.annotations.Nullable;

/** The coordinator of a key according to a metadata image, or the reason why there is none. */
sealed interface CoordinatorLookup {

    record Found(int nodeId, Endpoint endpoint) implements CoordinatorLookup {}

    record NotFound(Rejection rejection) implements CoordinatorLookup {}

    /**
     * @param kind one of {@link CoordinatorPartitioner#GROUP}, {@link
     *     CoordinatorPartitioner#TRANSACTION} and {@link CoordinatorPartitioner#SHARE}
     * @param key a group id, a transactional id, or a share partition's name
     * @param listener the listener whose addresses the client can use
     */
    static CoordinatorLookup of(MetadataImage image, byte kind, String key, String listener) {
        return switch (kind) {
            case CoordinatorPartitioner.GROUP -> ofGroup(image, key, listener);
            case CoordinatorPartitioner.TRANSACTION -> ofTransaction(image, key, listener);
            case CoordinatorPartitioner.SHARE ->
                    unsupported(
                            "there is no share coordinator, because partition leaders manage share group state: use type 0 (group)");
            default ->
                    new NotFound(
                            new Rejection(
                                    ErrorCode.INVALID_REQUEST,
                                    "unknown coordinator type %d: use 0 (group), 1 (transaction) or 2 (share)"
                                            .formatted(kind)));
        };
    }

    private static CoordinatorLookup ofGroup(MetadataImage image, String groupId, String listener) {
        if (groupId.isEmpty()) {
            return new NotFound(
                    new Rejection(
                            ErrorCode.INVALID_GROUP_ID, "the group id is empty: set group.id"));
        }
        return ofCoordinatorPartition(
                image,
                CoordinatorPartitioner.partitionOf(groupId, image),
                "the offsets topic does not exist yet: there may be fewer live brokers than"
                        + " offsets.topic.replication.factor",
                "group '" + groupId + "'",
                listener);
    }

    private static CoordinatorLookup ofTransaction(
            MetadataImage image, String transactionalId, String listener) {
        if (transactionalId.isEmpty()) {
            return new NotFound(
                    new Rejection(
                            ErrorCode.INVALID_REQUEST,
                            "the transactional id is empty: set transactional.id on the producer"));
        }
        return ofCoordinatorPartition(
                image,
                CoordinatorPartitioner.partitionOfTransaction(transactionalId, image),
                "the transaction state topic does not exist yet: there may be fewer live brokers than"
                        + " transaction.state.log.replication.factor",
                "transactional id '" + transactionalId + "'",
                listener);
    }

    /**
     * @param missingTopicMessage the error message if the coordinator topic does not exist
     */
    private static CoordinatorLookup ofCoordinatorPartition(
            MetadataImage image,
            @Nullable PartitionImage coordinatorPartition,
            String missingTopicMessage,
            String what,
            String listener) {
        if (coordinatorPartition == null) {
            return unavailable(missingTopicMessage);
        }
        NodeImage owner =
                coordinatorPartition.hasCoordinator()
                        ? image.node(coordinatorPartition.coordinator())
                        : null;
        Listeners.Reachable shown =
                owner == null ? null : Listeners.advertised(image, owner, listener);
        return shown == null
                ? unavailable(
                        "no coordinator is available for %s: a gateway with listener %s must be running"
                                .formatted(what, listener))
                : new Found(shown.node().id(), shown.endpoint());
    }

    /** A permanent error, because a client would retry a retriable one forever. */
    private static CoordinatorLookup unsupported(String why) {
        return new NotFound(new Rejection(ErrorCode.UNSUPPORTED_VERSION, why));
    }

    private static CoordinatorLookup unavailable(String why) {
        return new NotFound(new Rejection(ErrorCode.COORDINATOR_NOT_AVAILABLE, why));
    }
}
