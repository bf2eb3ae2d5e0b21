package io.taffrail.gateway.clusterclient.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gives each topic a lane of its own while it has requests in flight, so that its large responses
 * delay no other topic. Beyond {@link #LANES} topics, they share. Thread-safe.
 */
final class TopicLanes {

    static final int LANES = 16;

    private final Map<String, Use> uses = new HashMap<>();
    private final int[] requestsOfLane = new int[LANES];

    private record Use(int lane, int requests) {}

    /**
     * @param request receives the index of the lane
     */
    <T> CompletableFuture<T> send(String topic, Function<Integer, CompletableFuture<T>> request) {
        return CompletableFuture.completedFuture(enter(topic))
                .thenCompose(request)
                .whenComplete((_, _) -> leave(topic));
    }

    private synchronized int enter(String topic) {
        Use before = uses.get(topic);
        Use use =
                before == null
                        ? new Use(leastUsed(), 1)
                        : new Use(before.lane, before.requests + 1);
        uses.put(topic, use);
        requestsOfLane[use.lane]++;
        return use.lane;
    }

    private synchronized void leave(String topic) {
        Use use = Objects.requireNonNull(uses.remove(topic));
        requestsOfLane[use.lane]--;
        if (use.requests > 1) {
            uses.put(topic, new Use(use.lane, use.requests - 1));
        }
    }

    /** The first of equals, so that few connections are opened. */
    private int leastUsed() {
        int least = 0;
        for (int lane = 1; lane < LANES; lane++) {
            if (requestsOfLane[lane] < requestsOfLane[least]) {
                least = lane;
            }
        }
        return least;
    }
}
