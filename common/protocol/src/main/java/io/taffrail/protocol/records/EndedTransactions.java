package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Rewrites batches whose transactions have ended: aborted ones are replaced with a {@link
 * GapBatch}, and committed ones become non-transactional, so they need no marker.
 */
public final class EndedTransactions {

    private EndedTransactions() {}

    /** The producer's records from that offset up to its next marker. */
    public record Aborted(long producerId, long firstOffset) {}

    /**
     * @param batches complete batches that {@code read_committed} consumers may see
     * @param aborted as returned by a {@code read_committed} fetch
     * @return a new buffer with the same offsets
     */
    public static ByteBuffer settle(ByteBuffer batches, List<Aborted> aborted) {
        ByteBuffer settled = ByteBuffer.allocate(batches.remaining());
        Queue<Aborted> coming = new PriorityQueue<>(Comparator.comparingLong(Aborted::firstOffset));
        coming.addAll(aborted);
        Set<Long> producers = new HashSet<>();
        var header = new BatchHeader();
        int at = batches.position();
        while (batches.limit() - at >= BatchHeader.SIZE_BYTES) {
            header.wrap(batches, at);
            int sizeBytes = header.sizeInBytes();
            if (sizeBytes < BatchHeader.SIZE_BYTES || sizeBytes > batches.limit() - at) {
                break;
            }
            while (!coming.isEmpty() && coming.element().firstOffset() <= header.lastOffset()) {
                producers.add(coming.remove().producerId());
            }
            boolean isRecords = header.isTransactional() && !header.isControl();
            if (isRecords && producers.contains(header.producerId())) {
                settled.put(GapBatch.emptied(header));
            } else {
                int start = settled.position();
                settled.put(batches.slice(at, sizeBytes));
                if (isRecords) {
                    new BatchHeader().wrap(settled, start).endTransaction();
                }
            }
            if (header.isControl()) {
                producers.remove(header.producerId());
            }
            at += sizeBytes;
        }
        return settled.flip();
    }
}
