package io.taffrail.broker.storage;

import io.taffrail.kernel.memory.NodeMemory;

/**
 * The largest records and batches that a broker can handle in its heap. An append is checked
 * against them, since a record that does not fit would end the broker at every compaction.
 */
public record HeapLimits(long heapBytes) {

    public static final HeapLimits OF_PROCESS = new HeapLimits(NodeMemory.OF_PROCESS.heapBytes());

    /** Of one compressed record or snappy block. Each loop may decompress one at a time. */
    public int decompressedBytes() {
        return (int) Math.min(heapBytes / 16, Integer.MAX_VALUE);
    }

    /** Of a batch that is recompressed or appended to a compacted topic: it is held twice. */
    public long appendedBatchBytes() {
        return heapBytes / 8;
    }

    /** Of a batch that compaction reads. It is higher, since compaction can make a batch longer. */
    public long compactedBatchBytes() {
        return heapBytes / 5;
    }
}
