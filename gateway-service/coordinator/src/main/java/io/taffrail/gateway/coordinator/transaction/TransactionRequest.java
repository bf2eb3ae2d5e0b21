package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.CoordinatorRequest;
import io.taffrail.protocol.wire.AbortTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request to the transaction coordinator. */
public sealed interface TransactionRequest<R> extends CoordinatorRequest<R> {

    /** Determines the coordinator partition; empty in a request to all partitions. */
    String transactionalId();

    /**
     * A request that changes an id's transaction, and waits while the previous transaction is
     * ending.
     */
    sealed interface Sequenced<R> extends TransactionRequest<R> {}

    /**
     * Makes the sender the only producer of the id.
     *
     * @param expected the sender's current identity, or null for a new producer
     * @param newProducerId an unused id, or null to be notified if one is needed
     * @param onlyAborting the transaction that an administrator wants to abort, or null
     */
    record Begin(
            String transactionalId,
            int timeoutMs,
            @Nullable ProducerIdentity expected,
            @Nullable Long newProducerId,
            @Nullable AbortTarget onlyAborting)
            implements Sequenced<Identified> {

        public Begin(
                String transactionalId,
                int timeoutMs,
                @Nullable ProducerIdentity expected,
                @Nullable Long newProducerId) {
            this(transactionalId, timeoutMs, expected, newProducerId, null);
        }
    }

    /** Adds partitions to the transaction. The first partition starts it. */
    record Add(String transactionalId, ProducerIdentity producer, List<TopicPartition> partitions)
            implements Sequenced<Done> {}

    /** Checks which of the partitions are in the open transaction. */
    record Verify(
            String transactionalId, ProducerIdentity producer, List<TopicPartition> partitions)
            implements Sequenced<Verified> {}

    /**
     * @param startMs identifies the transaction within its producer epoch
     */
    record Verified(List<TopicPartition> partitions, long startMs) {}

    /**
     * Commits or aborts the transaction.
     *
     * @param raisesEpoch whether the producer continues with a new epoch (KIP-890)
     * @param awaitsMarkers whether the response waits until consumers can see the outcome
     * @param newProducerId an unused id, or null to be notified if one is needed
     */
    record End(
            String transactionalId,
            ProducerIdentity producer,
            boolean isCommitted,
            boolean raisesEpoch,
            boolean awaitsMarkers,
            @Nullable Long newProducerId)
            implements TransactionRequest<Identified> {}

    /** Every partition of {@link MarkersDue} has its marker. */
    record Marked(String transactionalId, MarkersDue due) implements TransactionRequest<Done> {}

    record Describe(String transactionalId) implements TransactionRequest<Transaction> {}

    /** Lists all transactions of the coordinator partition. */
    record ListAll() implements TransactionRequest<List<Transaction>> {
        @Override
        public String transactionalId() {
            return "";
        }
    }

    record Done() {
        static final Done DONE = new Done();
    }

    /**
     * The producer's new identity.
     *
     * @param producer null if the request must be repeated with a new producer id
     */
    record Identified(@Nullable ProducerIdentity producer) {
        static final Identified NEEDS_NEW_ID = new Identified(null);
    }
}
