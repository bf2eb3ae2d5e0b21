package io.taffrail.gateway.link;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An in-memory cluster with real batches, offsets and long polls, in which topics can be created
 * and deleted. Tests can inject rejections, and can hold writes, fetches and offset requests at
 * gates.
 */
public final class MemoryCluster extends MemoryTopics
        implements PartitionWriter,
                ConditionalWriter,
                PartitionReader,
                RecordDeletion,
                AutoCloseable {

    private final ScheduledExecutorService timers =
            Executors.newSingleThreadScheduledExecutor(task -> {
                var thread = new Thread(task, "memory-cluster");
                thread.setDaemon(true);
                return thread;
            });
    private final ArrayDeque<ErrorCode> nextRejections = new ArrayDeque<>();
    private final ArrayDeque<ErrorCode> nextOffsetRejections = new ArrayDeque<>();
    private final ArrayDeque<ErrorCode> nextFetchRejections = new ArrayDeque<>();
    private final Gate writes = new Gate();
    private final Gate offsets = new Gate();
    private final Gate fetches = new Gate();
    private final MemoryTransactionDirectory transactionDirectory =
            new MemoryTransactionDirectory(this);
    private final AtomicLong producerIds = new AtomicLong(7000);
    private final AtomicLong pendingWrites = new AtomicLong();
    private volatile boolean isOlder;
    private int lostResponses;

    public MemoryCluster() {
        apply(new MetadataEvent.ClusterCreated("memory-cluster-id"));
        apply(
                new MetadataEvent.NodeRegistered(
                        new NodeImage(
                                1,
                                NodeRole.BROKER,
                                1,
                                UUID.randomUUID(),
                                List.of(new Endpoint("KAFKA", "localhost", 9092)),
                                null,
                                false,
                                false,
                                List.of())));
    }

    /**
     * Rejects the next writes, one per reason. Whether a write is still appended depends on the
     * reason.
     */
    public synchronized void rejectNext(ErrorCode... reasons) {
        nextRejections.addAll(List.of(reasons));
    }

    /** Rejects the next offset request. */
    public synchronized void rejectNextOffset(ErrorCode reason) {
        nextOffsetRejections.add(reason);
    }

    /** Rejects the next fetches, one per reason. */
    public synchronized void rejectNextFetches(ErrorCode... reasons) {
        nextFetchRejections.addAll(List.of(reasons));
    }

    /** Holds fetches until they are released. */
    public void holdFetches() {
        fetches.close();
    }

    public int heldFetchCount() {
        return fetches.heldCount();
    }

    public void releaseFetches() {
        fetches.open();
    }

    /** Holds writes until they are released. */
    public void holdWrites() {
        writes.close();
    }

    /** The number of batches sent with acks=0. */
    public long pendingWriteCount() {
        return pendingWrites.get();
    }

    public int heldWriteCount() {
        return writes.heldCount();
    }

    public void releaseWrites() {
        writes.open();
    }

    /** Holds offset requests until they are released. */
    public void holdOffsets() {
        offsets.close();
    }

    public int heldOffsetCount() {
        return offsets.heldCount();
    }

    public void releaseOffsets() {
        offsets.open();
    }

    /** The headers of all batches of a partition, for assertions. */
    public List<BatchHeader> batches(TopicPartition partition) {
        return logs.get(partition).headers();
    }

    public long endOffset(TopicPartition partition) {
        return logs.get(partition).endOffset();
    }

    public void deleteRecordsBefore(TopicPartition partition, long offset) {
        logs.get(partition).deleteBefore(offset);
    }

    /** Writes the marker that ends the open transaction of a producer. */
    public void endTransaction(TopicPartition partition, long producerId, boolean isCommitted) {
        logs.get(partition)
                .append(TransactionalLog.marker(producerId, isCommitted))
                .forEach(timers::execute);
    }

    /** The first offset of each producer's open transaction in that partition. */
    Map<Long, Long> openTransactions(TopicPartition partition) {
        return logs.get(partition).openTransactions();
    }

    /** The cluster's transactions. Tests set the coordinators' state. */
    public MemoryTransactionDirectory transactionDirectory() {
        return transactionDirectory;
    }

    /** Removes one batch and leaves its offsets empty, as compaction does. */
    public void compactAway(TopicPartition partition, int batch) {
        logs.get(partition).remove(batch);
    }

    /** Keeps the last record of each key. Batches may become empty. */
    public void compact(TopicPartition partition) {
        logs.get(partition).compact();
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> deleteBefore(
            Map<TopicPartition, Long> firstKept) {
        Map<TopicPartition, CallResult<Long>> responses = new HashMap<>();
        firstKept.forEach((partition, offset) -> {
            deleteRecordsBefore(partition, offset);
            responses.put(partition, CallResult.of(offset));
        });
        return CompletableFuture.completedFuture(responses);
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs) {
        if (acks == ProduceAcks.NONE) {
            pendingWrites.incrementAndGet();
            write(partition, batch, new CompletableFuture<>());
            return CompletableFuture.completedFuture(CallResult.of(new Produced(-1, -1)));
        }
        var response = new CompletableFuture<CallResult<Produced>>();
        ErrorCode rejection;
        synchronized (this) {
            rejection = nextRejections.poll();
        }
        if (writes.holds(() -> write(partition, batch, response))) {
            return response;
        }
        if (rejection != null) {
            response.complete(CallResult.failure(rejection, "refused by the test"));
        } else {
            write(partition, batch, response);
        }
        return response;
    }

    private void write(
            TopicPartition partition,
            ByteBuffer batch,
            CompletableFuture<CallResult<Produced>> response) {
        MemoryLog log = logs.get(partition);
        if (log == null) {
            response.complete(missing(partition));
            return;
        }
        MemoryLog.Written written = log.write(batch);
        response.complete(written.response());
        written.woken().forEach(timers::execute);
    }

    /** Drops the responses to the next conditional writes, after the record was written. */
    public synchronized void loseNextResponses(int count) {
        lostResponses = count;
    }

    /** While set, broker 1 acts as a release without conditional writes. */
    public void beOlder(boolean isOlder) {
        this.isOlder = isOlder;
    }

    @Override
    public CompletableFuture<CallResult<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        if (isOlder) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(ErrorCode.UNSUPPORTED_VERSION, "broker 1: upgrade it"));
        }
        MemoryLog log = logs.get(partition);
        if (log == null) {
            return CompletableFuture.completedFuture(missing(partition));
        }
        var written = new CompletableFuture<CallResult<Produced>>();
        // The lock keeps the condition valid until the append.
        synchronized (log) {
            AppendOutcome obstacle = log.obstacle(batch, condition);
            if (obstacle != null) {
                return CompletableFuture.completedFuture(CallResult.of(obstacle));
            }
            write(partition, batch, written);
        }
        synchronized (this) {
            if (lostResponses > 0) {
                lostResponses--;
                return CompletableFuture.completedFuture(
                        CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "lost by the test"));
            }
        }
        return written.thenApply(
                response -> response.map(at -> new AppendOutcome.Appended(at.baseOffset(), -1)));
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        return fetch(partition, offset, maxBytes, maxWaitMs, Isolation.UNCOMMITTED);
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation) {
        var later = new CompletableFuture<CallResult<Fetched>>();
        if (fetches.holds(
                () ->
                        fetch(partition, offset, maxBytes, maxWaitMs, isolation)
                                .thenAccept(later::complete))) {
            return later;
        }
        ErrorCode rejection;
        synchronized (this) {
            rejection = nextFetchRejections.poll();
        }
        if (rejection != null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(rejection, "refused by the test"));
        }
        MemoryLog log = logs.get(partition);
        if (log == null) {
            return CompletableFuture.completedFuture(missing(partition));
        }
        var response = new CompletableFuture<CallResult<Fetched>>();
        Runnable again =
                () ->
                        fetch(partition, offset, maxBytes, maxWaitMs, isolation)
                                .thenAccept(response::complete);
        CallResult<Fetched> found =
                log.read(offset, maxBytes, isolation, maxWaitMs == 0 ? null : again);
        if (found != null) {
            return CompletableFuture.completedFuture(found);
        }
        timers.schedule(
                () ->
                        fetch(partition, offset, maxBytes, 0, isolation)
                                .thenAccept(response::complete),
                maxWaitMs,
                TimeUnit.MILLISECONDS);
        return response;
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(TopicPartition partition, long timestampMs) {
        return offset(partition, timestampMs, Isolation.UNCOMMITTED);
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation) {
        var later = new CompletableFuture<CallResult<Long>>();
        if (offsets.holds(
                () -> offset(partition, timestampMs, isolation).thenAccept(later::complete))) {
            return later;
        }
        ErrorCode rejection;
        synchronized (this) {
            rejection = nextOffsetRejections.poll();
        }
        if (rejection != null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(rejection, "refused by the test"));
        }
        MemoryLog log = logs.get(partition);
        return CompletableFuture.completedFuture(
                log == null
                        ? missing(partition)
                        : CallResult.of(log.offset(timestampMs, isolation)));
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> newProducerId() {
        return CompletableFuture.completedFuture(
                CallResult.of(new ProducerIdentity(producerIds.getAndIncrement(), (short) 0)));
    }

    private static <T> CallResult<T> missing(TopicPartition partition) {
        return CallResult.failure(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "no " + partition);
    }

    @Override
    public void close() {
        timers.shutdownNow();
    }
}
