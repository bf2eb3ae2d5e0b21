package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.PartitionWriter.Produced;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Transactions of a producer inside this gateway, in the second version of the protocol (KIP-890):
 * partitions and groups join a transaction by being written to, and each end gives the identity for
 * the next. Identities are the caller's to keep; one transaction of an id at a time.
 */
public interface Transactions {

    /**
     * Makes this gateway the one producer of that id: an open transaction of an earlier one is
     * aborted before this completes, and the earlier one is refused from then on.
     *
     * @param timeoutMs after which the coordinator aborts a transaction by itself
     */
    CompletableFuture<Answer<ProducerIdentity>> begin(String transactionalId, int timeoutMs);

    /**
     * Makes partitions a part of the transaction, with one entry in the log of its coordinator. A
     * partition that is written to without this becomes a part too, with an entry of its own. So a
     * refusal means nothing yet.
     */
    default CompletableFuture<Answer<ClusterAdmin.Done>> add(
            String transactionalId,
            ProducerIdentity producer,
            Collection<TopicPartition> partitions) {
        return CompletableFuture.completedFuture(Answer.of(ClusterAdmin.Done.DONE));
    }

    /**
     * As {@link PartitionWriter#produce} with acks=all.
     *
     * @param batch with the transactional bit, the identity, and sequences that begin with 0 in
     *     each partition after each end
     */
    CompletableFuture<Answer<Produced>> produce(
            String transactionalId, TopicPartition partition, ByteBuffer batch, int timeoutMs);

    /** Commits offsets of a group as a part of the transaction. */
    CompletableFuture<Answer<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity producer,
            String group,
            Map<TopicPartition, Long> nextOffsets);

    /** As above, and rejected when the member no longer has one of the partitions. */
    default CompletableFuture<Answer<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity producer,
            Committer by,
            Map<TopicPartition, Long> nextOffsets) {
        return commitOffsets(transactionalId, producer, by.group(), nextOffsets);
    }

    /**
     * Ends the transaction. Completes when every partition has its marker, so that readers of
     * committed records see all of it from then on.
     *
     * @return the identity for the next one
     */
    CompletableFuture<Answer<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity producer, boolean isCommitted);
}
