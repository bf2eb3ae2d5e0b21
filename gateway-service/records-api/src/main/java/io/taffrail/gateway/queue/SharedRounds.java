package io.taffrail.gateway.queue;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent requests of one kind share a round trip. One round is in progress for each key,
 * on the thread of its first request. The requests that arrive meanwhile form the next, so a round
 * never begins before one of its requests. Thread-safe.
 */
final class SharedRounds<Q, R> {

    private static final int REQUESTS_MAX = 100;

    /** The requests that wait, for each key with a round in progress. */
    private final Map<Object, Deque<Waiter>> waiting = new HashMap<>();

    @FunctionalInterface
    interface Round<Q, R> {
        /**
         * @return the results of the first requests, at least one. The others join the next round
         */
        List<R> run(List<Q> requests) throws IOException, InterruptedException;
    }

    private final class Waiter {
        final Q request;

        /** Empty if it must run the next round. */
        final CompletableFuture<Optional<R>> result = new CompletableFuture<>();

        Waiter(Q request) {
            this.request = request;
        }
    }

    /** Only the request that runs a round gets its exception. */
    R call(Object key, Q request, Round<Q, R> round) throws IOException, InterruptedException {
        var own = new Waiter(request);
        // Like the round trip itself, the wait is not interrupted.
        Optional<R> shared = enqueue(key, own) ? own.result.join() : Optional.empty();
        if (shared.isPresent()) {
            return shared.get();
        }
        List<Waiter> members = membersWith(key, own);
        List<R> results = List.of();
        try {
            results = round.run(members.stream().map(each -> each.request).toList());
            return results.getFirst();
        } finally {
            for (int i = 1; i < results.size(); i++) {
                members.get(i).result.complete(Optional.of(results.get(i)));
            }
            Waiter next = leave(key, members.subList(Math.max(1, results.size()), members.size()));
            if (next != null) {
                next.result.complete(Optional.empty());
            }
        }
    }

    /** Returns whether the request must wait. */
    private synchronized boolean enqueue(Object key, Waiter request) {
        Deque<Waiter> queue = waiting.putIfAbsent(key, new ArrayDeque<>(1));
        return queue != null && queue.add(request);
    }

    private synchronized List<Waiter> membersWith(Object key, Waiter first) {
        Deque<Waiter> queue = Objects.requireNonNull(waiting.get(key));
        List<Waiter> members = new ArrayList<>(List.of(first));
        while (!queue.isEmpty() && members.size() < REQUESTS_MAX) {
            members.add(queue.remove());
        }
        return members;
    }

    /** Returns the request that runs the next round, or null. */
    private synchronized @Nullable Waiter leave(Object key, List<Waiter> unserved) {
        Deque<Waiter> queue = Objects.requireNonNull(waiting.get(key));
        unserved.reversed().forEach(queue::addFirst);
        if (queue.isEmpty()) {
            waiting.remove(key);
        }
        return queue.poll();
    }
}
