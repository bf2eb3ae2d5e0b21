package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.producer.ProducerEntry;
import io.taffrail.protocol.records.BatchHeader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * The last batches of each producer before the end of a compaction. Their headers are retained when
 * their records are removed, because a replica that copies the compacted log must still recognize a
 * retry of any of them.
 */
public final class RetryableBatches {

    private final Map<Long, TreeSet<Long>> lastOffsets = new HashMap<>();

    /**
     * @param endOffset later batches may still be truncated, so they do not displace earlier ones
     */
    public RetryableBatches(Iterable<ProducerEntry> producers, long endOffset) {
        for (ProducerEntry producer : producers) {
            // An epoch started by a marker needs no earlier sequence numbers.
            if (producer.batchCount() > 0) {
                var offsets = new TreeSet<Long>();
                Arrays.stream(producer.lastOffsets())
                        .filter(last -> last < endOffset)
                        .forEach(offsets::add);
                lastOffsets.put(producer.producerId(), offsets);
            }
        }
    }

    /** Records a batch of the dirty part, which the producer state may no longer contain. */
    void note(BatchHeader header) {
        TreeSet<Long> offsets = lastOffsets.get(header.producerId());
        if (offsets != null
                && offsets.add(header.lastOffset())
                && offsets.size() > ProducerEntry.BATCHES_MAX) {
            offsets.pollFirst();
        }
    }

    boolean contains(BatchHeader header) {
        TreeSet<Long> offsets = lastOffsets.get(header.producerId());
        return offsets != null && offsets.contains(header.lastOffset());
    }
}
