package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes the records of aborted transactions from fetched batches, as Kafka's consumers skip them
 * (KIP-98): a producer's records from the first offset of its aborted transaction up to its marker.
 * Each such batch is replaced with an empty one, as after compaction, so that readers advance past
 * it.
 */
public final class CommittedBatches {

    private CommittedBatches() {}

    /** An aborted transaction, as listed in a fetch response. */
    public record Aborted(long producerId, long firstOffset) {}

    /**
     * @param fetched complete batches; the last may be truncated, and is copied unchanged
     * @param aborted all aborted transactions that have records in these batches
     * @return the same buffer if there are no aborted transactions
     */
    public static ByteBuffer of(ByteBuffer fetched, List<Aborted> aborted) {
        return aborted.isEmpty() ? fetched : without(fetched, aborted);
    }

    private static ByteBuffer without(ByteBuffer fetched, List<Aborted> aborted) {
        List<Aborted> inOrder =
                aborted.stream().sorted(Comparator.comparingLong(Aborted::firstOffset)).toList();
        Set<Long> producers = new HashSet<>();
        ByteBuffer committed = ByteBuffer.allocate(fetched.remaining());
        var header = new BatchHeader();
        int begun = 0;
        int at = fetched.position();
        while (header.wrapIfComplete(fetched, at)) {
            while (begun < inOrder.size()
                    && inOrder.get(begun).firstOffset() <= header.lastOffset()) {
                producers.add(inOrder.get(begun++).producerId());
            }
            if (header.isControl()) {
                producers.remove(header.producerId());
            }
            boolean isAborted =
                    header.isTransactional()
                            && !header.isControl()
                            && producers.contains(header.producerId());
            committed.put(
                    isAborted ? GapBatch.emptied(header) : fetched.slice(at, header.sizeInBytes()));
            at += header.sizeInBytes();
        }
        return committed.put(fetched.slice(at, fetched.limit() - at)).flip();
    }
}
