package io.taffrail.faults;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import tools.jackson.databind.JsonNode;

/** The workers of a topic's queue. They accept every job that they receive. */
record QueueWorkers(RecordedTopic topic) {

    static final String NAME = "queue";

    private static final long PERIOD_NS = 200_000_000;
    private static final long POLLS_ARRIVE_NS = 1_000_000_000;
    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(5);

    String group() {
        return topic.name() + "-" + NAME;
    }

    private String path() {
        return "/topics/%s/queues/%s".formatted(topic.name(), group());
    }

    void create(FailoverHttpClient http) {
        http.require("PUT", path(), Map.of());
    }

    WorkerFleet startFleet(int workers) {
        List<String> urls =
                topic.endpoints().gateways().stream().map(each -> each + path()).toList();
        return new WorkerFleet(urls, workers, job -> topic.history().add(ReadRecord.of(NAME, job)));
    }

    /** If an acknowledgement fails, the jobs return when their locks expire. */
    void workOverHttp(Clients clients) {
        try (var http = topic.endpoints().http()) {
            while (clients.proceedAfter(PERIOD_NS)) {
                List<String> receipts = new ArrayList<>();
                for (JsonNode job :
                        http.post(path() + "/receive?limit=200&wait=1s&lock=10s", Map.of())
                                .path("records")) {
                    topic.history().add(ReadRecord.of(NAME, job));
                    receipts.add(job.required("receipt").asString());
                }
                if (!receipts.isEmpty()) {
                    // Any gateway accepts any receipt.
                    http.switchGateway();
                    http.sendUntilKnown(
                            "POST",
                            path() + "/ack",
                            FailoverHttpClient.json(Map.of("receipts", receipts)),
                            "Content-Type",
                            "application/json");
                }
            }
        }
    }

    void workOverKafka(Clients clients) {
        var consumer =
                new KafkaShareConsumer<>(
                        topic.endpoints().kafka(Map.of("group.id", group())),
                        new StringDeserializer(),
                        new StringDeserializer());
        try {
            consumer.subscribe(List.of(topic.name()));
            while (clients.proceedAfter(PERIOD_NS)) {
                try {
                    consumer.poll(KafkaReader.POLL)
                            .forEach(job -> topic.history().add(ReadRecord.of(NAME, job)));
                    consumer.commitSync(RESPONSE_WITHIN);
                } catch (KafkaException e) {
                    topic.history().note(NAME, e);
                }
            }
        } finally {
            consumer.close(RESPONSE_WITHIN);
        }
    }

    /** Starts long polls and then resets their connections. */
    void abandonPolls(int count) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                URI gateway = URI.create(topic.endpoints().gateway(i));
                Socket socket = new Socket(gateway.getHost(), gateway.getPort());
                sockets.add(socket);
                socket.setSoLinger(true, 0);
                socket.setSoTimeout(30_000);
                if (topic.endpoints().hasTls()) {
                    socket =
                            ((SSLSocketFactory) SSLSocketFactory.getDefault())
                                    .createSocket(
                                            socket, gateway.getHost(), gateway.getPort(), false);
                }
                String request =
                        "POST %s/receive?wait=60s&lock=5s HTTP/1.1\r\nHost: %s\r\nContent-Length: 0\r\n\r\n"
                                .formatted(path(), gateway.getAuthority());
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            }
            Clients.sleep(POLLS_ARRIVE_NS);
        } finally {
            for (Socket each : sockets) {
                each.close();
            }
        }
    }
}
