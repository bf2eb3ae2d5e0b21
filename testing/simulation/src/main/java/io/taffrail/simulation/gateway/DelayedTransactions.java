package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.Committer;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.simulation.cluster.SimProcess;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Delays single steps of a gateway's transactions, to reach states that faults rarely cause. */
final class DelayedTransactions implements Transactions {

    private final Transactions cluster;
    private final SimProcess process;
    private final Map<String, Long> endDelaysNs = new HashMap<>();
    private long nextEndDelayNs;
    private long nextOffsetsDelayNs;

    DelayedTransactions(Transactions cluster, SimProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    /** Delays the end of the next transaction with offsets, so that the offsets stay pending. */
    void delayNextEnd(long delayNs) {
        nextEndDelayNs = delayNs;
    }

    /** Delays the next offset commit, so that its member may have left the group by then. */
    void delayNextOffsets(long delayNs) {
        nextOffsetsDelayNs = delayNs;
    }

    private CompletableFuture<Void> after(long delayNs) {
        var due = new CompletableFuture<Void>();
        process.after(delayNs, () -> due.complete(null));
        return due;
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> begin(String id, int timeoutMs) {
        return cluster.begin(id, timeoutMs);
    }

    @Override
    public CompletableFuture<CallResult<Done>> add(
            String id, ProducerIdentity producer, Collection<TopicPartition> partitions) {
        return cluster.add(id, producer, partitions);
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String id, TopicPartition partition, ByteBuffer batch, int timeoutMs) {
        return cluster.produce(id, partition, batch, timeoutMs);
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String id, ProducerIdentity producer, String group, Map<TopicPartition, Long> offsets) {
        return commitOffsets(id, producer, Committer.outside(group), offsets);
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String id, ProducerIdentity producer, Committer by, Map<TopicPartition, Long> offsets) {
        CompletableFuture<Void> due = after(nextOffsetsDelayNs);
        nextOffsetsDelayNs = 0;
        if (nextEndDelayNs > 0) {
            endDelaysNs.put(id, nextEndDelayNs);
            nextEndDelayNs = 0;
        }
        return due.thenCompose(_ -> cluster.commitOffsets(id, producer, by, offsets));
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> end(
            String id, ProducerIdentity producer, boolean isCommitted) {
        Long delayNs = endDelaysNs.remove(id);
        return after(delayNs == null ? 0 : delayNs)
                .thenCompose(_ -> cluster.end(id, producer, isCommitted));
    }
}
