package io.taffrail.gateway.coordinator;

/** Receives the messages of {@link Turn#send}. Called on the coordinator's loop. */
@FunctionalInterface
public interface CoordinatorOutbox {

    /** For state machines that send nothing. */
    CoordinatorOutbox NONE =
            (coordinatorPartition, leaderEpoch, message) -> {
                throw new IllegalStateException("no handler for " + message);
            };

    /**
     * @param leaderEpoch the epoch in which the partition is owned, which lets receivers identify
     *     its latest owner
     */
    void send(int coordinatorPartition, int leaderEpoch, Object message);
}
