package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.HeapLimits;

/**
 * The resource limits of one compaction.
 *
 * @param keyBytes the memory for the key map
 * @param fillMax the maximum load factor of the key map, below 1
 * @param ioBytes the number of bytes read or written at once
 */
public record CompactionLimits(long keyBytes, double fillMax, int ioBytes, HeapLimits heap) {

    public CompactionLimits(long keyBytes, double fillMax, int ioBytes) {
        this(keyBytes, fillMax, ioBytes, HeapLimits.OF_PROCESS);
    }
}
