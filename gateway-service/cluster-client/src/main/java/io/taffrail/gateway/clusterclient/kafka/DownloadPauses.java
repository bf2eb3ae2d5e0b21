package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.TimedExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/**
 * Paces the requests that wait for a broker's download from object storage. They are repeated,
 * because a request that waited at the broker would delay the others on its connection.
 */
record DownloadPauses(TimedExecutor thread, Clock clock) {
    private static final long PAUSE_MS_MIN = 5;
    private static final long PAUSE_MS_MAX = 500;

    static boolean mayHelp(CallResult<?> response) {
        return response.fold(_ -> false, Read::isOfStorage);
    }

    /** Completes with false, without a pause, at the deadline or if the gateway is stopping. */
    CompletableFuture<Boolean> pause(long beganNs, long deadlineNs) {
        long nowNs = clock.nanoTime();
        long leftMs = (deadlineNs - nowNs) / 1_000_000;
        long pauseMs = Math.clamp((nowNs - beganNs) / 2_000_000, PAUSE_MS_MIN, PAUSE_MS_MAX);
        if (leftMs <= 0) {
            return CompletableFuture.completedFuture(false);
        }
        var ended = new CompletableFuture<Boolean>();
        try {
            thread.execute(() -> {
                var _ = thread.schedule(Math.min(pauseMs, leftMs), () -> ended.complete(true));
            });
        } catch (RejectedExecutionException stopped) {
            ended.complete(false);
        }
        return ended;
    }
}
