package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.kernel.runtime.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Settles a webhook's records, and batches those that finish while a request is in flight. If a
 * request fails, the locks expire and the records are delivered again. Thread-safe.
 */
final class Settlements {

    private record Kind(Settlement verdict, @Nullable String reason) {}

    private final WorkQueue queue;
    private Map<Kind, List<String>> waiting = new HashMap<>();
    private int waitingCount;
    private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

    Settlements(WorkQueue queue) {
        this.queue = queue;
    }

    void add(String receipt, Settlement verdict) {
        add(receipt, verdict, null);
    }

    synchronized void add(String receipt, Settlement verdict, @Nullable String reason) {
        waiting.computeIfAbsent(new Kind(verdict, reason), _ -> new ArrayList<>()).add(receipt);
        waitingCount++;
        if (idle.isDone()) {
            idle = new CompletableFuture<>();
            Scheduler.SYSTEM.execute(this::send);
        }
    }

    synchronized int waitingCount() {
        return waitingCount;
    }

    /** Completes when all added settlements have been sent and have received a response. */
    synchronized CompletableFuture<Void> idle() {
        return idle;
    }

    private void send() {
        Map<Kind, List<String>> batch;
        synchronized (this) {
            if (waiting.isEmpty()) {
                idle.complete(null);
                return;
            }
            batch = waiting;
            waiting = new HashMap<>();
            waitingCount = 0;
        }
        List<CompletableFuture<?>> requests = new ArrayList<>();
        batch.forEach((kind, receipts) ->
                requests.add(
                        queue.settle(
                                receipts,
                                kind.verdict.action(),
                                kind.verdict.delayMs(),
                                kind.reason)));
        var _ =
                CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new))
                        .whenCompleteAsync((_, _) -> send(), Scheduler.SYSTEM);
    }
}
