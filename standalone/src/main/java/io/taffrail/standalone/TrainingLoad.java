package io.taffrail.standalone;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Posts records to a node from several concurrent clients for a few seconds. The JVM's startup
 * cache then has profiles of the hot code (JEP 515), so a newly started node has a higher
 * throughput in its first seconds.
 */
final class TrainingLoad {

    private static final int CLIENTS = 8;

    private TrainingLoad() {}

    static void run(Standalone node, Duration time)
            throws InterruptedException, ExecutionException {
        HttpRequest post =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + "/topics/training/records"))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("{\"orderId\":1}"))
                        .build();
        long endNs = System.nanoTime() + time.toNanos();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
                var http = HttpClient.newHttpClient()) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                running.add(
                        clients.submit(() -> {
                            send(http, post, endNs);
                            return null;
                        }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        }
    }

    private static void send(HttpClient http, HttpRequest post, long endNs)
            throws IOException, InterruptedException {
        while (System.nanoTime() - endNs < 0) {
            http.send(post, BodyHandlers.discarding());
        }
    }
}
