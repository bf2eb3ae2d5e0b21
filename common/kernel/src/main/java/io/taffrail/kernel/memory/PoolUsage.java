package io.taffrail.kernel.memory;

/** The current state of a memory pool, for metrics. */
public interface PoolUsage {

    long bytesMax();

    long takenBytes();

    long waitingCount();
}
