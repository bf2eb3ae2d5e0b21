package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Takes the records of aborted transactions out of fetched batches, as Kafka's consumers pass over
 * them (KIP-98): those of a producer from the first offset of its aborted transaction on, until its
 * marker. An empty batch stays in the place of each, as compaction leaves it, so that readers go on
 * behind it.
 */
public final class CommittedBatches {

    private CommittedBatches() {}

    /** A transaction that has aborted, as the answer to a fetch names it. */
    public record Aborted(long producerId, long firstOffset) {}

    /**
     * @param fetched whole batches; the last one may be cut off, and stays so
     * @param aborted all that have records among these batches
     * @return the same buffer when none was aborted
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
        while (header.wrapIfWhole(fetched, at)) {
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
