package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Scheduling, listing and cancelling records over HTTP. */
@Tag("slow")
class ScheduleApiTest {

    private static final String NDJSON = "application/x-ndjson";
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

    private static JsonNode json(HttpResponse<String> response, int status) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }

    private static JsonNode post(String topic, String value, String... headers) throws Exception {
        return json(http.post("/topics/" + topic + "/records", value, headers), 202);
    }

    private static JsonNode scheduled(String topic) throws Exception {
        return json(http.get("/topics/" + topic + "/scheduled"), 200);
    }

    private static HttpResponse<String> cancel(String topic, String id) throws Exception {
        return http.send(
                "DELETE", "/topics/" + topic + "/scheduled/" + id, BodyPublishers.noBody());
    }

    private static JsonNode delivered(String topic) throws Exception {
        return json(
                        http.get(
                                "/topics/"
                                        + topic
                                        + "/records?from=earliest&limit=1000&isolation=committed"),
                        200)
                .path("records");
    }

    private static JsonNode awaitDelivered(String topic, int count) {
        return await().atMost(Duration.ofSeconds(20))
                .until(() -> delivered(topic), records -> records.size() >= count);
    }

    private static List<String> texts(JsonNode records, String field) {
        return records.valueStream().map(each -> each.path(field).asString()).toList();
    }

    @Test
    void aDelayHeaderIsDecodedAsUtf8() throws Exception {
        try (var socket = new Socket("localhost", gateway.port())) {
            String request =
                    "POST /topics/micros/records HTTP/1.0\r\nDeliver-After: 1h500µs\r\nContent-Length: 1\r\n\r\n1";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString()
                    .startsWith("HTTP/1.1 202");
        }
    }

    @Test
    void aRecordWithATraceAndAKeyFromItsValueWaitsAndKeepsBoth() throws Exception {
        String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        json(
                http.post(
                        "/topics/traced/records?key_from=/user",
                        "{\"user\":\"ada\"}",
                        "Deliver-After",
                        "1h",
                        "traceparent",
                        parent),
                202);
        json(
                http.post(
                        "/topics/traced/records?mode=record",
                        "{\"value\":1,\"deliver_after\":\"2h\"}",
                        "Content-Type",
                        NDJSON,
                        "traceparent",
                        parent),
                202);

        JsonNode pending = scheduled("traced").path("records");
        assertThat(pending).hasSize(2);
        assertThat(pending.get(0).path("key").asString()).isEqualTo("ada");
        assertThat(pending)
                .allMatch(each -> each.at("/headers/traceparent").asString().equals(parent));
        assertThat(delivered("traced")).isEmpty();
    }

    private static void configure(String topic, String name, String value) {
        assertThat(
                        gateway.cluster()
                                .linked()
                                .admin()
                                .alterConfigs(
                                        ConfigResource.topic(topic),
                                        List.of(new ClusterAdmin.ConfigChange(name, value)))
                                .join())
                .isInstanceOf(CallResult.Success.class);
        await().until(() ->
                value.equals(
                        gateway.cluster().image().configs(ConfigResource.topic(topic)).get(name)));
    }

    @Test
    void aRecordArrivesAtItsTimeInThePartitionOfItsKey() throws Exception {
        gateway.cluster().addTopic("timed", 4);
        int partition =
                json(http.post("/topics/timed/records", "now", "Kafka-Key", "k7"), 201)
                        .path("partition")
                        .asInt();

        JsonNode accepted =
                post(
                        "timed",
                        "later",
                        "Deliver-After",
                        "300ms",
                        "Kafka-Key",
                        "k7",
                        "Kafka-Header-a",
                        "b");

        JsonNode record = awaitDelivered("timed", 2).get(1);
        assertThat(record.path("value").asString()).isEqualTo("later");
        assertThat(record.path("key").asString()).isEqualTo("k7");
        assertThat(record.path("partition").asInt()).isEqualTo(partition);
        assertThat(record.at("/headers/a").asString()).isEqualTo("b");
        assertThat(record.at("/headers/deliver-id")).isEqualTo(accepted.path("id"));
        assertThat(Instant.parse(record.path("timestamp").asString()))
                .isAfterOrEqualTo(Instant.parse(accepted.path("deliver_at").asString()));
        assertThat(scheduled("timed").path("pending").asInt()).isZero();
        assertThat(cancel("timed", accepted.path("id").asString()).statusCode()).isEqualTo(404);
    }

    @Test
    void pendingRecordsAreListedReplacedAndCancelled() throws Exception {
        post("ids", "first", "Deliver-After", "400d", "Deliver-Id", "a/1 x");
        post("ids", "other", "Deliver-At", "2200-01-01T00:00:00+02:00", "Deliver-Id", "b");
        post("ids", "second", "Deliver-After", "1h", "Deliver-Id", "a/1 x");

        JsonNode page = json(http.get("/topics/ids/scheduled?limit=1"), 200);
        assertThat(page.path("pending").asInt()).isEqualTo(2);
        assertThat(texts(page.path("records"), "value")).containsExactly("second");
        JsonNode rest =
                json(http.get("/topics/ids/scheduled?from=" + page.path("next").asString()), 200);
        assertThat(texts(rest.path("records"), "deliver_at"))
                .containsExactly("2199-12-31T22:00:00.000Z");
        assertThat(rest.path("next").isNull()).isTrue();

        assertThat(json(http.get("/topics/ids/scheduled/a%2F1%20x"), 200).path("key").isNull())
                .isTrue();
        assertThat(json(cancel("ids", "a%2F1%20x"), 200).path("cancelled").asBoolean()).isTrue();
        assertThat(cancel("ids", "a%2F1%20x").statusCode()).as("a repeated request").isEqualTo(200);
        assertThat(cancel("ids", "unknown").statusCode()).isEqualTo(404);
        post("ids", "soon", "Deliver-After", "0", "Deliver-Id", "b");
        assertThat(texts(awaitDelivered("ids", 1), "value")).containsExactly("soon");
        assertThat(scheduled("ids").path("records")).isEmpty();
    }

    @Test
    void theRecordsOfABatchHaveTheirOwnTimesOrThatOfTheRequest() throws Exception {
        String body =
                """
                {"value":"c","deliver_at":"2001-01-01T00:00:01Z"}
                {"value":"b","deliver_at":"2001-01-01T00:00:00Z"}
                {"value":"z","deliver_id":"mine"}
                """;
        JsonNode results =
                json(
                                http.post(
                                        "/topics/batch/records?mode=record",
                                        body,
                                        "Content-Type",
                                        NDJSON,
                                        "Deliver-After",
                                        "1d"),
                                202)
                        .path("results");

        assertThat(texts(results, "id")).doesNotHaveDuplicates().endsWith("mine");
        assertThat(texts(awaitDelivered("batch", 2), "value")).containsExactly("b", "c");
        assertThat(texts(scheduled("batch").path("records"), "id")).containsExactly("mine");
    }

    @Test
    void anUploadReportsTheIdOfEachLine() throws Exception {
        HttpResponse<String> response =
                http.post(
                        "/topics/upload/records?results=stream&deliver_after=1h",
                        "a\nb\n",
                        "Content-Type",
                        NDJSON);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(texts(scheduled("upload").path("records"), "id"))
                .hasSize(2)
                .allSatisfy(id -> assertThat(response.body()).contains(id));
    }

    @Test
    void aRetryWithAnIdempotencyKeyReportsTheSameIdsAndTimes() throws Exception {
        String[] single = {"Deliver-After", "1h", "Idempotency-Key", "one"};
        String[] batch = {"Deliver-After", "1h", "Idempotency-Key", "many", "Content-Type", NDJSON};
        String transaction =
                "{\"records\":[{\"topic\":\"keyed\",\"value\":\"now\"},{\"topic\":\"keyed\",\"value\":\"t\",\"deliver_after\":\"2h\"}]}";
        Callable<List<JsonNode>> requests =
                () ->
                        List.of(
                                post("keyed", "a", single),
                                post("keyed", "b\nc", batch),
                                json(
                                        http.post(
                                                "/transactions",
                                                transaction,
                                                "Idempotency-Key",
                                                "t"),
                                        200));

        List<JsonNode> first = requests.call();

        assertThat(requests.call()).isEqualTo(first);
        assertThat(texts(scheduled("keyed").path("records"), "id"))
                .containsExactly(
                        first.get(0).path("id").asString(),
                        first.get(1).at("/results/0/id").asString(),
                        first.get(1).at("/results/1/id").asString(),
                        first.get(2).at("/results/1/id").asString());
        assertThat(texts(delivered("keyed"), "value")).containsExactly("now");
        assertThat(
                        http.post(
                                        "/topics/keyed/records",
                                        "a",
                                        "Deliver-After",
                                        "2h",
                                        "Idempotency-Key",
                                        "one")
                                .statusCode())
                .isEqualTo(422);
    }

    @Test
    void aTombstoneCanBeScheduled() throws Exception {
        gateway.cluster().addTopic("expiring", 1);
        json(
                http.send(
                        "DELETE",
                        "/topics/expiring/records?key=k",
                        BodyPublishers.noBody(),
                        "Deliver-After",
                        "0s"),
                202);

        JsonNode record = awaitDelivered("expiring", 1).get(0);
        assertThat(record.path("key").asString()).isEqualTo("k");
        assertThat(record.path("value").isNull()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /topics/bad/records                  | Deliver-After | 30                   | is not a duration
                    /topics/bad/records                  | Deliver-After | 999999w              | after the year 2286
                    /topics/bad/records                  | Deliver-At    | 2030-01-01T00:00:00  | with a zone
                    /topics/bad/records                  | Deliver-At    | 1900000000           | milliseconds
                    /topics/bad/records                  | Deliver-Id    | a                    | needs a time
                    /topics/bad/records?deliver_after=1s | Deliver-At    | 2030-01-01T00:00:00Z | both set
                    /topics/bad/records?timestamp=5      | Deliver-After | 1s                   | omit the timestamp
                    /topics/bad/records?acks=1           | Deliver-After | 1s                   | omit acks
                    /topics/bad                          | Deliver-After | 1s                   | does not support
                    /transactions                        | Deliver-After | 1s                   | deliver_after
                    """)
    void anInvalidDelayIsRejectedAndCreatesNothing(
            String path, String header, String value, String error) throws Exception {
        HttpResponse<String> response =
                http.post(path, "{}", header, value, "Content-Type", "application/json");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(error);
        assertThat(gateway.cluster().image().topic("bad")).isNull();
    }

    @Test
    void theSchemaAndTheSizeAreCheckedAtOnce() throws Exception {
        gateway.cluster().addTopic("typed", 1);
        gateway.addSchema(
                "typed-value",
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"n\",\"type\":\"int\"}]}");
        gateway.cluster().addTopic("small", 1);
        configure("small", "max.message.bytes", "2000");

        json(http.post("/topics/typed/records", "{\"n\":\"x\"}", "Deliver-After", "1h"), 422);
        post("typed", "{\"n\":1}", "Deliver-After", "1h");
        assertThat(scheduled("typed").at("/records/0/value/n").asInt()).isEqualTo(1);
        assertThat(
                        json(
                                        http.post(
                                                "/topics/small/records",
                                                "x".repeat(1_900),
                                                "Deliver-After",
                                                "1h"),
                                        413)
                                .path("detail")
                                .asString())
                .contains("at most 2000");
    }

    @Test
    void aRecordThatFailsLaterStaysPendingAndBlocksNoOther() throws Exception {
        post("failing", "x".repeat(3_000), "Deliver-After", "1h", "Deliver-Id", "large");
        configure("__scheduled.failing", "schedule.paused", "true");
        post("failing", "x".repeat(3_000), "Deliver-After", "0", "Deliver-Id", "large");
        post("failing", "small", "Deliver-After", "0");
        configure("failing", "max.message.bytes", "2000");
        assertThat(scheduled("failing").path("problem").asString()).contains("paused");

        configure("__scheduled.failing", "schedule.paused", "false");

        assertThat(texts(awaitDelivered("failing", 1), "value")).containsExactly("small");
        JsonNode page = scheduled("failing");
        assertThat(page.path("failed").asInt()).isEqualTo(1);
        assertThat(page.at("/records/0/error").asString()).contains("max.message.bytes");
        configure("failing", "max.message.bytes", "9000");
        assertThat(awaitDelivered("failing", 2).at("/1/headers/deliver-id").asString())
                .isEqualTo("large");
    }

    @Test
    void recordsThatOnlyTheBrokerRejectsAreSeparatedFromTheOthers() throws Exception {
        post("strict", "first", "Deliver-After", "1d");
        configure("__scheduled.strict", "schedule.paused", "true");
        for (String value : List.of("a", "b", "c", "d")) {
            String body =
                    "{\"key\":\"%s\",\"value\":%s,\"deliver_after\":\"0\"}"
                            .formatted(value, value.equals("b") ? "\"no schema\"" : "null");
            json(http.post("/topics/strict/records?mode=record", body), 202);
        }
        configure("strict", "confluent.value.schema.validation", "true");

        configure("__scheduled.strict", "schedule.paused", "false");

        assertThat(texts(awaitDelivered("strict", 3), "key")).containsExactly("a", "c", "d");
        JsonNode failed = scheduled("strict").at("/records/0");
        assertThat(failed.path("key").asString()).isEqualTo("b");
        assertThat(failed.path("error").asString()).contains("magic byte");
    }

    @Test
    void manyRejectedRecordsCostTheValidOnesOneAttempt() throws Exception {
        post("mixed", "first", "Deliver-After", "1d");
        configure("__scheduled.mixed", "schedule.paused", "true");
        String valid = "{\"key\":\"%s\",\"value\":null}\n";
        String body =
                valid.formatted("a")
                        + "{\"value\":\"no schema\"}\n".repeat(200)
                        + valid.formatted("b");
        json(
                http.post(
                        "/topics/mixed/records?mode=record&deliver_after=0",
                        body,
                        "Content-Type",
                        NDJSON),
                202);
        configure("mixed", "confluent.value.schema.validation", "true");

        configure("__scheduled.mixed", "schedule.paused", "false");

        JsonNode records = awaitDelivered("mixed", 2);
        assertThat(texts(records, "key")).containsExactly("a", "b");
        assertThat(records.get(1).path("offset").asLong())
                .isEqualTo(records.get(0).path("offset").asLong() + 1);
        assertThat(scheduled("mixed").path("failed").asInt()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"deliverAfter, deliver_after", "Deliver-At, deliver_at"})
    void aMisspeltFieldIsRejected(String given, String intended) throws Exception {
        var response =
                http.post(
                        "/topics/typo/records?mode=record",
                        "{\"value\":1,\"" + given + "\":\"1h\"}");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(given, intended);
    }

    @Test
    void aSocketSchedulesTheRecordsOfItsFrames() throws Exception {
        var response = new CompletableFuture<String>();
        WebSocket socket =
                HttpProbe.CLIENT
                        .newWebSocketBuilder()
                        .buildAsync(
                                gateway.socketUri("/topics/socket/produce?mode=record"),
                                new WebSocket.Listener() {
                                    @Override
                                    public CompletionStage<?> onText(
                                            WebSocket from, CharSequence text, boolean isLast) {
                                        response.complete(text.toString());
                                        return response;
                                    }
                                })
                        .get();

        socket.sendText("{\"value\":1,\"deliver_at\":4102444800000,\"deliver_id\":\"s\"}", true)
                .get();

        assertThat(response.get(15, TimeUnit.SECONDS))
                .contains(
                        "\"results\":[{\"id\":\"s\",\"deliver_at\":\"2100-01-01T00:00:00.000Z\"}]");
        assertThat(texts(scheduled("socket").path("records"), "id")).containsExactly("s");
        socket.abort();
    }

    @Test
    void aFullScheduleRejectsRecordsUntilOneIsCancelled() throws Exception {
        gateway.cluster().addTopic("full", 1);
        configure("full", "schedule.max.records", "1");
        post("full", "a", "Deliver-After", "1h", "Deliver-Id", "a");
        await().until(() -> ScheduleConfigs.fullMessage(gateway.cluster().image(), "full") != null);

        assertThat(
                        json(http.post("/topics/full/records", "b", "Deliver-After", "1h"), 422)
                                .path("detail")
                                .asString())
                .contains("limit of 1 pending", "schedule.max.records");

        json(cancel("full", "a"), 200);
        await().until(() ->
                http.post("/topics/full/records", "b", "Deliver-After", "1h").statusCode() == 202);
    }

    @Test
    void deletingATopicDeletesItsPendingRecords() throws Exception {
        post("recreated", "old", "Deliver-After", "1h");
        TopicImage topic = Objects.requireNonNull(gateway.cluster().image().topic("recreated"));

        gateway.cluster().linked().admin().deleteTopic(topic, false).join();
        await().until(() -> gateway.cluster().image().topic("recreated") == null);

        assertThat(gateway.cluster().image().topic("__scheduled.recreated")).isNull();
        post("recreated", "new", "Deliver-After", "1h");
        assertThat(texts(scheduled("recreated").path("records"), "value")).containsExactly("new");
    }
}
