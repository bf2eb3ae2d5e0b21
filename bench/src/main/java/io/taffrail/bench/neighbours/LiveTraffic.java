package io.taffrail.bench.neighbours;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * One period of steady traffic. Latency counts from when a record was due, so a blocked producer
 * hides nothing.
 */
final class LiveTraffic {
    private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

    private final Histogram latenciesUs = new Histogram(3);
    private final CompletableFuture<Void> received;
    private volatile long fromNs = Long.MAX_VALUE;
    private volatile boolean isOver;

    LiveTraffic(KeyedTopic topic, double megabytesPerSecond) {
        CompletableFuture<Long> sent =
                CompletableFuture.supplyAsync(
                        () -> topic.produce(megabytesPerSecond, _ -> !isOver), THREADS);
        received =
                CompletableFuture.runAsync(
                        () ->
                                topic.consume(
                                        Integer.MAX_VALUE,
                                        count -> count < sent.getNow(Long.MAX_VALUE),
                                        this::record),
                        THREADS);
        LockSupport.parkNanos(1_000_000_000);
    }

    private void record(long dueNs) {
        if (dueNs >= fromNs) {
            latenciesUs.recordValue((System.nanoTime() - dueNs) / 1_000);
        }
    }

    void beginMeasuring() {
        fromNs = System.nanoTime();
    }

    /** Returns the 99th percentile in milliseconds. */
    double end() {
        isOver = true;
        received.join();
        return Math.round(latenciesUs.getValueAtPercentile(99) / 100.0) / 10.0;
    }
}
