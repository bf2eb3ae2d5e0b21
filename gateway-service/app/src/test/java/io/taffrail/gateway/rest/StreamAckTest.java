package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.kernel.metadata.Endpoint;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** SSE and NDJSON members with {@code ack=manual}. */
@Timeout(60)
class StreamAckTest {
    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of("taffrail.gateway.node-id", "1000"));
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/event-stream", "application/x-ndjson"})
    void onlyAcknowledgedRecordsAreCommitted(String type) throws Exception {
        String topic = type.replace("/", "");
        fill(topic, 1, 5_000);
        List<String> receipts;
        try (var member = new Member(topic, "", type)) {
            receipts = member.receipts(20);
            assertThat(ack(http, topic, receipts.subList(0, 9))).isEqualTo(204);
            assertThat(ack(http, topic, receipts.subList(0, 1))).isEqualTo(204);
        }
        await().until(() -> gateway.groups().memberCount(topic) == 0);

        assertThat(ack(http, topic, receipts)).isEqualTo(409);
        try (var next = new Member(topic, "", type)) {
            JsonNode first = next.next("receipt");
            assertThat(first.get("offset").asInt()).isEqualTo(9);
            assertThat(
                            ack(
                                    http,
                                    topic,
                                    List.of(receipts.getLast(), first.get("receipt").asString())))
                    .isEqualTo(409);
            assertThat(gateway.groups().committed(topic).values()).containsExactly(10L);
        }
    }

    @Test
    void discardedRecordsOfARevokedPartitionDoNotBlockTheOthers() throws Exception {
        fill("discarded", 2, 5);
        try (var one = new Member("discarded", "&window=2")) {
            one.receipts(2);
            try (var _ = new Member("discarded", "")) {
                JsonNode revoked = one.next("partitions").at("/partitions/0/partition");

                assertThat(one.next("receipt").get("partition")).isNotEqualTo(revoked);
            }
        }
    }

    @Test
    void aKeepAliveAndAReceiptAtAnotherTopicCommitNothing() throws Exception {
        fill("alive", 1, 1);
        try (var member = new Member("alive", "")) {
            String keepAlive = member.next("keep_alive").get("keep_alive").asString();

            assertThat(ack(http, "other", member.receipts(1))).isEqualTo(400);
            assertThat(ack(http, "alive", List.of(keepAlive))).isEqualTo(204);
            assertThat(gateway.groups().committed("alive").values()).containsExactly(0L);
        }
    }

    @Test
    void aStreamWaitsForItsWindowAndEndsWhenItsLimitIsAcknowledged() throws Exception {
        fill("window", 1, 10);
        try (var member = new Member("window", "&window=2&limit=4")) {
            List<String> first = member.receipts(2);
            String unsent = first.getLast().replaceFirst("1-2$", "2-3");
            assertThat(ack(http, "window", List.of(unsent))).isEqualTo(400);

            assertThat(ack(http, "window", first)).isEqualTo(204);
            assertThat(ack(http, "window", member.receipts(2))).isEqualTo(204);

            assertThat(member.lines).isExhausted();
            assertThat(gateway.groups().committed("window").values()).containsExactly(4L);
        }
    }

    @Test
    void aRevokedPartitionMovesOnceItsRecordsAreAcknowledged() throws Exception {
        fill("moved", 2, 3);
        try (var one = new Member("moved", "")) {
            List<String> receipts = one.receipts(6);
            try (var two = new Member("moved", "")) {
                JsonNode revoked = one.next("partitions");
                assertThat(revoked.get("type").asString()).isEqualTo("revoked");
                assertThat(ack(http, "moved", receipts)).isEqualTo(204);
                http.post(
                        "/topics/moved/records?partition=" + revoked.at("/partitions/0/partition"),
                        "new");

                assertThat(two.next("receipt").get("offset").asInt()).isEqualTo(3);
                assertThat(ack(http, "moved", receipts)).isEqualTo(409);
            }
        }
    }

    @Test
    @Tag("slow")
    void anotherGatewayForwardsReceipts() throws Exception {
        fill("far", 1, 2);
        try (var other = MemoryGateway.start(Map.of("taffrail.gateway.node-id", "1001"));
                var member = new Member("far", "")) {
            other.cluster().addGateway(1000, new Endpoint("HTTP", "localhost", gateway.port()));
            other.cluster().addTopic("far", 1);

            assertThat(ack(new HttpProbe(other), "far", member.receipts(2))).isEqualTo(204);
            assertThat(gateway.groups().committed("far").values()).containsExactly(2L);
        }
    }

    @Test
    void aCloudEventDoesNotGetTheReceiptAsAnAttribute() throws Exception {
        fill("events", 1, 1);
        try (var member = new Member("events", "&format=cloudevents")) {
            assertThat(member.next("receipt").get("event").propertyNames())
                    .contains("specversion")
                    .doesNotContain("receipt");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "[]",
                "{\"receipt\":\"x\"}",
                "{\"receipts\":[null]}",
                "{\"receipts\":[\"1-a-0-0--1-1\"]}"
            })
    void anInvalidBodyIsRejected(String body) throws Exception {
        var response = http.post("/topics/any/ack", body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("receipt", "\"retryable\":false");
    }

    private static void fill(String topic, int partitions, int recordsEach) throws Exception {
        gateway.cluster().addTopic(topic, partitions);
        for (int i = 0; i < partitions; i++) {
            http.post(
                    "/topics/" + topic + "/records?partition=" + i,
                    "1\n".repeat(recordsEach),
                    "Content-Type",
                    "application/x-ndjson");
        }
    }

    private static int ack(HttpProbe at, String topic, List<String> receipts) throws Exception {
        return at.post(
                        "/topics/" + topic + "/ack",
                        JsonMapper.shared().writeValueAsString(Map.of("receipts", receipts)))
                .statusCode();
    }

    private static final class Member implements AutoCloseable {
        private final Stream<String> body;
        private final Iterator<String> lines;

        Member(String topic, String query) throws Exception {
            this(topic, query, "application/x-ndjson");
        }

        Member(String topic, String query, String type) throws Exception {
            String path =
                    "/topics/%s/records?group=%s&ack=manual&from=earliest%s"
                            .formatted(topic, topic, query);
            body =
                    HttpProbe.CLIENT
                            .send(
                                    http.request(
                                            "GET", path, BodyPublishers.noBody(), "Accept", type),
                                    BodyHandlers.ofLines())
                            .body();
            lines = body.iterator();
        }

        JsonNode next(String withField) {
            while (true) {
                String line = lines.next();
                assertThat(line).doesNotStartWith("id:");
                if (line.contains("\"" + withField + "\":")) {
                    return JsonMapper.shared().readTree(line.replaceFirst("^data: ", ""));
                }
            }
        }

        List<String> receipts(int count) {
            return Stream.generate(() -> next("receipt").get("receipt").asString())
                    .limit(count)
                    .toList();
        }

        @Override
        public void close() {
            body.close();
        }
    }
}
