package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.wire.FetchModes;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads record batches and offsets from a partition's leader. By default it sees all replicated
 * records; {@link #of} returns a reader with another isolation level.
 */
public interface PartitionReader {

    /** Kafka's timestamp for requesting the log start from {@link #offset}. */
    long EARLIEST = -2;

    /** Kafka's timestamp for requesting the log end from {@link #offset}. */
    long LATEST = -1;

    /** Requests the leader's log end from {@link #offset}, including unreplicated records. */
    long UNREPLICATED_END = Long.MIN_VALUE;

    /** Kafka's timestamp for requesting the first offset on the leader's disk. */
    long EARLIEST_LOCAL = -4;

    /** A wait for {@link #fetch} with which the leader does not even start a download. */
    int NO_DOWNLOAD = -1;

    /** A size for {@link #fetch} with which the leader may omit the batch's other records. */
    int ONE_RECORD = FetchModes.MAX_BYTES_ONE_RECORD;

    /**
     * Waits up to {@code maxWaitMs} for data at the offset, and reads whole batches, starting with
     * the one that contains it. Use a {@link ReadCursor}, which interprets the result. Records that
     * the leader could not download in that time cause an error for which {@link Read#isOfStorage}
     * is true.
     */
    CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation);

    /** As above, with this reader's isolation level. */
    default CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        return fetch(partition, offset, maxBytes, maxWaitMs, Isolation.UNCOMMITTED);
    }

    /**
     * The first offset whose timestamp is at or after the given one, or the log end if there is
     * none. {@link #EARLIEST} and {@link #LATEST} request the log start and end.
     */
    CompletableFuture<CallResult<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation);

    /** As above, with the log end of this reader's isolation level. */
    default CompletableFuture<CallResult<Long>> offset(TopicPartition partition, long timestampMs) {
        return offset(partition, timestampMs, Isolation.UNCOMMITTED);
    }

    /** As {@link #offset} for many partitions, with one request to each leader. */
    default CompletableFuture<Map<TopicPartition, CallResult<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs) {
        return ofEach(partitions, partition -> offset(partition, timestampMs));
    }

    /** As above, with the log ends of the given isolation level. */
    default CompletableFuture<Map<TopicPartition, CallResult<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        return ofEach(partitions, partition -> offset(partition, timestampMs, isolation));
    }

    /**
     * As {@link #offsets} for all replicated records, but brokers download none. For a record that
     * is only in object storage, the result is the start of its block.
     */
    default CompletableFuture<Map<TopicPartition, CallResult<Long>>> estimatedOffsets(
            Collection<TopicPartition> partitions, long timestampMs) {
        return offsets(partitions, timestampMs);
    }

    /**
     * The largest timestamp in the block of an uploaded offset, or else in its batch, or -1. It
     * transfers no records, and fails with UNSUPPORTED_VERSION if this reader cannot estimate
     * times.
     */
    default CompletableFuture<CallResult<Long>> estimatedTime(
            TopicPartition partition, long offset) {
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        ErrorCode.UNSUPPORTED_VERSION, "this reader estimates no times"));
    }

    private static CompletableFuture<Map<TopicPartition, CallResult<Long>>> ofEach(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, CompletableFuture<CallResult<Long>>> query) {
        CompletableFuture<Map<TopicPartition, CallResult<Long>>> all =
                CompletableFuture.completedFuture(new HashMap<>());
        for (TopicPartition partition : new LinkedHashSet<>(partitions)) {
            all =
                    all.thenCombine(
                            query.apply(partition),
                            (found, response) -> {
                                found.put(partition, response);
                                return found;
                            });
        }
        return all;
    }

    /** Requests the current leaders from the controller. Returns false if it is unreachable. */
    default CompletableFuture<Boolean> refreshLeaders() {
        return CompletableFuture.completedFuture(false);
    }

    /** How blocking readers wait before they retry. */
    default Sleeper sleeper() {
        return Sleeper.SYSTEM;
    }

    /** Receives what readers cache weakly. A simulation keeps it, so that its runs repeat. */
    default void onWeaklyCached(Object value) {}

    /** Returns a reader that uses the given isolation level for every request. */
    default PartitionReader of(Isolation isolation) {
        return new IsolatedReader(this, isolation);
    }

    /**
     * Returns a reader for a caller that reserves the memory for large batches. A fetch of one that
     * exceeds the reservation fails with its {@link Read#withheldBytes}. Other readers reserve the
     * memory during the fetch.
     */
    default PartitionReader withRoom(long reservedBytes) {
        return this;
    }

    /**
     * The result of a fetch.
     *
     * @param batches zero or more batches; the first may begin before the requested offset. With
     *     {@code read_committed}, the batches of aborted transactions are empty
     * @param endOffset how far the reader may currently read: the high watermark or, with {@code
     *     read_committed}, the last stable offset, where the first open transaction begins
     */
    record Fetched(ByteBuffer batches, long highWatermark, long logStartOffset, long endOffset) {

        /** For a {@code read_uncommitted} reader. */
        public Fetched(ByteBuffer batches, long highWatermark, long logStartOffset) {
            this(batches, highWatermark, logStartOffset, highWatermark);
        }
    }
}
