package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Queries coordinators for transactions and partition leaders for open transactions, and aborts
 * transactions without being their producer.
 */
public interface TransactionDirectory {

    /** Kafka's states for a transaction that is open or ending. */
    List<String> OPEN_STATES = List.of("Ongoing", "PrepareCommit", "PrepareAbort");

    /** All matching transactions. Fails if any coordinator does not return its list. */
    CompletableFuture<CallResult<List<Listed>>> list(Filter filter);

    /**
     * The latest transaction of each transactional id, or TRANSACTIONAL_ID_NOT_FOUND if there is
     * none.
     */
    CompletableFuture<Map<String, CallResult<Description>>> describe(Collection<String> ids);

    /**
     * Aborts that transaction and fences its producer. Fails with INVALID_TXN_STATE if it has been
     * committed or replaced, and with CONCURRENT_TRANSACTIONS, which is retriable, until its
     * markers are written.
     */
    CompletableFuture<CallResult<Done>> abort(Description transaction);

    /** The open transactions in each partition, as reported by its leader. */
    CompletableFuture<Map<TopicPartition, CallResult<List<Open>>>> openIn(
            Collection<TopicPartition> partitions);

    /**
     * Makes the leader abort the transaction in that partition, regardless of the coordinator's
     * state.
     */
    CompletableFuture<CallResult<Done>> abort(TopicPartition partition, Open transaction);

    /**
     * Selects transactions.
     *
     * @param states Kafka's state names, such as {@code Ongoing}; empty for all
     * @param producerIds empty for all
     * @param longerThanMs the minimum time that they have been open; negative for all, including
     *     completed ones
     * @param idPattern a regular expression; empty for all
     */
    record Filter(
            List<String> states, List<Long> producerIds, long longerThanMs, String idPattern) {

        public static final Filter OPEN = new Filter(OPEN_STATES, List.of(), -1, "");

        public static Filter openOf(Collection<Long> producerIds) {
            return new Filter(OPEN_STATES, List.copyOf(producerIds), -1, "");
        }
    }

    /** A transaction in a list. */
    record Listed(String id, long producerId, String state) {}

    /**
     * A transaction as its coordinator reports it.
     *
     * @param startMs when it began, in epoch milliseconds; negative if none is open
     * @param partitions its partitions; while it is ending, those that have no marker yet
     */
    record Description(
            String id,
            String state,
            long producerId,
            int producerEpoch,
            int timeoutMs,
            long startMs,
            List<TopicPartition> partitions) {

        public boolean isOpen() {
            return OPEN_STATES.contains(state);
        }
    }

    /**
     * An open transaction as a partition leader reports it.
     *
     * @param coordinatorEpoch the epoch in the producer's last marker; negative if there is none
     * @param startOffset the offset of its first record in the partition
     * @param lastMs the timestamp of its last record, in epoch milliseconds
     */
    record Open(
            long producerId,
            int producerEpoch,
            int coordinatorEpoch,
            long startOffset,
            long lastMs) {}
}
