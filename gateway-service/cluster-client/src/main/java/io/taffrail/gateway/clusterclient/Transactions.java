package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Transactions of a producer inside this gateway, using version 2 of the protocol (KIP-890):
 * partitions and groups join a transaction when they are written to, and ending a transaction
 * returns the producer identity for the next. The caller keeps the identities, and runs one
 * transaction per id at a time.
 */
public interface Transactions {

    /**
     * Makes this gateway the only producer for the transactional id. The previous producer is
     * fenced, and its open transaction is aborted before this completes.
     *
     * @param timeoutMs the time after which the coordinator aborts a transaction
     */
    CompletableFuture<CallResult<ProducerIdentity>> begin(String transactionalId, int timeoutMs);

    /**
     * Adds partitions to the transaction with a single entry in the coordinator's log. Otherwise
     * each partition is added by its first write, with a separate entry, so an error here is not
     * fatal.
     */
    default CompletableFuture<CallResult<ClusterAdmin.Done>> add(
            String transactionalId,
            ProducerIdentity producer,
            Collection<TopicPartition> partitions) {
        return CompletableFuture.completedFuture(CallResult.of(ClusterAdmin.Done.DONE));
    }

    /**
     * As {@link PartitionWriter#produce} with acks=all.
     *
     * @param batch must have the transactional flag, the producer identity, and sequence numbers
     *     that restart at 0 in each partition for each transaction
     */
    CompletableFuture<CallResult<Produced>> produce(
            String transactionalId, TopicPartition partition, ByteBuffer batch, int timeoutMs);

    /**
     * As above.
     *
     * @param onInvalid receives the indexes of the records that the leader names as invalid, before
     *     the result. Without any, the cause of a rejection can be any record
     */
    default CompletableFuture<CallResult<Produced>> produce(
            String transactionalId,
            TopicPartition partition,
            ByteBuffer batch,
            int timeoutMs,
            Consumer<List<Integer>> onInvalid) {
        return produce(transactionalId, partition, batch, timeoutMs);
    }

    /** Commits a group's offsets as part of the transaction. */
    CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity producer,
            String group,
            Map<TopicPartition, Long> nextOffsets);

    /** As above, but rejected if the member no longer owns one of the partitions. */
    default CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity producer,
            Committer by,
            Map<TopicPartition, Long> nextOffsets) {
        return commitOffsets(transactionalId, producer, by.group(), nextOffsets);
    }

    /**
     * Ends the transaction. Completes when every partition has its marker, so that {@code
     * read_committed} consumers can see all of it.
     *
     * @return the producer identity for the next transaction
     */
    CompletableFuture<CallResult<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity producer, boolean isCommitted);
}
