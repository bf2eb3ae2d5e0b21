package io.taffrail.broker.partition;

import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds appends that arrive before this broker has learned that it is the leader. The previous
 * leader redirects its clients immediately (KIP-951), so they can arrive before the metadata, and a
 * rejection would cost them a retry backoff. The broker therefore refreshes its metadata before it
 * rejects an append for not being the leader.
 *
 * <p>Confined to the partition's loop.
 */
final class EarlyAppends {

    /** Matches a producer's retry backoff, so a misdirected producer loses no more than that. */
    private static final long ASK_MS_MAX = 100;

    private final Supplier<CompletableFuture<Boolean>> news;
    private final Loop loop;
    private final Consumer<List<PendingAppend>> onHeard;

    private List<PendingAppend> held = new ArrayList<>();
    private boolean isHeard;

    /**
     * @param news refreshes the metadata; completes when it has been passed to the partitions
     * @param onHeard receives the held appends, in order
     */
    EarlyAppends(
            Supplier<CompletableFuture<Boolean>> news,
            Loop loop,
            Consumer<List<PendingAppend>> onHeard) {
        this.news = news;
        this.loop = loop;
        this.onHeard = onHeard;
    }

    /** Whether appends are waiting for a refresh; new appends must queue behind them. */
    boolean isAwaited() {
        return !held.isEmpty();
    }

    /**
     * Whether the current appends are the held ones, for which the refresh has already been tried.
     */
    boolean isHeard() {
        return isHeard;
    }

    void hold(List<PendingAppend> batch) {
        boolean isAsked = isAwaited();
        held.addAll(batch);
        if (!isAsked) {
            Loop.Timer limit = loop.schedule(ASK_MS_MAX, this::letGo);
            news.get()
                    .whenComplete((_, _) ->
                            loop.execute(() -> {
                                limit.cancel();
                                letGo();
                            }));
        }
    }

    private void letGo() {
        if (isAwaited()) {
            List<PendingAppend> batch = held;
            held = new ArrayList<>();
            isHeard = true;
            onHeard.accept(batch);
            isHeard = false;
        }
    }
}
