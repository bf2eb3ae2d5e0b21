package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.Loss;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends operator requests to the controller: partition replicas and leaders, and cluster
 * membership. Separate from {@link ClusterAdmin}, which the produce and consume paths also use.
 */
public interface ClusterOperations {

    /** Adds losses to their reports, and dismisses other reports. It has no effect if repeated. */
    CompletableFuture<CallResult<Done>> changeLosses(List<Loss> added, List<Loss.Key> dismissed);

    /** Records an erasure for the brokers. It has no effect if repeated. */
    CompletableFuture<CallResult<Done>> startErasure(ErasureRequest request);

    /**
     * Starts, replaces or cancels reassignments, each independently.
     *
     * @param mayResize whether a partition's replication factor may change
     */
    CompletableFuture<CallResult<List<Outcome>>> reassign(
            List<Move> moves, boolean mayResize, boolean validateOnly);

    default CompletableFuture<CallResult<List<Outcome>>> reassign(
            List<Move> moves, boolean mayResize) {
        return reassign(moves, mayResize, false);
    }

    /**
     * Elects leaders, for each partition independently.
     *
     * @param unclean true to let a replica that lacks acknowledged records lead a leaderless
     *     partition; false to elect the preferred replica
     * @param partitions null for all, in which case only those that needed an election are reported
     */
    CompletableFuture<CallResult<List<Outcome>>> electLeaders(
            boolean unclean, @Nullable List<TopicPartition> partitions, boolean validateOnly);

    default CompletableFuture<CallResult<List<Outcome>>> electLeaders(
            boolean unclean, @Nullable List<TopicPartition> partitions) {
        return electLeaders(unclean, partitions, false);
    }

    /** Unregisters a node that has been removed permanently. */
    CompletableFuture<CallResult<Done>> unregister(int nodeId);

    /** The status of the controller quorum. */
    CompletableFuture<CallResult<Quorum>> describeQuorum();

    /**
     * Adds a controller as a voter (KIP-853). It must already be running and waiting to be added.
     *
     * @param host the host of its listener for other controllers
     */
    CompletableFuture<CallResult<Done>> addVoter(int id, String host, int port);

    /** Removes a controller from the voters. */
    CompletableFuture<CallResult<Done>> removeVoter(int id);

    /**
     * @param replicas the target replicas, preferred leader first; null to cancel the reassignment
     */
    record Move(TopicPartition partition, @Nullable List<Integer> replicas) {}

    /**
     * @param error null on success
     */
    record Outcome(TopicPartition partition, @Nullable Rejection error) {}

    /**
     * @param leaderId the active controller
     * @param committedIndex the last entry that a majority has
     */
    record Quorum(int leaderId, int leaderEpoch, long committedIndex, List<Voter> voters) {

        /** A leader sends heartbeats several times a second. */
        private static final long SILENCE_MS_MAX = 5_000;

        public Quorum {
            voters = List.copyOf(voters);
        }

        /**
         * Whether the leader has heard from the voter lately. Compares times of the leader's clock
         * only.
         */
        public boolean isUp(Voter voter) {
            long leaderMs =
                    voters.stream()
                            .filter(one -> one.id() == leaderId)
                            .mapToLong(Voter::lastFetchMs)
                            .findFirst()
                            .orElse(-1);
            return voter.id() == leaderId
                    || (voter.lastFetchMs() >= 0
                            && leaderMs - voter.lastFetchMs() <= SILENCE_MS_MAX);
        }
    }

    /**
     * @param host the host of its listener for other controllers; null for a single controller that
     *     has no such listener
     * @param port that listener's port; null if the host is null
     * @param lastIndex the last entry that it is known to have, or -1
     * @param lastFetchMs when the leader last heard from it, by the leader's clock; -1 if unknown
     * @param caughtUpMs when it was last known to be caught up, by the leader's clock, or -1
     */
    record Voter(
            int id,
            @Nullable String host,
            @Nullable Integer port,
            long lastIndex,
            long lastFetchMs,
            long caughtUpMs) {}
}
