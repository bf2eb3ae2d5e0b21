package io.taffrail.faults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * HTTP and WebSocket workers with default parameters, which acknowledge every job. Closing the
 * fleet drops all connections, as if its processes were killed. A worker whose connection fails
 * stops.
 */
public final class WorkerFleet implements AutoCloseable {

    private static final long RETRY_NS = 100_000_000;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<CompletableFuture<WebSocket>> sockets = new ArrayList<>();
    private final Consumer<JsonNode> process;

    /**
     * @param queueUrls the queue's URL at each gateway
     * @param process called for each job, by many threads
     */
    public WorkerFleet(List<String> queueUrls, int workers, Consumer<JsonNode> process) {
        this.process = process;
        for (int i = 0; i < workers; i++) {
            String url = queueUrls.get(i / 2 % queueUrls.size());
            if (i % 2 == 0) {
                Thread.startVirtualThread(() -> poll(URI.create(url + "/receive?wait=60s")));
            } else {
                URI uri = URI.create(url.replaceFirst("http", "ws") + "/ws");
                sockets.add(http.newWebSocketBuilder().buildAsync(uri, new SocketWorker()));
            }
        }
    }

    /** Returns the receipts. */
    private List<String> work(String delivery) {
        List<String> receipts = new ArrayList<>();
        for (JsonNode job : FailoverHttpClient.parse(delivery).path("records")) {
            process.accept(job);
            receipts.add(job.required("receipt").asString());
        }
        return receipts;
    }

    private void poll(URI uri) {
        List<String> receipts = List.of();
        try {
            while (true) {
                var body =
                        BodyPublishers.ofString(FailoverHttpClient.json(Map.of("ack", receipts)));
                var response =
                        http.send(
                                HttpRequest.newBuilder(uri).POST(body).build(),
                                BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    receipts = work(response.body());
                } else {
                    Clients.sleep(RETRY_NS);
                }
            }
        } catch (IOException | InterruptedException e) {
            // The worker has been stopped.
        }
    }

    private final class SocketWorker implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket socket, CharSequence part, boolean isLast) {
            text.append(part);
            List<String> receipts = List.of();
            if (isLast) {
                receipts = work(text.toString());
                text.setLength(0);
            }
            if (receipts.isEmpty()) {
                socket.request(1);
                return null;
            }
            return socket.sendText(
                            FailoverHttpClient.json(Map.of("type", "ack", "receipts", receipts)),
                            true)
                    .thenRun(() -> socket.request(1));
        }
    }

    @Override
    public void close() {
        for (CompletableFuture<WebSocket> each : sockets) {
            var _ = each.thenAccept(WebSocket::abort);
        }
        http.shutdownNow();
    }
}
