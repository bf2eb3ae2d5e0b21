package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState.Proposal;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends ISR change proposals to the controller. */
public interface IsrProposals {

    /**
     * Retries until there is a response, because a request without one may still have been
     * accepted.
     *
     * @param isWanted whether the leader still awaits the outcome; called on any thread
     * @param onOutcome called once, on any thread
     */
    void propose(
            PartitionId id,
            Proposal proposal,
            BooleanSupplier isWanted,
            Consumer<Outcome> onOutcome);

    /** The controller's response. */
    sealed interface Outcome {

        /** The partition's current state, which may differ from the proposal. */
        record Decided(int leaderEpoch, int partitionEpoch, List<Integer> isr) implements Outcome {}

        /** This proposal is definitively rejected; a later one may be accepted. */
        record Rejected(Rejection reason) implements Outcome {}
    }
}
