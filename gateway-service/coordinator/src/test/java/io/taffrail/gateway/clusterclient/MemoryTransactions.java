package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * The production transaction client of a {@link MemoryCluster}. Every call waits for its response.
 */
public final class MemoryTransactions implements Transactions {
    private final MemoryCluster cluster;
    private final Transactions transactions;
    private int timeoutMsMax;
    private boolean mayBeOpen;

    public record Committed(long offset, String key, String value) {}

    public MemoryTransactions(MemoryCluster cluster) {
        this.cluster = cluster;
        this.transactions = cluster.linked().transactions();
        cluster.startCoordinators();
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> begin(
            String transactionalId, int timeoutMs) {
        timeoutMsMax = Math.max(timeoutMsMax, timeoutMs);
        return completed(transactions.begin(transactionalId, timeoutMs));
    }

    @Override
    public CompletableFuture<CallResult<ClusterAdmin.Done>> add(
            String transactionalId,
            ProducerIdentity producer,
            Collection<TopicPartition> partitions) {
        return completed(transactions.add(transactionalId, producer, partitions));
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String transactionalId, TopicPartition partition, ByteBuffer batch, int timeoutMs) {
        return completed(transactions.produce(transactionalId, partition, batch, timeoutMs));
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String id,
            TopicPartition partition,
            ByteBuffer batch,
            int timeoutMs,
            Consumer<List<Integer>> onInvalid) {
        return completed(transactions.produce(id, partition, batch, timeoutMs, onInvalid));
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity producer,
            String group,
            Map<TopicPartition, Long> nextOffsets) {
        return completed(transactions.commitOffsets(transactionalId, producer, group, nextOffsets));
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity producer, boolean isCommitted) {
        return completed(transactions.end(transactionalId, producer, isCommitted));
    }

    public <T> CompletableFuture<T> completed(CompletableFuture<T> response) {
        mayBeOpen = true;
        return CompletableFuture.completedFuture(cluster.loops.join(response));
    }

    /**
     * Advances the cluster's virtual time until the coordinators have aborted every open
     * transaction.
     */
    public void timeOutAll() {
        if (mayBeOpen) {
            mayBeOpen = false;
            cluster.loops.advance(2L * timeoutMsMax);
        }
    }

    /** The committed records in offset order, including those behind an open transaction. */
    public List<Committed> committed(TopicPartition partition) {
        List<Committed> committed = new ArrayList<>();
        Map<Long, List<Committed>> open = new HashMap<>();
        cluster.read(
                partition,
                (batches, at) -> {
                    RecordBatch batch =
                            MemoryRecords.readableRecords(batches.slice(at, batches.limit() - at))
                                    .firstBatch();
                    List<Committed> pending =
                            open.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>());
                    for (var record : batch) {
                        if (!batch.isControlBatch()) {
                            (batch.isTransactional() ? pending : committed)
                                    .add(
                                            new Committed(
                                                    record.offset(),
                                                    text(record.key()),
                                                    text(record.value())));
                        } else {
                            if (ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT) {
                                committed.addAll(pending);
                            }
                            pending.clear();
                        }
                    }
                });
        committed.sort(Comparator.comparingLong(Committed::offset));
        return committed;
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
