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
 * Producer ids for records that are sent one by one, several at a time to a partition. Each record
 * has a seat of its own while it is on its way, since the log takes the sequences of a producer in
 * their order. There are as many seats as there were records under way at once. Any thread.
 */
final class ProducerSeats {

    private final Supplier<CompletableFuture<Answer<ProducerIdentity>>> source;
    private final ConcurrentHashMap<TopicPartition, Queue<Seat>> free = new ConcurrentHashMap<>();

    /** A producer, and the sequence of its next record in the partition. */
    record Seat(ProducerIdentity producer, int sequence) {}

    ProducerSeats(Supplier<CompletableFuture<Answer<ProducerIdentity>>> source) {
        this.source = source;
    }

    /** Requests a new producer id when all seats are taken. */
    CompletableFuture<Answer<Seat>> take(TopicPartition partition) {
        Queue<Seat> seats = free.get(partition);
        Seat known = seats == null ? null : seats.poll();
        return known != null
                ? CompletableFuture.completedFuture(Answer.of(known))
                : source.get().thenApply(response -> response.map(id -> new Seat(id, 0)));
    }

    /** Only for a seat whose sequence is certain. */
    void giveBack(TopicPartition partition, Seat seat) {
        free.computeIfAbsent(partition, _ -> new ConcurrentLinkedQueue<>()).add(seat);
    }

    void keepOnly(Predicate<String> topicExists) {
        free.keySet().removeIf(partition -> !topicExists.test(partition.topic()));
    }
}
