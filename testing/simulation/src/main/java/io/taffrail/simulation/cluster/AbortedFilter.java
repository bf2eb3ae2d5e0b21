package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Skips aborted and control batches in one fetch response, as a {@code read_committed} consumer
 * does.
 */
public final class AbortedFilter {

    private final PriorityQueue<AbortedTransaction> pending =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> producers = new HashSet<>();
    private final BatchHeader header = new BatchHeader();

    public AbortedFilter(List<AbortedTransaction> aborted) {
        pending.addAll(aborted);
    }

    /** Whether the application sees the next batch, which starts at the given position. */
    public boolean isVisible(ByteBuffer batches, int at) {
        header.wrap(batches, at);
        while (!pending.isEmpty() && pending.element().firstOffset() <= header.lastOffset()) {
            producers.add(pending.remove().producerId());
        }
        if (header.isControl()) {
            TransactionMarker marker = TransactionMarker.in(batches, at);
            if (marker != null && !marker.isCommit()) {
                producers.remove(header.producerId());
            }
            return false;
        }
        return !header.isTransactional() || !producers.contains(header.producerId());
    }
}
