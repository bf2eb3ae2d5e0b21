package io.taffrail.broker.partition;

import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Refused;
import io.taffrail.kernel.fault.Rejected;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongConsumer;

/**
 * Appends that wait until an offset passes them, in the order of their own offsets: the high
 * watermark for acks=all, the end of what the leader has durably for acks=1. How many there can be
 * is bounded by the requests that the listener holds unanswered.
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

    /** Acknowledges what lies before the offset. */
    void onReached(long offset) {
        while (!waiting.isEmpty() && waiting.peek().result().lastOffset() < offset) {
            Waiting done = waiting.remove();
            done.append().answer().accept(done.result());
        }
    }

    /** Answers those whose time is up; what they appended stays in the log. */
    void expire(long nowNs, Rejected timeout) {
        // A duplicate may wait behind a later deadline, so order of arrival is not order of time.
        waiting.removeIf(entry -> {
            boolean isOver = entry.append().deadlineNs() - nowNs <= 0;
            if (isOver) {
                entry.append().answer().accept(new Refused(timeout));
            }
            return isOver;
        });
    }

    /** Rejects the batches and markers of transactions; they stay in the log. */
    void failTransactional(Rejected reason) {
        waiting.removeIf(entry -> {
            PendingAppend append = entry.append();
            boolean isTransactional =
                    append.transaction() != null || append.request().origin().isMarker();
            if (isTransactional) {
                append.answer().accept(new Refused(reason));
            }
            return isTransactional;
        });
    }

    void forEachDeadline(LongConsumer action) {
        waiting.forEach(entry -> action.accept(entry.append().deadlineNs()));
    }

    /** Answers all: whether what they appended survives is no longer ours to say. */
    void failAll(Rejected reason) {
        AppendResult refused = new Refused(reason);
        while (!waiting.isEmpty()) {
            waiting.remove().append().answer().accept(refused);
        }
    }
}
