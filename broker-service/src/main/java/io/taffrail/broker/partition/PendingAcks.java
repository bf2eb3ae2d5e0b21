package io.taffrail.broker.partition;

import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongConsumer;

/**
 * Appends that wait, in offset order, for an offset to pass them: the high watermark for acks=all,
 * the leader's durable offset for acks=1. Their number is limited by the listener's limit on
 * in-flight requests.
 */
final class PendingAcks {

    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(PendingAppend append, Appended result) {}

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(PendingAppend append, Appended result) {
        waiting.add(new Waiting(append, result));
    }

    /** Acknowledges the appends below the offset. */
    void onReached(long offset) {
        while (!waiting.isEmpty() && waiting.peek().result().lastOffset() < offset) {
            Waiting done = waiting.remove();
            done.append().onResult().accept(done.result());
        }
    }

    /** Fails the appends that have timed out; their records stay in the log. */
    void expire(long nowNs, Rejection timeout) {
        // Requests have different timeouts, so the queue is not in deadline order.
        waiting.removeIf(entry -> {
            boolean isExpired = entry.append().deadlineNs() - nowNs <= 0;
            if (isExpired) {
                entry.append().onResult().accept(new Rejected(timeout));
            }
            return isExpired;
        });
    }

    /** Rejects the batches and markers of transactions; they stay in the log. */
    void failTransactional(Rejection reason) {
        waiting.removeIf(entry -> {
            PendingAppend append = entry.append();
            boolean isTransactional =
                    append.transaction() != null || append.request().origin().isMarker();
            if (isTransactional) {
                append.onResult().accept(new Rejected(reason));
            }
            return isTransactional;
        });
    }

    void forEachDeadline(LongConsumer action) {
        waiting.forEach(entry -> action.accept(entry.append().deadlineNs()));
    }

    /** Fails all appends; this broker can no longer tell whether their records will survive. */
    void failAll(Rejection reason) {
        AppendResult rejected = new Rejected(reason);
        while (!waiting.isEmpty()) {
            waiting.remove().append().onResult().accept(rejected);
        }
    }
}
