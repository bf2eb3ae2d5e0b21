package io.taffrail.broker.partition;

import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    private static final long REFRESH_TIMEOUT_MS = 100;

    private final Supplier<CompletableFuture<Boolean>> refreshMetadata;
    private final Loop loop;
    private final Predicate<Runnable> defers;
    private final Consumer<List<PendingAppend>> onRefreshed;

    private List<PendingAppend> held = new ArrayList<>();
    private boolean isRefreshed;

    /**
     * @param refreshMetadata refreshes the metadata; completes when it has been passed to the
     *     partitions
     * @param defers whether the log is being recovered or created; if so, it runs its argument
     *     afterwards
     * @param onRefreshed receives the held appends, in order
     */
    EarlyAppends(
            Supplier<CompletableFuture<Boolean>> refreshMetadata,
            Loop loop,
            Predicate<Runnable> defers,
            Consumer<List<PendingAppend>> onRefreshed) {
        this.refreshMetadata = refreshMetadata;
        this.loop = loop;
        this.defers = defers;
        this.onRefreshed = onRefreshed;
    }

    /** Whether appends are waiting for a refresh; new appends must queue behind them. */
    boolean isWaiting() {
        return !held.isEmpty();
    }

    /**
     * Whether the current appends are the held ones, for which the refresh has already been tried.
     */
    boolean isRefreshed() {
        return isRefreshed;
    }

    void hold(List<PendingAppend> batch) {
        boolean isRequested = isWaiting();
        held.addAll(batch);
        if (!isRequested) {
            Loop.Timer limit = loop.schedule(REFRESH_TIMEOUT_MS, this::release);
            refreshMetadata
                    .get()
                    .whenComplete((_, _) ->
                            loop.execute(() -> {
                                limit.cancel();
                                release();
                            }));
        }
    }

    private void release() {
        if (isWaiting() && !defers.test(this::release)) {
            List<PendingAppend> batch = held;
            held = new ArrayList<>();
            isRefreshed = true;
            onRefreshed.accept(batch);
            isRefreshed = false;
        }
    }
}
