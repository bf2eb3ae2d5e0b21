package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records whose own timestamp would make retention delete them at once. */
@Tag("slow")
class RecordTimestampsTest {

    private static final String OLD = "1577836800000";
    private static final String SECONDS = "1577836800";
    private static final AtomicInteger TOPICS = new AtomicInteger();

    private static MemoryGateway gateway;
    private static HttpProbe http;

    private String topic;
    private String records;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @BeforeEach
    void addTopic() {
        topic = "timed-" + TOPICS.incrementAndGet();
        records = "/topics/" + topic + "/records";
        gateway.cluster().addTopic(topic, 1);
    }

    @ParameterizedTest
    @CsvSource({OLD + ",422,-c retention.ms=-1", SECONDS + ",400,use milliseconds (" + OLD + ")"})
    void everyWriteIsRejectedWithTheRemedy(String timestamp, int status, String remedy)
            throws Exception {
        gateway.cluster().configure(topic, "cleanup.policy", "compact,delete");
        String query = "?key=k&timestamp=" + timestamp;
        String fields = "\"key\":\"k\",\"value\":1,\"timestamp\":" + timestamp + "}";
        String transaction = "\"records\":[{\"topic\":\"" + topic + "\"," + fields + "]}";

        for (var response :
                List.of(
                        http.post(records + query, "1"),
                        http.post(records + query + "&async=true", "1"),
                        http.post(records + query, "1", "Idempotency-Key", "once"),
                        http.post(records + query + "&mode=array", "[1]"),
                        http.post(records + "?mode=record", "{" + fields),
                        upload("{" + fields),
                        http.post("/transactions", "{" + transaction),
                        put("Kafka-Timestamp", timestamp),
                        put("Kafka-Timestamp", timestamp, "If-None-Match", "*"))) {
            assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
            assertThat(response.body()).contains(remedy);
        }
        String v3 = "{\"key\":{\"type\":\"JSON\",\"data\":1},\"timestamp\":" + timestamp + "}";
        assertThat(
                        http.post(
                                        "/v3/clusters/local" + records,
                                        v3,
                                        "Content-Type",
                                        "application/json")
                                .body())
                .contains(remedy);
        try (var socket = SocketProbe.open(gateway, "/ws")) {
            socket.say(
                    "{\"type\":\"produce\",\"id\":\"p\",\"topic\":\"%s\",\"records\":[{%s]}"
                            .formatted(topic, fields));
            assertThat(socket.hear()).contains(remedy);
            socket.say("{\"type\":\"transaction\",\"id\":\"t\"," + transaction);
            assertThat(socket.hear()).contains(remedy);
        }
        assertThat(endOffset()).isZero();
    }

    @Test
    void theRetentionOfTheOnlyBrokerApplies() throws Exception {
        try (MemoryGateway own = MemoryGateway.start(Map.of())) {
            own.cluster().addTopic(topic, 1);
            int broker = own.cluster().image().brokers().getFirst().id();
            own.cluster()
                    .alterConfigs(
                            ConfigResource.broker(broker),
                            List.of(new ConfigChange("log.retention.ms", "-1")))
                    .join();

            await().untilAsserted(() ->
                    assertThat(
                                    new HttpProbe(own)
                                            .post(records + "?timestamp=" + OLD, "1")
                                            .statusCode())
                            .isEqualTo(201));
        }
    }

    @Test
    void aBatchStoresItsRecordsWithinTheRetention() throws Exception {
        Instant recent = Instant.now().minus(Duration.ofDays(6));
        var response =
                http.post(
                        records + "?mode=record",
                        "[{\"value\":1,\"timestamp\":%s},{\"value\":2,\"timestamp\":\"%s\"}]"
                                .formatted(OLD, recent));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body()).contains("taffrail topic alter " + topic, "\"ok\":1");
        assertThat(endOffset()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms,-1",
        "cleanup.policy,compact",
        "message.timestamp.type,LogAppendTime",
        BackupConfigs.RETENTION_PAUSED_UNTIL_MS + ",9000000000000"
    })
    void aTopicThatKeepsAnOldRecordAcceptsIt(String setting, String value) throws Exception {
        gateway.cluster().configure(topic, setting, value);

        for (String timestamp : List.of(OLD, "0", "1970-01-19T06:17:16.800Z")) {
            assertThat(http.post(records + "?key=k&timestamp=" + timestamp, "1").statusCode())
                    .isEqualTo(201);
        }
    }

    @Test
    void aStoredRequestIsReplayedAfterItsTimestampHasPassedTheRetention() throws Exception {
        String url = records + "?timestamp=" + Instant.now().minus(Duration.ofDays(1));
        String stored = http.post(url, "1", "Idempotency-Key", "first").body();
        gateway.cluster().configure(topic, "retention.ms", "1000");

        assertThat(http.post(url, "1", "Idempotency-Key", "first").body())
                .contains("\"offset\":0")
                .isEqualTo(stored);
        assertThat(http.post(url, "1", "Idempotency-Key", "second").statusCode()).isEqualTo(422);
        assertThat(http.post(records, "1").statusCode()).as("without a timestamp").isEqualTo(201);
    }

    @Test
    void aRejectedRecordCreatesNoTopic() throws Exception {
        assertThat(http.post("/topics/history/records?timestamp=" + OLD, "1").body())
                .contains("taffrail topic create history -c retention.ms=-1");
        assertThat(http.get("/topics/history/records").statusCode()).isEqualTo(404);
    }

    private HttpResponse<String> upload(String line) throws Exception {
        return http.send(
                "POST",
                records + "?mode=record",
                BodyPublishers.fromPublisher(BodyPublishers.ofString(line + "\n")),
                "Content-Type",
                "application/x-ndjson");
    }

    private HttpResponse<String> put(String... headers) throws Exception {
        return http.send(
                "PUT", "/topics/" + topic + "/table/k", BodyPublishers.ofString("1"), headers);
    }

    private long endOffset() {
        return gateway.cluster().endOffset(new TopicPartition(topic, 0));
    }
}
