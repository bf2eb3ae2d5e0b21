package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.ws.SocketProbe;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** WebSocket frames with an idempotency key, and the POSTs that repeat them. */
@Tag("slow")
class KeyedFramesTest {
    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a | /ws | {"type":"produce","topic":"a","records":[{"value":1}],"idempotency_key":"k"} | /topics/a/records?mode=record | [{"value":1}]
                    b | /topics/b/produce?mode=record | {"idempotency_key": "k", "key": 2, "value": 1} | /topics/b/records?mode=record | {"key": 2, "value": 1}
                    c | /ws | {"type": "transaction", "records": [{"topic": "c", "value": 1}], "id": "x", "idempotency_key": "k"} | /transactions | {"records": [{"topic": "c", "value": 1}]}
                    d | /ws | {"type":"produce","topic":"d","records":[{"value":1},{"value":2,"deliver_after":"1h"}],"idempotency_key":"k"} | /topics/d/records?mode=record | [{"value":1},{"value":2,"deliver_after":"1h"}]
                    """)
    void aFrameIsStoredOnceHoweverItIsRepeated(
            String topic, String socket, String frame, String path, String body) throws Exception {
        JsonNode first = send(socket, frame);
        JsonNode again = send(socket, frame);
        var posted =
                http.post(path, body, "Content-Type", "application/json", "Idempotency-Key", "k");

        assertThat(first.propertyNames())
                .as(first.toString())
                .contains("results")
                .doesNotContain("replayed");
        assertThat(again.get("replayed").asBoolean()).isTrue();
        assertThat(first.get("results"))
                .isEqualTo(again.get("results"))
                .isEqualTo(JsonMapper.shared().readTree(posted.body()).get("results"));
        assertThat(send(socket, frame.replace("1}", "3}")).get("status").asInt()).isEqualTo(422);
        assertThat(values(topic)).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"idempotency_key\":\"é\"", "\"records\":[{\"value\":1}]", "\"typo\":1"})
    void noOffsetIsCommittedPastAMalformedTransaction(String fault) throws Exception {
        String name = "malformed" + fault.length();
        http.post("/topics/" + name + "/records?mode=array", "[1,2]");
        String frame =
                "{\"type\":\"transaction\",%s,\"offsets\":{\"%s\":[{\"topic\":\"%<s\",\"partition\":0,\"offset\":%d}]}}";

        try (var member =
                SocketProbe.open(
                        gateway,
                        "/topics/%s/ws?group=%<s&ack=manual&from=earliest".formatted(name))) {
            member.hear("record");
            member.hear("record");
            member.say("{\"type\":\"produce\",\"topic\":\"before\",\"records\":[{\"value\":1}]}");
            member.say(frame.formatted(fault, name, 0));
            member.say(frame.formatted("\"id\":\"next\"", name, 1));

            assertThat(member.hear()).contains("produced");
            assertThat(member.hear()).contains("\"status\":400");
            assertThat(member.hear()).contains("\"status\":409");
        }
        assertThat(gateway.groups().committed(name).values()).containsExactly(0L);
    }

    @Test
    void aRejectedTransactionBlocksAllItsPartitionsAndUnreadableOffsetsCloseTheSocket()
            throws Exception {
        gateway.cluster().addTopic("two", 2);
        http.post("/topics/two/records?mode=array&partition=0", "[1,2]");
        http.post("/topics/two/records?mode=array&partition=1", "[1,2]");
        String frame = "{\"type\":\"transaction\",\"offsets\":{\"two\":[%s]}}";
        String offset = "{\"topic\":\"two\",\"partition\":%d,\"offset\":%d}";

        try (var member =
                SocketProbe.open(gateway, "/topics/two/ws?group=two&ack=manual&from=earliest")) {
            for (int i = 0; i < 4; i++) {
                member.hear("record");
            }
            member.say(frame.formatted(offset.formatted(0, 1)));
            member.hear("committed");
            member.say(frame.formatted(offset.formatted(0, 0) + "," + offset.formatted(1, 0)));
            assertThat(member.hear()).contains("already committed");
            member.say(frame.formatted(offset.formatted(1, 1)));
            assertThat(member.hear()).contains("\"status\":409");

            member.say(frame.formatted(offset.formatted(1, -1)));
            assertThat(member.hear()).contains("\"status\":400");
            assertThat(member.closeCode()).isEqualTo(4400);
        }
        assertThat(gateway.groups().committed("two").values()).containsExactlyInAnyOrder(2L, 0L);
    }

    @Test
    void framesKeepTheirOrderAndAreReplayedUnderALowerSizeLimit() throws Exception {
        String frame = "{\"idempotency_key\":\"%d\",\"value\":%<d}";
        String path = "/topics/order/produce?mode=record";
        try (var socket = SocketProbe.open(gateway, path)) {
            IntStream.range(0, 40).forEach(i -> socket.say(frame.formatted(i % 20)));
            for (int i = 0; i < 40; i++) {
                socket.hear("produced");
            }
        }
        gateway.cluster().configure("order", "max.message.bytes", "1");

        assertThat(send(path, frame.formatted(0)).has("replayed")).isTrue();
        assertThat(send(path, frame.formatted(20)).get("status").asInt()).isEqualTo(413);
        assertThat(values("order")).isEqualTo(IntStream.range(0, 20).boxed().toList());
    }

    @Test
    void aMemberThatReconnectsGetsTheResultOfItsCommittedTransaction() throws Exception {
        http.post("/topics/in/records", "1");
        String frame =
                "{\"type\":\"transaction\",\"idempotency_key\":\"%s\",\"records\":[{\"topic\":\"out\",\"value\":1}],\"offsets\":{\"g\":[{\"topic\":\"in\",\"partition\":0,\"offset\":0}]}}";
        String path = "/topics/in/ws?group=g&ack=manual&from=earliest";
        try (var member = SocketProbe.open(gateway, path)) {
            member.hear("record");
            member.say(frame.formatted("k"));
            assertThat(member.hear()).contains("committed");
        }

        try (var member = SocketProbe.open(gateway, path)) {
            member.hear("assigned");
            member.say(frame.formatted("k"));
            assertThat(member.hear()).contains("\"replayed\":true");
            member.say(frame.formatted("other"));
            assertThat(member.hear()).contains("\"status\":409");
        }
        assertThat(values("out")).containsExactly(1);
    }

    @Test
    void aReplayAfterAResetCommitsItsOffsets() throws Exception {
        http.post("/topics/rewound/records", "1");
        String frame =
                "{\"type\":\"transaction\",\"idempotency_key\":\"k\",\"records\":[{\"topic\":\"once\",\"value\":1}],\"offsets\":{\"rewound\":[{\"topic\":\"rewound\",\"partition\":0,\"offset\":0}]}}";
        for (int pass = 0; pass < 2; pass++) {
            try (var member =
                    SocketProbe.open(
                            gateway, "/topics/rewound/ws?group=rewound&ack=manual&from=earliest")) {
                member.hear("record");
                member.say(frame);
                assertThat(member.hear()).contains("committed");
                assertThat(gateway.groups().committed("rewound").values()).containsExactly(1L);
            }
            await().until(() -> gateway.groups().memberCount("rewound") == 0);
            gateway.groups().delete("rewound");
        }
        assertThat(values("once")).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "\"\"", "\" \"", "\"é\"", "\"k\",\"acks\":1"})
    void anInvalidKeyIsRejected(String key) throws Exception {
        String frame =
                "{\"type\":\"produce\",\"topic\":\"bad\",\"records\":[{\"value\":1}],\"idempotency_key\":%s}";

        assertThat(send("/ws", frame.formatted(key)).get("status").asInt()).isEqualTo(400);
    }

    private static JsonNode send(String path, String frame) throws Exception {
        try (var socket = SocketProbe.open(gateway, path)) {
            socket.say(frame);
            return JsonMapper.shared().readTree(socket.hear());
        }
    }

    private static List<Integer> values(String topic) throws Exception {
        return JsonMapper.shared().readTree(http.records(topic)).findValues("value").stream()
                .map(JsonNode::asInt)
                .toList();
    }
}
