package io.taffrail.copy.kafka;

import io.taffrail.copy.kafka.Logs.Fetched;

/** Reads from the leader of a partition, and retries until it responds. */
public interface LogSource {

    /**
     * Reads up to the last stable offset.
     *
     * @param lastEpoch the leader epoch of the reader's last batch, or -1
     * @param bytesMax 0 to check the position without waiting for records
     */
    Fetched fetch(PartitionRef partition, long offset, int lastEpoch, int bytesMax);

    /** The batch with the record before that offset, even if its transaction is open. */
    Fetched batchBefore(PartitionRef partition, long offset);

    /**
     * Whether compaction can have removed records that a fetch before this call lacked. Otherwise,
     * they were erased or never copied to this cluster, and no tombstone is missing.
     */
    boolean mayHaveBeenCompacted(PartitionRef partition);

    /** Waits until the leader knows it. */
    long highWatermark(PartitionRef partition);
}
