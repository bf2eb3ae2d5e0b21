package io.taffrail.gateway.coordinator;

import io.taffrail.kernel.metadata.MetadataImage;
import org.jspecify.annotations.Nullable;

/**
 * The state of one coordinator partition, and the rules that change it. It has no thread, clock,
 * log or network: its inputs are requests, expired timers and new metadata, and its effects go
 * through the {@link Turn}. A write applies to the machine's next decision at once, but no client
 * sees it before it is replicated. If a write fails, the machine is discarded and a new one replays
 * the log. Only written state survives, so all other state must be safe to lose.
 *
 * @param <Q> the request type
 * @param <E> the log entry type
 */
public interface CoordinatorStateMachine<Q extends CoordinatorRequest<?>, E> {

    /** Handles a request. The response is sent through its reply, in this turn or a later one. */
    void handle(Call<? extends Q> call, Turn<E> turn);

    /** What the request would add to the state, or null. It is rejected when memory is short. */
    default @Nullable Growth growth(Q request) {
        return null;
    }

    /** The memory of state that no log entry accounts for. */
    default long unwrittenBytes() {
        return 0;
    }

    /** A timer set with {@link Turn#schedule} has expired. */
    void expire(Object timer, Turn<E> turn);

    /** Applies a log entry, both during loading and as part of {@link Turn#write}. */
    void replay(E entry);

    /**
     * Compaction may have overtaken the load. The final state is right, but earlier values may be
     * missing.
     */
    default void onOvertaken() {}

    /** Called when the whole log has been replayed, to set the timers that the state requires. */
    void onLoaded(Turn<E> turn);

    /** Topics or settings of the cluster may have changed. */
    void onMetadata(MetadataImage before, Turn<E> turn);
}
