package io.taffrail.gateway.transaction;

import io.taffrail.gateway.transaction.TransactionFailure.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The queue of writes that wait for a transaction. Decides which of them may share the next one. A
 * write that may have caused a rejection is retried alone, so that the others do not fail with it.
 * Deterministic, without I/O.
 */
public final class WaitingWriteQueue<W extends WaitingWrite> {

    private static final int GROUP_WRITES_MAX = 512;
    private static final long GROUP_BYTES_MAX = 4 << 20;
    private static final int FAILED_TRANSACTIONS_MAX = 5;

    private final Deque<W> together = new ArrayDeque<>();
    private final Deque<W> alone = new ArrayDeque<>();
    private long bytes;

    public void add(W write) {
        together.add(write);
        bytes += write.weightBytes();
    }

    public boolean isEmpty() {
        return together.isEmpty() && alone.isEmpty();
    }

    /**
     * The number of writes that may share a transaction, or the maximum integer if the next write
     * runs alone.
     */
    int size() {
        return alone.isEmpty() ? together.size() : Integer.MAX_VALUE;
    }

    public long bytes() {
        return bytes;
    }

    /** Removes and returns the writes for the next transaction: at least one. */
    List<W> next() {
        return next(GROUP_BYTES_MAX);
    }

    /** As above, with at most that weight unless the first write exceeds it. */
    public List<W> next(long bytesMax) {
        List<W> group = new ArrayList<>();
        if (!alone.isEmpty()) {
            group.add(alone.remove());
        } else {
            long groupBytes = 0;
            while (!together.isEmpty()
                    && group.size() < GROUP_WRITES_MAX
                    && !competes(together.element().write(), group)
                    && (group.isEmpty()
                            || groupBytes + together.element().weightBytes() <= bytesMax)) {
                W write = together.remove();
                groupBytes += write.weightBytes();
                group.add(write);
            }
        }
        group.forEach(write -> bytes -= write.weightBytes());
        return group;
    }

    /** A transaction has one offset for each partition, so the coordinator would check only one. */
    private boolean competes(AtomicWrite write, List<W> group) {
        return !write.nextOffsets().isEmpty()
                && group.stream().anyMatch(each -> write.competesWith(each.write()));
    }

    /**
     * Handles the writes of a failed transaction, and requeues those that may be retried.
     *
     * @return the rejected writes
     */
    public List<W> settle(List<W> group, TransactionFailure failure) {
        List<W> concerned =
                group.stream().filter(write -> failure.concerns(write.write())).toList();
        // A failure that is unrelated to the writes is attributed to none of them.
        boolean isLoss = failure.kind() == Kind.OF_TRANSACTION || concerned.isEmpty();
        boolean isCertain = failure.kind() == Kind.RETRIABLE || concerned.size() == 1;
        List<W> rejected = new ArrayList<>();
        // Iterate in reverse, so that the writes keep their order at the front of the queue.
        for (W write : group.reversed()) {
            boolean isConcerned = !isLoss && concerned.contains(write);
            boolean isLostTooOften =
                    isLoss && write.countFailedTransaction() > FAILED_TRANSACTIONS_MAX;
            if (isLostTooOften || isConcerned && isCertain) {
                rejected.add(write);
            } else {
                bytes += write.weightBytes();
                (isConcerned ? alone : together).addFirst(write);
            }
        }
        return rejected.reversed();
    }

    /** Requeues writes at the front, in order. */
    void requeue(List<W> group) {
        for (W write : group.reversed()) {
            together.addFirst(write);
            bytes += write.weightBytes();
        }
    }

    /** Removes and returns the writes whose deadline has passed. */
    public List<W> expired(TransactionPorts ports) {
        List<W> expired = new ArrayList<>();
        for (Deque<W> queue : List.of(alone, together)) {
            // The queues are in arrival order, except for a few requeued writes.
            while (!queue.isEmpty() && ports.hasPassed(queue.element().untilNs())) {
                W write = queue.remove();
                bytes -= write.weightBytes();
                expired.add(write);
            }
        }
        return expired;
    }

    public List<W> takeAll() {
        List<W> all = new ArrayList<>(alone);
        all.addAll(together);
        alone.clear();
        together.clear();
        bytes = 0;
        return all;
    }
}
