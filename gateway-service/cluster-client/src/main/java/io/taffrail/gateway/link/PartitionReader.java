package io.taffrail.gateway.link;

import io.taffrail.kernel.runtime.Sleeper;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads record batches and offsets of a partition, from the partition's leader. It sees everything
 * that is replicated; {@link #of} gives one for readers of records.
 */
public interface PartitionReader {

    /** Kafka's way to ask {@link #offset} for the log's start. */
    long EARLIEST = -2;

    /** Kafka's way to ask {@link #offset} for the log's end. */
    long LATEST = -1;

    /**
     * Waits until there is something at that offset, at most {@code maxWaitMs}, and reads whole
     * batches from the one that contains the offset. Use a {@link ReadCursor}, which interprets the
     * result.
     */
    CompletableFuture<Answer<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs);

    /** The same with what that isolation sees. */
    default CompletableFuture<Answer<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation) {
        return fetch(partition, offset, maxBytes, maxWaitMs);
    }

    /**
     * The first offset whose record is not older than that time, or the log's end when there is
     * none; {@link #EARLIEST} and {@link #LATEST} ask for the bounds.
     */
    CompletableFuture<Answer<Long>> offset(TopicPartition partition, long timestampMs);

    /** The same with the log's end as that isolation sees it. */
    default CompletableFuture<Answer<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation) {
        return offset(partition, timestampMs);
    }

    /** As {@link #offset} of many partitions; over the wire with one request to each leader. */
    default CompletableFuture<Map<TopicPartition, Answer<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs) {
        return ofEach(partitions, partition -> offset(partition, timestampMs));
    }

    /** The same with the logs' ends as that isolation sees them. */
    default CompletableFuture<Map<TopicPartition, Answer<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        return ofEach(partitions, partition -> offset(partition, timestampMs, isolation));
    }

    private static CompletableFuture<Map<TopicPartition, Answer<Long>>> ofEach(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, CompletableFuture<Answer<Long>>> ask) {
        CompletableFuture<Map<TopicPartition, Answer<Long>>> all =
                CompletableFuture.completedFuture(new HashMap<>());
        for (TopicPartition partition : new LinkedHashSet<>(partitions)) {
            all =
                    all.thenCombine(
                            ask.apply(partition),
                            (found, answer) -> {
                                found.put(partition, answer);
                                return found;
                            });
        }
        return all;
    }

    /** Asks the controller for the present leaders; false when it cannot be asked. */
    default CompletableFuture<Boolean> refreshLeaders() {
        return CompletableFuture.completedFuture(false);
    }

    /** How blocking readers wait before they retry. */
    default Sleeper sleeper() {
        return Sleeper.SYSTEM;
    }

    /** The same logs, as that isolation sees them in every answer. */
    default PartitionReader of(Isolation isolation) {
        return new IsolatedReader(this, isolation);
    }

    /**
     * What a fetch brought.
     *
     * @param batches zero or more batches; the first may begin before the offset that was asked
     *     for. For a reader of committed records those of aborted transactions are empty
     * @param endOffset up to where the reader may read now: the high watermark, or for committed
     *     records the last stable offset, where the first open transaction begins
     */
    record Fetched(ByteBuffer batches, long highWatermark, long logStartOffset, long endOffset) {

        /** For a reader that sees everything. */
        public Fetched(ByteBuffer batches, long highWatermark, long logStartOffset) {
            this(batches, highWatermark, logStartOffset, highWatermark);
        }
    }
}
