package io.taffrail.gateway.coordinator;

/** Where the messages of {@link Turn#send} go. Called on the loop of the shards. */
@FunctionalInterface
public interface ShardOutbox {

    /** For machines that send nothing. */
    ShardOutbox NONE =
            (shard, leaderEpoch, message) -> {
                throw new IllegalStateException("no handler for " + message);
            };

    /**
     * @param leaderEpoch in which the shard is owned, by which receivers tell its latest owner
     */
    void send(int shard, int leaderEpoch, Object message);
}
