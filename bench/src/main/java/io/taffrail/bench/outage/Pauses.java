package io.taffrail.bench.outage;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The longest time without progress of each kind of client, in any partition. Thread-safe. */
final class Pauses {

    private static final Duration PERIOD = Duration.ofMillis(200);

    private record Lane(String client, int partition) {}

    private final Map<Lane, Long> lastNs = new HashMap<>();
    private final Map<String, Long> longestNs = new TreeMap<>();
    private final Map<String, Integer> errors = new HashMap<>();

    @FunctionalInterface
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    /** Runs the step until the process exits. It must report progress in that many partitions. */
    void repeat(String client, int partitions, Step step) {
        expect(client, partitions);
        Thread.ofPlatform()
                .daemon()
                .name(client)
                .start(() -> {
                    try {
                        while (true) {
                            try {
                                step.run();
                            } catch (IOException | RuntimeException e) {
                                fail(client, e.toString());
                            }
                            LockSupport.parkNanos(PERIOD.toNanos());
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    void expect(String client, int partitions) {
        IntStream.range(0, partitions).forEach(each -> advance(client, each));
    }

    synchronized void advance(String client, int partition) {
        long nowNs = System.nanoTime();
        Long beforeNs = lastNs.put(new Lane(client, partition), nowNs);
        longestNs.merge(client, beforeNs == null ? 0 : nowNs - beforeNs, Math::max);
    }

    synchronized void fail(String client, String why) {
        if (errors.merge(client, 1, Integer::sum) == 1) {
            System.err.println(client + " failed: " + why);
        }
    }

    /** The clients that have made no progress in some partition since that time. */
    synchronized List<String> waitingSince(long timeNs) {
        return lastNs.entrySet().stream()
                .filter(each -> each.getValue() - timeNs < 0)
                .map(each -> each.getKey().client)
                .distinct()
                .toList();
    }

    /** Returns {@code CLIENT:SECONDS:ERRORS} for each client, and starts over. */
    synchronized String take() {
        var line = new StringJoiner(" ");
        longestNs.forEach((client, ns) ->
                line.add(
                        String.format(
                                Locale.ROOT,
                                "%s:%.1f:%d",
                                client,
                                ns / 1e9,
                                errors.getOrDefault(client, 0))));
        longestNs.clear();
        errors.clear();
        return line.toString();
    }
}
