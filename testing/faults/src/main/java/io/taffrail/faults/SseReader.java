package io.taffrail.faults;

import io.taffrail.faults.ClientHistory.Disconnect;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads a topic as server-sent events. When the stream ends or is silent for too long, it resumes
 * at the next gateway with the last event's id, as a browser would. A group member acknowledges its
 * records at changing gateways instead.
 */
final class SseReader {

    static final String NAME = "sse";

    private static final int SILENCE_MS = 3_000;

    /** Above the interval of heartbeats, because each reconnection is a rebalance. */
    private static final int MEMBER_SILENCE_MS = 20_000;

    private static final int RECEIPTS_MAX = 100;
    private static final long ACKNOWLEDGE_NS = 20_000_000;
    private static final long RETRY_NS = 100_000_000;

    private final String name;
    private final RecordedTopic topic;
    private final Clients clients;
    private final Runnable process;
    private final BlockingQueue<String> receipts = new LinkedBlockingQueue<>();
    private @Nullable String lastEventId;
    private boolean isEndAnnounced;
    private int silenceMs = SILENCE_MS;

    /**
     * @param process runs after each record, and may take time
     */
    SseReader(String name, RecordedTopic topic, Clients clients, Runnable process) {
        this.name = name;
        this.topic = topic;
        this.clients = clients;
        this.process = process;
    }

    /** Acknowledges in a second thread, so that a slow commit does not limit the rate of reads. */
    void startAsMember(int firstGateway) {
        silenceMs = MEMBER_SILENCE_MS;
        clients.start(name, () -> run(firstGateway, "earliest&ack=manual&group=" + name));
        clients.start(name + "-receipts", this::acknowledgeUntilStopped);
    }

    void run(int firstGateway, String from) {
        for (int turn = firstGateway; clients.proceedAfter(RETRY_NS); turn++) {
            try {
                connect(
                        URI.create(
                                "%s/topics/%s/sse?from=%s"
                                        .formatted(
                                                topic.endpoints().gateway(turn),
                                                topic.name(),
                                                from)));
            } catch (IOException e) {
                topic.history().note(name, e);
            }
        }
    }

    private void connect(URI uri) throws IOException {
        long startNs = System.nanoTime();
        var connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout(1_000);
        connection.setReadTimeout(silenceMs);
        if (lastEventId != null) {
            connection.setRequestProperty("Last-Event-ID", lastEventId);
        }
        try (var lines =
                new BufferedReader(
                        new InputStreamReader(
                                connection.getInputStream(), StandardCharsets.UTF_8))) {
            isEndAnnounced = false;
            String reason = "end of stream";
            try {
                read(lines);
            } catch (SocketTimeoutException e) {
                return;
            } catch (IOException e) {
                reason = e.toString();
            }
            if (clients.isActive()) {
                topic.history()
                        .add(new Disconnect(name, Interval.since(startNs), isEndAnnounced, reason));
            }
        } finally {
            // A receipt is valid only while its stream is open.
            receipts.clear();
            connection.disconnect();
        }
    }

    /** An event and its id count only once the terminating empty line has arrived. */
    private void read(BufferedReader lines) throws IOException {
        Map<String, String> event = new HashMap<>();
        String line;
        while (clients.isActive() && (line = lines.readLine()) != null) {
            String[] field = line.split(": ", 2);
            if (field.length == 2) {
                event.put(field[0], field[1]);
            } else if (line.isEmpty()) {
                if (event.containsKey("id")) {
                    lastEventId = event.get("id");
                }
                JsonNode data = FailoverHttpClient.parse(event.getOrDefault("data", "{}"));
                onEvent(event.getOrDefault("event", ""), data);
                event.clear();
                if (data.has("receipt")) {
                    receipts.add(data.get("receipt").asString());
                }
            }
        }
    }

    private void acknowledgeUntilStopped() {
        try (var http = topic.endpoints().http()) {
            while (clients.proceedAfter(ACKNOWLEDGE_NS)) {
                List<String> batch = new ArrayList<>();
                if (receipts.drainTo(batch, RECEIPTS_MAX) > 0) {
                    acknowledge(http, batch);
                }
            }
        }
    }

    /** After 409, the group delivers the records again. */
    private void acknowledge(FailoverHttpClient http, List<String> batch) {
        String body = FailoverHttpClient.json(Map.of("receipts", batch));
        http.switchGateway();
        int status = 0;
        while (status != 204 && status != 409 && clients.isActive()) {
            status =
                    http.send(
                                    "POST",
                                    "/topics/" + topic.name() + "/ack",
                                    body,
                                    "Content-Type",
                                    "application/json")
                            .status();
        }
    }

    private void onEvent(String type, JsonNode data) {
        if (type.equals("record")) {
            topic.history().add(ReadRecord.of(name, data));
            process.run();
        } else if (type.equals("error")) {
            topic.history().note(name, data);
            isEndAnnounced = data.path("retryable").asBoolean(false);
        }
    }
}
