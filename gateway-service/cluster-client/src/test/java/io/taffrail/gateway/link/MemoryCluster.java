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
    private final ArrayDeque<ErrorCode> nextRefusals = new ArrayDeque<>();
    private final ArrayDeque<ErrorCode> nextOffsetRefusals = new ArrayDeque<>();
    private final ArrayDeque<ErrorCode> nextFetchRefusals = new ArrayDeque<>();
    private final Gate writes = new Gate();
    private final Gate offsets = new Gate();
    private final Gate fetches = new Gate();
    private final MemoryTransactionDirectory transactionDirectory =
            new MemoryTransactionDirectory(this);
    private final AtomicLong producerIds = new AtomicLong(7000);
    private final AtomicLong unansweredWrites = new AtomicLong();
    private volatile boolean isOlder;
    private int lostAnswers;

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
    public synchronized void refuseNext(ErrorCode... reasons) {
        nextRefusals.addAll(List.of(reasons));
    }

    /** Rejects the next offset request. */
    public synchronized void refuseNextOffset(ErrorCode reason) {
        nextOffsetRefusals.add(reason);
    }

    /** Rejects the next fetches, one per reason. */
    public synchronized void refuseNextFetches(ErrorCode... reasons) {
        nextFetchRefusals.addAll(List.of(reasons));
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
    public long unansweredWriteCount() {
        return unansweredWrites.get();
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
    public CompletableFuture<Map<TopicPartition, Answer<Long>>> deleteBefore(
            Map<TopicPartition, Long> firstKept) {
        Map<TopicPartition, Answer<Long>> answers = new HashMap<>();
        firstKept.forEach((partition, offset) -> {
            deleteRecordsBefore(partition, offset);
            answers.put(partition, Answer.of(offset));
        });
        return CompletableFuture.completedFuture(answers);
    }

    @Override
    public CompletableFuture<Answer<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, Acks acks, int timeoutMs) {
        if (acks == Acks.NONE) {
            unansweredWrites.incrementAndGet();
            write(partition, batch, new CompletableFuture<>());
            return CompletableFuture.completedFuture(Answer.of(new Produced(-1, -1)));
        }
        var answer = new CompletableFuture<Answer<Produced>>();
        ErrorCode refusal;
        synchronized (this) {
            refusal = nextRefusals.poll();
        }
        if (writes.holds(() -> write(partition, batch, answer))) {
            return answer;
        }
        if (refusal != null) {
            answer.complete(Answer.refused(refusal, "refused by the test"));
        } else {
            write(partition, batch, answer);
        }
        return answer;
    }

    private void write(
            TopicPartition partition,
            ByteBuffer batch,
            CompletableFuture<Answer<Produced>> answer) {
        MemoryLog log = logs.get(partition);
        if (log == null) {
            answer.complete(missing(partition));
            return;
        }
        MemoryLog.Written written = log.write(batch);
        answer.complete(written.answer());
        written.woken().forEach(timers::execute);
    }

    /** Drops the responses to the next conditional writes, after the record was written. */
    public synchronized void loseNextAnswers(int count) {
        lostAnswers = count;
    }

    /** While set, broker 1 acts as a release without conditional writes. */
    public void beOlder(boolean isOlder) {
        this.isOlder = isOlder;
    }

    @Override
    public CompletableFuture<Answer<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        if (isOlder) {
            return CompletableFuture.completedFuture(
                    Answer.refused(ErrorCode.UNSUPPORTED_VERSION, "broker 1: upgrade it"));
        }
        MemoryLog log = logs.get(partition);
        if (log == null) {
            return CompletableFuture.completedFuture(missing(partition));
        }
        var written = new CompletableFuture<Answer<Produced>>();
        // The lock keeps the condition valid until the append.
        synchronized (log) {
            AppendOutcome obstacle = log.obstacle(batch, condition);
            if (obstacle != null) {
                return CompletableFuture.completedFuture(Answer.of(obstacle));
            }
            write(partition, batch, written);
        }
        synchronized (this) {
            if (lostAnswers > 0) {
                lostAnswers--;
                return CompletableFuture.completedFuture(
                        Answer.refused(ErrorCode.NETWORK_EXCEPTION, "lost by the test"));
            }
        }
        return written.thenApply(
                answer -> answer.map(at -> new AppendOutcome.Appended(at.baseOffset(), -1)));
    }

    @Override
    public CompletableFuture<Answer<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        return fetch(partition, offset, maxBytes, maxWaitMs, Isolation.UNCOMMITTED);
    }

    @Override
    public CompletableFuture<Answer<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation) {
        var later = new CompletableFuture<Answer<Fetched>>();
        if (fetches.holds(
                () ->
                        fetch(partition, offset, maxBytes, maxWaitMs, isolation)
                                .thenAccept(later::complete))) {
            return later;
        }
        ErrorCode refusal;
        synchronized (this) {
            refusal = nextFetchRefusals.poll();
        }
        if (refusal != null) {
            return CompletableFuture.completedFuture(
                    Answer.refused(refusal, "refused by the test"));
        }
        MemoryLog log = logs.get(partition);
        if (log == null) {
            return CompletableFuture.completedFuture(missing(partition));
        }
        var answer = new CompletableFuture<Answer<Fetched>>();
        Runnable again =
                () ->
                        fetch(partition, offset, maxBytes, maxWaitMs, isolation)
                                .thenAccept(answer::complete);
        Answer<Fetched> found =
                log.read(offset, maxBytes, isolation, maxWaitMs == 0 ? null : again);
        if (found != null) {
            return CompletableFuture.completedFuture(found);
        }
        timers.schedule(
                () -> fetch(partition, offset, maxBytes, 0, isolation).thenAccept(answer::complete),
                maxWaitMs,
                TimeUnit.MILLISECONDS);
        return answer;
    }

    @Override
    public CompletableFuture<Answer<Long>> offset(TopicPartition partition, long timestampMs) {
        return offset(partition, timestampMs, Isolation.UNCOMMITTED);
    }

    @Override
    public CompletableFuture<Answer<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation) {
        var later = new CompletableFuture<Answer<Long>>();
        if (offsets.holds(
                () -> offset(partition, timestampMs, isolation).thenAccept(later::complete))) {
            return later;
        }
        ErrorCode refusal;
        synchronized (this) {
            refusal = nextOffsetRefusals.poll();
        }
        if (refusal != null) {
            return CompletableFuture.completedFuture(
                    Answer.refused(refusal, "refused by the test"));
        }
        MemoryLog log = logs.get(partition);
        return CompletableFuture.completedFuture(
                log == null ? missing(partition) : Answer.of(log.offset(timestampMs, isolation)));
    }

    @Override
    public CompletableFuture<Answer<ProducerIdentity>> newProducerId() {
        return CompletableFuture.completedFuture(
                Answer.of(new ProducerIdentity(producerIds.getAndIncrement(), (short) 0)));
    }

    private static <T> Answer<T> missing(TopicPartition partition) {
        return Answer.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "no " + partition);
    }

    @Override
    public void close() {
        timers.shutdownNow();
    }
}
