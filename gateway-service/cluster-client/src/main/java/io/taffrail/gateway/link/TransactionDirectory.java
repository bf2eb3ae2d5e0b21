package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.Done;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Asks coordinators about transactions and leaders about what is open in their partitions, and
 * aborts transactions, without being their producer.
 */
public interface TransactionDirectory {

    /** In Kafka's words: what is open, or is being ended. */
    List<String> OPEN_STATES = List.of("Ongoing", "PrepareCommit", "PrepareAbort");

    /** All that match; refused when one of the coordinators does not say which it has. */
    CompletableFuture<Answer<List<Listed>>> list(Wanted wanted);

    /**
     * The latest transaction of each transactional id; refused with TRANSACTIONAL_ID_NOT_FOUND
     * where there is none.
     */
    CompletableFuture<Map<String, Answer<Description>>> describe(Collection<String> ids);

    /**
     * Aborts that transaction and fences its producer. Fails with INVALID_TXN_STATE if it has been
     * committed or replaced, and with CONCURRENT_TRANSACTIONS, which is retriable, until its
     * markers are written.
     */
    CompletableFuture<Answer<Done>> abort(Description transaction);

    /** What is open in each partition, as its leader has it. */
    CompletableFuture<Map<TopicPartition, Answer<List<Open>>>> openIn(
            Collection<TopicPartition> partitions);

    /** Has the leader end it in that partition, whatever a coordinator says. */
    CompletableFuture<Answer<Done>> abort(TopicPartition partition, Open transaction);

    /**
     * Which transactions are meant.
     *
     * @param states in Kafka's words, such as {@code Ongoing}; empty for all
     * @param producerIds empty for all
     * @param longerThanMs for how long they are open at least; negative for all, also closed ones
     * @param idPattern a regular expression; empty for all
     */
    record Wanted(
            List<String> states, List<Long> producerIds, long longerThanMs, String idPattern) {

        public static final Wanted OPEN = new Wanted(OPEN_STATES, List.of(), -1, "");

        public static Wanted openOf(Collection<Long> producerIds) {
            return new Wanted(OPEN_STATES, List.copyOf(producerIds), -1, "");
        }
    }

    /** A transaction in a list. */
    record Listed(String id, long producerId, String state) {}

    /**
     * A transaction as its coordinator knows it.
     *
     * @param startMs when it began, in milliseconds since 1970; negative while none is open
     * @param partitions that belong to it; while it ends, those that have no marker yet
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
     * A transaction as the leader of a partition knows it.
     *
     * @param coordinatorEpoch of the last marker of that producer; negative for none
     * @param startOffset of its first record there
     * @param lastMs the time of its last record, in milliseconds since 1970
     */
    record Open(
            long producerId,
            int producerEpoch,
            int coordinatorEpoch,
            long startOffset,
            long lastMs) {}
}
