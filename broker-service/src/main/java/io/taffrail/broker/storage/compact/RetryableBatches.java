package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.producer.ProducerEntry;
import io.taffrail.protocol.records.BatchHeader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * The last batches of each producer before the end of a compaction. Their headers stay when their
 * records go: a replica that copies the compacted log must still recognize a retry of any of them.
 */
public final class RetryableBatches {

    private final Map<Long, TreeSet<Long>> lastOffsets = new HashMap<>();

    /**
     * @param endOffset what follows it may yet be truncated, so it displaces no earlier batch
     */
    public RetryableBatches(Iterable<ProducerEntry> producers, long endOffset) {
        for (ProducerEntry producer : producers) {
            // An epoch that a marker has begun needs no sequence from before.
            if (producer.batchCount() > 0) {
                var offsets = new TreeSet<Long>();
                Arrays.stream(producer.lastOffsets())
                        .filter(last -> last < endOffset)
                        .forEach(offsets::add);
                lastOffsets.put(producer.producerId(), offsets);
            }
        }
    }

    /** A batch of the dirty part, which the producer's state may have forgotten. */
    void note(BatchHeader header) {
        TreeSet<Long> offsets = lastOffsets.get(header.producerId());
        if (offsets != null
                && offsets.add(header.lastOffset())
                && offsets.size() > ProducerEntry.BATCHES_MAX) {
            offsets.pollFirst();
        }
    }

    boolean contain(BatchHeader header) {
        TreeSet<Long> offsets = lastOffsets.get(header.producerId());
        return offsets != null && offsets.contains(header.lastOffset());
    }
}
