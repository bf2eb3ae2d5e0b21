package io.taffrail.gateway.admin;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The bytes that each broker sends and fetches for new replicas. */
final class CopyTraffic {

    private final Map<Integer, Long> sent = new HashMap<>();
    private final Map<Integer, Long> fetched = new HashMap<>();

    void add(int from, int to, long bytes) {
        sent.merge(from, bytes, Long::sum);
        fetched.merge(to, bytes, Long::sum);
    }

    long bytes() {
        return sent.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The throttle applies to each broker and direction, so the busiest one takes longest. */
    long seconds(long bytesPerS) {
        return Math.ceilDiv(
                Stream.concat(sent.values().stream(), fetched.values().stream())
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(0),
                bytesPerS);
    }
}
