package io.taffrail.gateway.produce;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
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
final class ProducerSeats {

    private final Supplier<CompletableFuture<Answer<ProducerIdentity>>> source;
    private final ConcurrentHashMap<TopicPartition, Queue<Seat>> free = new ConcurrentHashMap<>();

    /** A producer, and the sequence of its next record in the partition. */
    record Seat(ProducerIdentity producer, int sequence) {}

    ProducerSeats(Supplier<CompletableFuture<Answer<ProducerIdentity>>> source) {
        this.source = source;
    }

    /** Requests a new producer id if all pooled ones are in use. */
    CompletableFuture<Answer<Seat>> take(TopicPartition partition) {
        Queue<Seat> seats = free.get(partition);
        Seat known = seats == null ? null : seats.poll();
        return known != null
                ? CompletableFuture.completedFuture(Answer.of(known))
                : source.get().thenApply(response -> response.map(id -> new Seat(id, 0)));
    }

    /** Only for a producer whose next sequence is certain. */
    void giveBack(TopicPartition partition, Seat seat) {
        free.computeIfAbsent(partition, _ -> new ConcurrentLinkedQueue<>()).add(seat);
    }

    void keepOnly(Predicate<String> topicExists) {
        free.keySet().removeIf(partition -> !topicExists.test(partition.topic()));
    }
}
