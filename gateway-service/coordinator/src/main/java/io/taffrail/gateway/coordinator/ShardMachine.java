package io.taffrail.gateway.coordinator;

import io.taffrail.kernel.metadata.MetadataImage;
import org.jspecify.annotations.Nullable;

/**
 * The state of one shard, and the rules that change it. It knows no thread, clock, log or network:
 * requests, expired timers and new metadata come in, and what is to happen goes out through the
 * {@link Turn}. What a machine wrote counts for its next decision at once, but no client learns of
 * it before it is replicated; when a write fails, the machine is thrown away, and a new one replays
 * the log. So only what was written is remembered; the rest must be able to be lost.
 *
 * @param <Q> requests
 * @param <E> entries of the log
 */
public interface ShardMachine<Q extends ShardRequest<?>, E> {

    /** Decides on a request. It is answered in this turn or a later one, through its reply. */
    void handle(Call<? extends Q> call, Turn<E> turn);

    /** What the request would add to the state, or null. It is rejected when memory is short. */
    default @Nullable Growth growth(Q request) {
        return null;
    }

    /** The memory of state that no entry of the log accounts for. */
    default long unwrittenBytes() {
        return 0;
    }

    /** A timer of {@link Turn#schedule} has run out. */
    void expire(Object timer, Turn<E> turn);

    /** Takes an entry of the log in: while loading, and as part of {@link Turn#write}. */
    void replay(E entry);

    /** All of the log was replayed: sets the timers that the state asks for. */
    void onLoaded(Turn<E> turn);

    /** Topics or settings of the cluster may have changed. */
    void onMetadata(MetadataImage before, Turn<E> turn);
}
