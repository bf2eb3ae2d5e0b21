package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Sends a member's records to its client. Called on the loop, which must not be blocked. */
interface MemberTransport {
    /** Called before a partition is assigned. A transport that declines a partition shuts down. */
    default boolean accepts(TopicPartition partition, UUID topicId) {
        return true;
    }

    /** Starts reading from these marks, which the group has committed. */
    void assigned(List<Mark> starts);

    /**
     * Stops reading these leases, and reports each as stopped.
     *
     * @return completes when the client has read up to the revocation, if it ever does
     */
    CompletableFuture<?> revoked(List<Lease> leases);

    /**
     * These partitions have no committed offset, and the client has not requested another start
     * position.
     */
    void needsPosition(List<TopicPartition> partitions);

    void failed(Rejection why);
}
