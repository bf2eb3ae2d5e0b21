package io.taffrail.gateway.clusterclient;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Appends a record batch to a partition, through the partition's leader. */
public interface PartitionWriter {

    /**
     * Sends one batch to the current leader.
     *
     * @param batch a complete batch in format 2; not modified
     * @param timeoutMs how long the leader may wait for its followers
     */
    CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs);

    /**
     * Where a batch was appended.
     *
     * @param baseOffset the offset of the batch's first record; -1 with acks=0
     * @param logAppendTimeMs the timestamp that the broker assigned, or -1 if it kept the
     *     producer's
     */
    record Produced(long baseOffset, long logAppendTimeMs) {}
}
