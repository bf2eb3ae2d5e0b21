package io.taffrail.controller.quorum;

/** A change of the voters, which adds or removes one controller. */
public sealed interface VoterChange {

    int id();

    /**
     * Adds a controller, which must be running and waiting to be added. It votes once it has caught
     * up.
     *
     * @param peer the address on which it listens for other controllers
     */
    record Add(QuorumConfig.Peer peer) implements VoterChange {
        @Override
        public int id() {
            return peer.id();
        }
    }

    /** Removes a controller. If it is the leader, it gives up leadership. */
    record Remove(int id) implements VoterChange {}
}
