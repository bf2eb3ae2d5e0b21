package io.taffrail.gateway.produce;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A pool of producer ids for records that are sent individually and concurrently to a partition.
 * Each record in flight has its own producer id, because the log accepts a producer's sequences
 * only in order. The pool grows to the peak number of records in flight. Thread-safe.
 */
final class ProducerIdPool {

    private final Supplier<CompletableFuture<CallResult<ProducerIdentity>>> source;
    private final ConcurrentHashMap<TopicPartition, Queue<PooledProducer>> free =
            new ConcurrentHashMap<>();

    /** A producer, and the sequence of its next record in the partition. */
    record PooledProducer(ProducerIdentity producer, int sequence) {}

    ProducerIdPool(Supplier<CompletableFuture<CallResult<ProducerIdentity>>> source) {
        this.source = source;
    }

    /** Requests a new producer id if all pooled ones are in use. */
    CompletableFuture<CallResult<PooledProducer>> take(TopicPartition partition) {
        Queue<PooledProducer> seats = free.get(partition);
        PooledProducer known = seats == null ? null : seats.poll();
        return known != null
                ? CompletableFuture.completedFuture(CallResult.of(known))
                : source.get().thenApply(response -> response.map(id -> new PooledProducer(id, 0)));
    }

    /** Only for a producer whose next sequence is certain. */
    void release(TopicPartition partition, PooledProducer pooled) {
        free.computeIfAbsent(partition, _ -> new ConcurrentLinkedQueue<>()).add(pooled);
    }

    void keepOnly(Predicate<String> topicExists) {
        free.keySet().removeIf(partition -> !topicExists.test(partition.topic()));
    }
}
