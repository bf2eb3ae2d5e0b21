package io.taffrail.gateway.transaction;

import io.taffrail.gateway.transaction.Trouble.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The writes that wait for a transaction, and which of them may share the next one. A write that
 * may have been the reason for a refusal is run alone, so that the others do not fail with it.
 * Pure.
 */
final class WritesInLine<W extends WaitingWrite> {

    private static final int GROUP_WRITES_MAX = 512;
    private static final long GROUP_BYTES_MAX = 4 << 20;
    private static final int LOSSES_MAX = 5;

    private final Deque<W> together = new ArrayDeque<>();
    private final Deque<W> alone = new ArrayDeque<>();
    private long bytes;

    void add(W write) {
        together.add(write);
        bytes += write.weightBytes();
    }

    boolean isEmpty() {
        return together.isEmpty() && alone.isEmpty();
    }

    /** How many may share a transaction; any number when the next one is run alone. */
    int size() {
        return alone.isEmpty() ? together.size() : Integer.MAX_VALUE;
    }

    long bytes() {
        return bytes;
    }

    /** Takes those out that share the next transaction: one at least. */
    List<W> next() {
        List<W> group = new ArrayList<>();
        if (!alone.isEmpty()) {
            group.add(alone.remove());
        } else {
            long groupBytes = 0;
            while (!together.isEmpty()
                    && group.size() < GROUP_WRITES_MAX
                    && (group.isEmpty()
                            || groupBytes + together.element().weightBytes() <= GROUP_BYTES_MAX)) {
                W write = together.remove();
                groupBytes += write.weightBytes();
                group.add(write);
            }
        }
        group.forEach(write -> bytes -= write.weightBytes());
        return group;
    }

    /**
     * Sorts those out whose transaction has met trouble, and puts back what may be run again.
     *
     * @return those that are refused
     */
    List<W> settle(List<W> group, Trouble trouble) {
        List<W> concerned =
                group.stream().filter(write -> trouble.concerns(write.write())).toList();
        // None is concerned by what goes wrong beside the writes.
        boolean isLoss = trouble.kind() == Kind.OF_TRANSACTION || concerned.isEmpty();
        boolean isCertain = trouble.kind() == Kind.RETRIABLE || concerned.size() == 1;
        List<W> refused = new ArrayList<>();
        // From the last to the first, so that they stand before the others in their order.
        for (W write : group.reversed()) {
            boolean isConcerned = !isLoss && concerned.contains(write);
            boolean isLostTooOften = isLoss && ++write.losses > LOSSES_MAX;
            if (isLostTooOften || isConcerned && isCertain) {
                refused.add(write);
            } else {
                bytes += write.weightBytes();
                (isConcerned ? alone : together).addFirst(write);
            }
        }
        return refused.reversed();
    }

    /** Puts writes back to the front, in their order. */
    void putBack(List<W> group) {
        for (W write : group.reversed()) {
            together.addFirst(write);
            bytes += write.weightBytes();
        }
    }

    /** Takes all out whose time is over. */
    List<W> expired(TransactionPorts ports) {
        List<W> expired = new ArrayList<>();
        for (Deque<W> line : List.of(alone, together)) {
            // In the order of their coming, but for a few that were put back.
            while (!line.isEmpty() && ports.isOver(line.element().untilNs())) {
                W write = line.remove();
                bytes -= write.weightBytes();
                expired.add(write);
            }
        }
        return expired;
    }

    List<W> takeAll() {
        List<W> all = new ArrayList<>(alone);
        all.addAll(together);
        alone.clear();
        together.clear();
        bytes = 0;
        return all;
    }
}
