package io.taffrail.faults;

import io.taffrail.faults.ClientHistory.Disconnect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads a topic over a WebSocket, and reconnects to the next gateway when the subscription ends. A
 * group member continues at its committed offsets, and any other reader at its last resume token.
 */
final class SocketReader {

    private static final String SUBSCRIPTION = "records";
    private static final long POLL_NS = 200_000_000;
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(5);

    /** Twice the gateway's ping interval. */
    private static final long SILENCE_NS = 30_000_000_000L;

    private final String name;
    private final RecordedTopic topic;
    private final Map<String, ?> options;
    private final Runnable process;
    private volatile @Nullable String resume;
    private volatile boolean hasAssignment;

    /**
     * @param options fields of the {@code subscribe} frame
     * @param process runs after each record, and may take time
     */
    SocketReader(String name, RecordedTopic topic, Map<String, ?> options, Runnable process) {
        this.name = name;
        this.topic = topic;
        this.options = options;
        this.process = process;
    }

    /** Whether it is connected, and its group has assigned partitions to it. */
    boolean hasAssignment() {
        return hasAssignment;
    }

    /** Disconnects while the clients are paused. */
    void run(Clients clients, int firstGateway) {
        HttpClient http = HttpClient.newHttpClient();
        for (int turn = firstGateway; clients.proceedAfter(POLL_NS); turn++) {
            URI uri =
                    URI.create(topic.endpoints().gateway(turn).replaceFirst("http", "ws") + "/ws");
            var connection = new Connection();
            try {
                connection.serve(
                        http.newWebSocketBuilder()
                                .connectTimeout(CONNECT_WITHIN)
                                .buildAsync(uri, connection)
                                .join(),
                        clients);
            } catch (CompletionException e) {
                topic.history().note(name, e);
            }
        }
        http.shutdownNow();
    }

    private Map<String, Object> subscribeFrame() {
        Map<String, Object> frame = new HashMap<>(options);
        frame.putAll(
                Map.of("type", "subscribe", "id", SUBSCRIPTION, "topics", List.of(topic.name())));
        String token = resume;
        if (token != null && !options.containsKey("group")) {
            frame.remove("from");
            frame.put("resume", token);
        }
        return frame;
    }

    /** The reader's thread sends, and the HTTP client's threads receive. */
    private final class Connection implements WebSocket.Listener {

        private final long startNs = System.nanoTime();
        private final StringBuilder text = new StringBuilder();
        private final Map<Integer, Long> unacknowledged = new HashMap<>();
        private volatile long receivedNs = startNs;
        private volatile boolean isEnded;

        void serve(WebSocket socket, Clients clients) {
            try {
                socket.sendText(FailoverHttpClient.json(subscribeFrame()), true).join();
                while (!isEnded
                        && clients.isActive()
                        && System.nanoTime() - receivedNs < SILENCE_NS) {
                    Clients.sleep(POLL_NS);
                    List<Object> offsets = takeUnacknowledged();
                    if (!offsets.isEmpty() && "manual".equals(options.get("ack"))) {
                        socket.sendText(
                                        FailoverHttpClient.json(
                                                Map.of(
                                                        "type",
                                                        "ack",
                                                        "id",
                                                        SUBSCRIPTION,
                                                        "offsets",
                                                        offsets)),
                                        true)
                                .join();
                    }
                }
                end(true, "closed by the client");
            } catch (CompletionException e) {
                end(false, e.toString());
            } finally {
                socket.abort();
                hasAssignment = false;
            }
        }

        private synchronized List<Object> takeUnacknowledged() {
            List<Object> offsets = new ArrayList<>();
            unacknowledged.forEach((partition, offset) ->
                    offsets.add(
                            Map.of(
                                    "topic",
                                    topic.name(),
                                    "partition",
                                    partition,
                                    "offset",
                                    offset)));
            unacknowledged.clear();
            return offsets;
        }

        private synchronized void end(boolean isExpected, String reason) {
            if (!isEnded) {
                isEnded = true;
                topic.history()
                        .add(new Disconnect(name, Interval.since(startNs), isExpected, reason));
            }
        }

        private synchronized void onFrame(JsonNode frame) {
            if (isEnded) {
                return;
            }
            for (JsonNode each : frame.path("records")) {
                ReadRecord record = ReadRecord.of(name, each);
                topic.history().add(record);
                unacknowledged.put(record.partition(), record.offset());
            }
            if (frame.hasNonNull("resume")) {
                resume = frame.path("resume").asString();
            }
            String type = frame.path("type").asString();
            if (type.equals("assigned")) {
                hasAssignment = true;
            } else if (type.equals("error")) {
                // 409 rejects the acknowledgement of a partition that has been revoked.
                end(
                        frame.path("retryable").asBoolean(false)
                                || frame.path("status").asInt(0) == 409,
                        frame.toString());
            }
        }

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket socket, CharSequence part, boolean isLast) {
            receivedNs = System.nanoTime();
            text.append(part);
            if (isLast) {
                JsonNode frame = FailoverHttpClient.parse(text.toString());
                text.setLength(0);
                onFrame(frame);
                frame.path("records").forEach(_ -> process.run());
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onPing(WebSocket socket, ByteBuffer message) {
            receivedNs = System.nanoTime();
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            end(false, "close code " + code + " " + reason);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            end(false, error.toString());
        }
    }
}
