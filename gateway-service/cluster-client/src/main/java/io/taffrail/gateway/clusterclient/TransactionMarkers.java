package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Sends transaction markers to partitions. The leader writes the marker to the log. For partitions
 * of {@code __consumer_offsets}, the coordinator commits or discards the transaction's offsets.
 */
public interface TransactionMarkers {

    /**
     * The outcome of a transaction, for the partitions of one node.
     *
     * @param isEpochBumped whether the producer epoch is higher than that of all records in the
     *     transaction, so that a late marker cannot end another transaction
     * @param coordinatorEpoch distinguishes the transaction's current coordinator from earlier ones
     */
    record Marker(
            ProducerIdentity producer,
            boolean isCommitted,
            boolean isEpochBumped,
            int coordinatorEpoch,
            long startMs,
            List<TopicPartition> partitions) {}

    /**
     * @param nodeId the leader or coordinator of all these partitions
     * @param slot requests in the same slot get their responses in order
     * @return for each marker, the partitions that rejected it, and why
     */
    CompletableFuture<CallResult<List<Map<TopicPartition, ErrorCode>>>> write(
            int nodeId, int slot, List<Marker> markers);
}
