package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.HeapLimits;

/**
 * What one compaction may take.
 *
 * @param keyBytes of memory for keys
 * @param fillMax how full that memory may become, as a share below 1
 * @param ioBytes how many bytes are read or written at once
 */
public record CompactionLimits(long keyBytes, double fillMax, int ioBytes, HeapLimits heap) {

    public CompactionLimits(long keyBytes, double fillMax, int ioBytes) {
        this(keyBytes, fillMax, ioBytes, HeapLimits.OF_PROCESS);
    }
}
