package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.replication.LeaderState.FollowerLag;
import io.taffrail.broker.replication.LeaderState.Proposal;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes ISR changes to the controller based on the followers' progress, and applies its
 * decisions. Confined to the partition's loop.
 */
final class IsrNegotiation {

    private static final Logger LOG = LoggerFactory.getLogger(IsrNegotiation.class);
    private static final long PAUSE_MS = 500;

    private final PartitionId id;
    private final PartitionPorts ports;
    private final Loop loop;
    private final Consumer<LeaderState> onAdvanced;

    // Read by other threads, to stop retrying proposals after the leadership has ended.
    private volatile int leaderEpoch = -1;

    /**
     * @param onAdvanced called when pending requests of that leadership may be complete
     */
    IsrNegotiation(
            PartitionId id, PartitionPorts ports, Loop loop, Consumer<LeaderState> onAdvanced) {
        this.id = id;
        this.ports = ports;
        this.loop = loop;
        this.onAdvanced = onAdvanced;
    }

    /** Called when the controller has changed the partition but not its leader. */
    void onChanged(LeaderState state, PartitionImage image, int minInSyncReplicas) {
        // Update the minimum first: a smaller ISR under the old minimum would commit records that
        // the ELR lacks.
        boolean advanced = state.onMinInSyncReplicas(minInSyncReplicas, ports.stopwatchMs());
        advanced |= state.onChanged(image, ports.stopwatchMs());
        if (advanced) {
            onAdvanced.accept(state);
        }
        check(state);
    }

    /** Records that the follower, in that node epoch, has all records before the offset on disk. */
    void onFollowerFetch(LeaderState state, ReplicaRead read) {
        int replicaId = read.replicaId();
        if (state.onFollowerFetch(
                replicaId,
                read.nodeEpoch(),
                read.fetchOffset(),
                read.logStartOffset(),
                ports.stopwatchMs())) {
            onAdvanced.accept(state);
        }
        if (!state.isr().contains(replicaId)) {
            check(state);
        }
    }

    /** Proposes an ISR change if one is needed. */
    void check(LeaderState state) {
        leaderEpoch = state.leaderEpoch();
        Proposal proposal = state.propose(ports.nodeEpoch().getAsLong(), ports.stopwatchMs());
        if (proposal == null) {
            return;
        }
        LOG.debug(
                "{} requests an ISR change to {} from {}",
                id,
                proposal.members().keySet(),
                state.isr());
        ports.proposals()
                .propose(
                        id,
                        proposal,
                        () -> leaderEpoch == proposal.leaderEpoch(),
                        outcome -> loop.execute(() -> onOutcome(state, proposal, outcome)));
    }

    /**
     * Handles only proposals that had no effect. An accepted change is applied when it arrives in
     * the image, together with the settings it was decided under: a smaller ISR under an older,
     * lower minimum would acknowledge too much.
     */
    private void onOutcome(LeaderState state, Proposal proposal, IsrProposals.Outcome outcome) {
        boolean isOver =
                switch (outcome) {
                    case IsrProposals.Outcome.Decided decided ->
                            decided.partitionEpoch() == proposal.partitionEpoch();
                    case IsrProposals.Outcome.Rejected rejected -> {
                        LOG.debug(
                                "the ISR of {} is unchanged: {}", id, rejected.reason().message());
                        yield true;
                    }
                };
        if (isOver) {
            state.onProposalRejected(proposal, ports.stopwatchMs(), PAUSE_MS);
            onAdvanced.accept(state);
        }
    }

    /**
     * The lag of each follower by broker ID; empty if this broker is not the leader. Thread-safe.
     *
     * @param role evaluated on the loop
     */
    CompletableFuture<Map<Integer, FollowerLag>> lags(Supplier<ReplicaRole> role) {
        var lags = new CompletableFuture<Map<Integer, FollowerLag>>();
        loop.execute(() ->
                lags.complete(
                        role.get() instanceof ReplicaRole.Leader leader
                                ? leader.state().lags(ports.stopwatchMs())
                                : Map.of()));
        return lags;
    }

    /** Called when this broker is no longer the leader. */
    void end() {
        leaderEpoch = -1;
    }
}
