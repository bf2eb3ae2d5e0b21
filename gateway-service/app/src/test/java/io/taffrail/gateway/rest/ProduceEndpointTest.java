package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transcripts of {@code POST} and {@code DELETE /topics/{t}/records}. */
class ProduceEndpointTest {

    private static final String NDJSON = "application/x-ndjson";
    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway =
                MemoryGateway.start(
                        Map.of(
                                "taffrail.gateway.produce-buffer-bytes", "1MB",
                                "taffrail.gateway.broker-properties.[auto.create.topics.enable]",
                                        "false"));
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aTombstoneHeaderThatCannotApplyIsRejected() throws Exception {
        String path = "/topics/tombstone-header/records";
        assertThat(http.post(path, "", "Kafka-Tombstone", "yes", "Kafka-Key", "k").statusCode())
                .isEqualTo(400);
        assertThat(
                        http.post(path + "?mode=record", "{\"value\":1}", "Kafka-Tombstone", "true")
                                .statusCode())
                .isEqualTo(400);
    }

    @Test
    void aBodyIsOneRecordWhoseOffsetIsReturned() throws Exception {
        gateway.cluster().addTopic("single", 1);
        var response =
                http.post(
                        "/topics/single/records",
                        "a=1&b=2",
                        "Content-Type",
                        "application/x-www-form-urlencoded");
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.body())
                .startsWith("{\"topic\":\"single\",\"partition\":0,\"offset\":0,\"timestamp\":\"");
        assertThat(response.headers().firstValue("Location"))
                .hasValue("/topics/single/partitions/0/records/0");
        assertThat(http.records("single")).contains("\"value\":\"a=1&b=2\"");
    }

    @Test
    void csvIsOneRecordUnlessTheRequestOptsIn() throws Exception {
        gateway.cluster().addTopic("sheet", 1);
        byte[] csv = "Cities\r\n\r\nid;city\r\n007;Köln\r\n".getBytes(StandardCharsets.ISO_8859_1);

        var whole = http.post("/topics/sheet/records", csv, "Content-Type", "text/csv");
        var rows =
                http.post(
                        "/topics/sheet/records?mode=csv&key_column=id",
                        csv,
                        "Content-Type",
                        "text/csv; charset=windows-1252");

        assertThat(whole.statusCode()).isEqualTo(201);
        assertThat(rows.body()).contains("\"ok\":1");
        assertThat(http.records("sheet"))
                .contains("\"key\":\"007\",\"value\":{\"id\":\"007\",\"city\":\"Köln\"}");
    }

    @Test
    void aCsvDryRunPreviewsTheInferredTypesAndWritesNothing() throws Exception {
        gateway.cluster().addTopic("inferred", 1);
        String path = "/topics/inferred/records?mode=csv&infer_types=true&key_column=zip";
        String csv = "zip;eur\n" + "10115;7\n".repeat(9_000) + "01067;1.250,50\n";

        assertThat(http.post(path + "&dry_run=true", csv).body())
                .contains(
                        "\"rows\":9001",
                        "{\"name\":\"eur\",\"type\":\"decimal\",\"nullable\":false,\"note\":null}",
                        "\"schema_type\":\"AVRO\"",
                        "{\"line\":21,\"key\":\"10115\",\"value\":{\"zip\":\"10115\",\"eur\":7}}]",
                        "On line 9002, '01067' may be a code");
        assertThat(http.post(path + "&dry_run=true", csv + ";1\n").body())
                .contains("Line 9003 has no key");
        assertThat(
                        http.post("/topics/inferred/records?mode=value&mode=csv&dry_run", csv)
                                .statusCode())
                .isEqualTo(400);
        assertThat(http.records("inferred")).contains("\"records\":[]");

        assertThat(http.post(path, csv).body()).contains("\"ok\":9001");
        assertThat(http.records("inferred")).contains("{\"zip\":\"10115\",\"eur\":7}");
    }

    @Test
    void aRowOfTotalsAtTheEndOfAFileStoresNothing() throws Exception {
        gateway.cluster().addTopic("totalled", 1);
        String path = "/topics/totalled/records?mode=csv";
        String csv = "branch,eur\n" + "Oslo,2\n".repeat(50_000) + "Total,100000\n";

        var doubted = http.post(path, csv);

        assertThat(doubted.statusCode()).isEqualTo(400);
        assertThat(doubted.body()).contains("Line 50002", "Set totals to skip");
        assertThat(http.records("totalled")).contains("\"records\":[]");
        assertThat(http.post(path + "&totals=skip", csv).body()).contains("\"ok\":50000");
    }

    @Test
    void aCsvDryRunReturnsRecordObjectsThatStoreTheSameRecords() throws Exception {
        gateway.cluster().addTopic("converted", 1);
        String path = "/topics/converted/records";
        String csv = "zip;eur\n" + "10115;7\n".repeat(9_000) + "01067;1.250,50\n";

        String lines =
                http.post(
                                path + "?mode=csv&infer_types=true&key_column=zip&dry_run=true",
                                csv,
                                "Accept",
                                "application/x-ndjson")
                        .body();

        assertThat(lines.lines()).hasSize(9_001);
        assertThat(http.records("converted")).contains("\"records\":[]");
        http.post(path + "?mode=record", lines.lines().toList().getLast());
        assertThat(http.records("converted"))
                .contains("\"key\":\"01067\",\"value\":{\"zip\":\"01067\",\"eur\":1250.50}");
    }

    @Test
    void aDryRunOfRecordObjectsNamesTheFirstThatTheTopicRejects() throws Exception {
        gateway.cluster().addTopic("checked", 2);
        String path = "/topics/checked/records?mode=record&dry_run=true";
        String[] type = {"Content-Type", "application/x-ndjson"};
        String valid =
                "{\"value\":1,\"partition\":1}\n".repeat(20_000)
                        + "{\"value\":2,\"deliver_after\":\"1h\"}\n";

        assertThat(http.post(path, valid, type).body()).contains("\"rows\":20001");
        assertThat(http.post(path, valid + "{\"value\":3,\"partition\":2}", type).body())
                .contains("record 20001 failed", "partition 2");
        assertThat(http.records("checked")).contains("\"records\":[]");
        assertThat(http.get("/topics/__scheduled.checked").statusCode()).isEqualTo(404);
        assertThat(http.post(path.replace("checked", "unchecked"), valid, type).statusCode())
                .isEqualTo(404);
    }

    @Test
    void aCsvDryRunDoesNotCreateTheTopic() throws Exception {
        assertThat(
                        http.post("/topics/previewed/records?mode=csv&dry_run=true", "a\nx\n")
                                .statusCode())
                .isEqualTo(200);
        assertThat(http.get("/topics/previewed").statusCode()).isEqualTo(404);
    }

    @Test
    void csvIsWrittenOnlyIfEveryRowMatchesTheSchema() throws Exception {
        gateway.cluster().addTopic("typed-sheet", 1);
        gateway.addSchema(
                "typed-sheet-value",
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"zip\",\"type\":\"string\"},{\"name\":\"eur\",\"type\":\"double\"}]}");
        String path = "/topics/typed-sheet/records?mode=csv";
        String csv = "zip;eur\n" + "01067;12,5\n".repeat(9_000);

        var invalid = http.post(path, csv + "01069;free\n");
        assertThat(invalid.statusCode()).isEqualTo(422);
        assertThat(invalid.body()).contains("On line 9002, the value 'free' in the column 'eur'");
        assertThat(http.records("typed-sheet")).contains("\"records\":[]");

        assertThat(http.post(path, csv.getBytes(StandardCharsets.UTF_16)).body())
                .endsWith("\"ok\":9000,\"failed\":0}\n");
        assertThat(http.records("typed-sheet")).contains("{\"zip\":\"01067\",\"eur\":12.5}");
    }

    @Test
    void keyPartitionTimestampAndHeadersComeFromHttpHeaders() throws Exception {
        gateway.cluster().addTopic("dressed", 3);
        gateway.cluster().configure("dressed", "retention.ms", "-1");
        var response =
                http.post(
                        "/topics/dressed/records",
                        "{\"a\": 1.0}",
                        "Kafka-Key",
                        "k1",
                        "Kafka-Partition",
                        "2",
                        "Kafka-Timestamp",
                        "2026-11-20T10:00:00.123Z",
                        "Kafka-Header-Trace",
                        "t1");
        assertThat(response.body())
                .contains("\"partition\":2")
                .contains("\"timestamp\":\"2026-11-20T10:00:00.123Z\"");
        assertThat(http.records("dressed"))
                .contains("\"key\":\"k1\"")
                .contains("\"value\":{\"a\": 1.0}")
                .containsIgnoringCase("\"trace\":\"t1\"");
    }

    @Test
    void recordMetadataMayAlsoBeInTheQuery() throws Exception {
        gateway.cluster().addTopic("query", 2);
        gateway.cluster().configure("query", "retention.ms", "-1");
        var response =
                http.post(
                        "/topics/query/records?key=k%202&partition=1&timestamp=1700000000000", "x");
        assertThat(response.body())
                .contains("\"partition\":1")
                .contains("\"timestamp\":\"2023-11-14T22:13:20.000Z\"");
        assertThat(http.records("query")).contains("\"key\":\"k 2\"");
    }

    @Test
    void invalidRecordMetadataIsABadRequest() throws Exception {
        gateway.cluster().addTopic("wrong", 1);
        for (String query : List.of("partition=-1", "partition=x", "timestamp=soon", "acks=2")) {
            var response = http.post("/topics/wrong/records?" + query, "x");
            assertThat(response.statusCode()).as(query).isEqualTo(400);
        }
        assertThat(http.post("/topics/wrong/records?partition=7", "x").statusCode()).isEqualTo(404);
    }

    @Test
    void anInvalidRecordIsRejectedBeforeItJoinsABatchAndBeforeA202() throws Exception {
        gateway.cluster().addTopic("shared", 1);
        String microseconds = "1700000000000000";

        var waited = http.post("/topics/shared/records", "x", "Kafka-Timestamp", microseconds);
        var async =
                http.post(
                        "/topics/shared/records",
                        "x",
                        "Kafka-Timestamp",
                        microseconds,
                        "Prefer",
                        "respond-async");

        assertThat(List.of(waited.statusCode(), async.statusCode())).containsOnly(422);
        assertThat(http.post("/topics/shared/records", "y").body()).contains("\"offset\":0");
    }

    @Test
    void aTombstoneDoesNotCreateItsTopic() throws Exception {
        String path = "/topics/misspelled/records?key=k";
        try (var creating = MemoryGateway.start(Map.of())) {
            var probe = new HttpProbe(creating);

            assertThat(probe.send("DELETE", path, BodyPublishers.noBody()).statusCode())
                    .isEqualTo(404);
            assertThat(probe.post(path, "", "Kafka-Tombstone", "true").statusCode()).isEqualTo(404);
            String objects = "/topics/misspelled/records?mode=record";
            assertThat(probe.post(objects, "{\"key\":\"k\",\"value\":null}").statusCode())
                    .isEqualTo(404);
            assertThat(probe.post(path, "value").statusCode()).isEqualTo(201);
        }
    }

    @Test
    void aMisspelledHeaderIsRejectedWithTheIntendedName() throws Exception {
        gateway.cluster().addTopic("header-names", 1);
        String path = "/topics/header-names/records";

        assertThat(http.post(path, "x", "Deliver-In", "10m").body())
                .contains("Did you mean Deliver-After");
        assertThat(http.post(path, "x", "Kafka_Key", "k").body())
                .contains("Did you mean Kafka-Key?");
        assertThat(http.post(path, "x", "Idempotence-Key", "k").body())
                .contains("Did you mean Idempotency-Key?");
        for (String name :
                List.of(
                        "Kafka-Partion",
                        "Kafka-Message-Key",
                        "Kafka-Headers-Foo",
                        "Idempotent-Key")) {
            assertThat(http.post(path, "x", name, "1").body()).contains("Unknown header " + name);
        }
        assertThat(
                        http.post(path, "x", "kafka-key", "k", "Kafka-Offset", "1", "Device", "d")
                                .body())
                .contains("\"offset\":0");
    }

    @Test
    void aKeyHeaderInLatin1IsRejected() throws Exception {
        gateway.cluster().addTopic("latin", 1);
        String request =
                "POST /topics/latin/records HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nKafka-Key: zoë\r\nContent-Length: 1\r\n\r\nx";
        try (var socket = new Socket("localhost", gateway.port())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 400")
                    .contains("Kafka-Key-Base64");
        }
    }

    @Test
    void aTombstoneIsAKeyWithoutAValue() throws Exception {
        gateway.cluster().addTopic("tombs", 1);
        var byDelete = http.send("DELETE", "/topics/tombs/records?key=k1", BodyPublishers.noBody());
        var byHeader =
                http.post(
                        "/topics/tombs/records", "", "Kafka-Tombstone", "true", "Kafka-Key", "k2");
        assertThat(byDelete.statusCode()).isEqualTo(201);
        assertThat(byHeader.statusCode()).isEqualTo(201);
        assertThat(http.records("tombs"))
                .contains("\"key\":\"k1\",\"value\":null")
                .contains("\"key\":\"k2\",\"value\":null");
        assertThat(http.send("DELETE", "/topics/tombs/records", BodyPublishers.noBody()))
                .satisfies(response -> assertThat(response.statusCode()).isEqualTo(400));
        assertThat(http.post("/topics/tombs/records", "x", "Kafka-Tombstone", "true").statusCode())
                .isEqualTo(400);
    }

    @Test
    void eachLineIsAValue() throws Exception {
        gateway.cluster().addTopic("lines", 1);
        var response = http.post("/topics/lines/records", "1\n\n{\"a\":2}\r\nthree", type(NDJSON));
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body())
                .contains("\"offset\":0", "\"offset\":2")
                .endsWith("],\"ok\":3,\"failed\":0}\n");
        assertThat(http.records("lines")).contains("\"value\":1", "{\"a\":2}", "\"three\"");
    }

    @Test
    void theRequestsKeyAndHeadersApplyToEachLine() throws Exception {
        gateway.cluster().addTopic("keyed-lines", 2);
        var response =
                http.post(
                        "/topics/keyed-lines/records?partition=1",
                        "started\nready",
                        "Content-Type",
                        NDJSON,
                        "Kafka-Key",
                        "web-1",
                        "Kafka-Header-Trace",
                        "t1");
        assertThat(response.body()).contains("\"partition\":1", "\"ok\":2");
        assertThat(http.records("keyed-lines"))
                .containsPattern("(?i)\"web-1\",\"value\":\"started\",\"headers\":\\{\"trace\"")
                .containsPattern("(?i)\"web-1\",\"value\":\"ready\",\"headers\":\\{\"trace\"");
    }

    @Test
    void inRecordModeEachLineIsAnEnvelope() throws Exception {
        gateway.cluster().addTopic("envelopes", 2);
        var response =
                http.post(
                        "/topics/envelopes/records?mode=record",
                        "{\"key\":\"k\",\"value\":1,\"partition\":1,\"headers\":{\"h\":\"v\"}}\n"
                                + "{\"value\":null,\"partition\":0}\n",
                        type(NDJSON));
        assertThat(response.body()).contains("{\"partition\":1,\"offset\":0", "{\"partition\":0,");
        assertThat(http.records("envelopes")).contains("\"headers\":{\"h\":\"v\"}");
        var malformed =
                http.post(
                        "/topics/envelopes/records?mode=record",
                        "{\"value\":1}\n1\n",
                        type(NDJSON));
        assertThat(malformed.statusCode()).isEqualTo(400);
        assertThat(malformed.body()).contains("line 2");
    }

    @Test
    void recordModeAppliesToEveryContentTypeOrIsRejected() throws Exception {
        gateway.cluster().addTopic("modes", 1);
        String path = "/topics/modes/records?mode=record";
        String tombstone = "{\"key\":\"k\",\"value\":null}";
        for (var rejected :
                List.of(
                        http.post(path + "s", tombstone),
                        http.post(path + "&key=other", tombstone),
                        http.post(path + "&partition=0", tombstone),
                        http.post(path, tombstone, "Kafka-Header-Trace", "1"),
                        http.post(path, tombstone, type("application/cloudevents+json")),
                        http.post(path, "{\"value\":1,\"timestamp\":-5}"))) {
            assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(400);
        }

        assertThat(http.post(path, tombstone, type("application/json")).statusCode())
                .isEqualTo(200);

        assertThat(http.records("modes"))
                .containsOnlyOnce("\"offset\":")
                .contains("\"key\":\"k\",\"value\":null");
    }

    @Test
    void aKeyInBase64IsDecoded() throws Exception {
        gateway.cluster().addTopic("decoded", 1);
        String path = "/topics/decoded/records?key_format=base64&key=";

        assertThat(http.send("DELETE", path + "azE", BodyPublishers.noBody()).statusCode())
                .isEqualTo(201);
        assertThat(http.post(path + "*", "v").statusCode()).isEqualTo(400);

        assertThat(http.post(path + "YWJ+", "v").statusCode()).isEqualTo(201);

        assertThat(http.records("decoded")).contains("\"key\":\"ab~\"");
        assertThat(http.records("decoded")).contains("\"key\":\"k1\",\"value\":null");
    }

    @Test
    void eachFailedLineReportsItsError() throws Exception {
        gateway.cluster().addTopic("mixed", 1);
        var response =
                http.post(
                        "/topics/mixed/records?mode=record",
                        "{\"value\":1}\n{\"value\":2,\"partition\":9}\n",
                        type(NDJSON));
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body())
                .contains("{\"partition\":0,\"offset\":0,", "{\"error\":{\"error_code\":40401,")
                .endsWith("\"ok\":1,\"failed\":1}\n");
    }

    @Test
    void theStatusIsAnErrorWhenAllLinesFail() throws Exception {
        gateway.cluster().addTopic("failing", 1);
        var response =
                http.post(
                        "/topics/failing/records?mode=record",
                        "{\"value\":1,\"partition\":8}\n{\"value\":2,\"partition\":9}\n",
                        type(NDJSON));
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).endsWith("\"ok\":0,\"failed\":2}\n");
    }

    @Test
    void reportsArriveWhileTheBodyIsStillOpen() throws Exception {
        gateway.cluster().addTopic("stream", 1);
        // Uses a raw socket, because Java's client reads no response until it has sent the whole
        // body.
        try (var connection = new Socket("localhost", gateway.port());
                var response =
                        new BufferedReader(
                                new InputStreamReader(
                                        connection.getInputStream(), StandardCharsets.UTF_8))) {
            connection.setSoTimeout(10_000);
            send(
                    connection,
                    "POST /topics/stream/records?results=stream HTTP/1.1\r\nHost: localhost\r\n"
                            + "Content-Type: application/x-ndjson\r\n"
                            + "Transfer-Encoding: chunked\r\n\r\n2\r\n1\n\r\n");
            assertThat(nextReport(response)).startsWith("{\"partition\":0,\"offset\":0,");
            send(connection, "2\r\n2\n\r\n");
            assertThat(nextReport(response)).startsWith("{\"partition\":0,\"offset\":1,");
            send(connection, "0\r\n\r\n");
            assertThat(nextReport(response)).isEqualTo("{\"summary\":{\"ok\":2,\"failed\":0}}");
        }
    }

    private static void send(Socket connection, String text) throws IOException {
        connection.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        connection.getOutputStream().flush();
    }

    /** Skips the response's headers and chunk sizes. */
    private static String nextReport(BufferedReader response) throws IOException {
        String line = response.readLine();
        while (!line.startsWith("{")) {
            line = response.readLine();
        }
        return line;
    }

    @Test
    void aClientMayPreferAMinimalResponse() throws Exception {
        gateway.cluster().addTopic("terse", 1);
        var minimal = http.post("/topics/terse/records", "x", "Prefer", "return=minimal");
        assertThat(minimal.statusCode()).isEqualTo(204);
        assertThat(minimal.headers().firstValue("Kafka-Partition")).hasValue("0");
        assertThat(minimal.headers().firstValue("Kafka-Offset")).hasValue("0");
        var async = http.post("/topics/terse/records", "y", "Prefer", "respond-async");
        assertThat(async.statusCode()).isEqualTo(202);
        assertThat(async.body()).isEmpty();
        assertThat(http.post("/topics/terse/records?async=true", "z").statusCode()).isEqualTo(204);
        await().untilAsserted(() -> assertThat(http.records("terse")).contains("\"z\""));
    }

    @Test
    void withAcks0TheResponseIs202AndHasNoOffset() throws Exception {
        gateway.cluster().addTopic("unheard", 1);
        long before = gateway.cluster().pendingWriteCount();
        var response = http.post("/topics/unheard/records?acks=0", "x");
        assertThat(response.statusCode()).isEqualTo(202);
        assertThat(response.body()).contains("\"partition\":0").doesNotContain("offset");
        assertThat(response.headers().firstValue("Location")).isEmpty();
        var minimal = http.post("/topics/unheard/records?acks=0", "x", "Prefer", "return=minimal");
        assertThat(minimal.statusCode()).isEqualTo(202);
        assertThat(minimal.headers().firstValue("Kafka-Offset")).isEmpty();
        var lines = http.post("/topics/unheard/records?acks=0", "1\n2\n", type(NDJSON));
        assertThat(lines.statusCode()).isEqualTo(202);
        assertThat(lines.body()).doesNotContain("offset").endsWith("\"ok\":2,\"failed\":0}\n");
        assertThat(gateway.cluster().pendingWriteCount() - before).isEqualTo(3);
        assertThat(http.records("unheard")).contains("\"offset\":3");
    }

    @Test
    void aRecordAboveTheTopicsLimitIsTooLarge() throws Exception {
        gateway.cluster().addTopic("small", 1);
        set("small", "max.message.bytes", "1000");
        var response = http.post("/topics/small/records", "x".repeat(1001));
        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains("max.message.bytes");
    }

    @Test
    void theSizeLimitAppliesToTheStoredBatch() throws Exception {
        gateway.cluster().addTopic("exact", 1);
        String path = "/topics/exact/records?key=abc&async=true";
        http.post("/topics/exact/records?key=abc", "x".repeat(300), "Kafka-Header-Trace", "t");
        int bytes =
                gateway.cluster().batches(HttpProbe.partition("exact")).getFirst().sizeInBytes();
        set("exact", "max.message.bytes", Integer.toString(bytes));

        assertThat(http.post(path, "x".repeat(300), "Kafka-Header-Trace", "t").statusCode())
                .isEqualTo(204);
        assertThat(http.post(path, "x".repeat(301), "Kafka-Header-Trace", "t").statusCode())
                .isEqualTo(413);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20_000})
    void anAsynchronousBatchReportsItsRejectedRecords(int valid) throws Exception {
        String topic = "partly-" + valid;
        gateway.cluster().addTopic(topic, 1);
        String path = "/topics/" + topic + "/records?mode=record&async=true";
        String lines = "{\"value\":1}\n".repeat(valid);

        var response = http.post(path, lines + "{\"value\":1,\"partition\":3}\n", type(NDJSON));

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).endsWith("\"ok\":" + valid + ",\"failed\":1}\n");
        assertThat(http.post(path, lines, type(NDJSON)).statusCode()).isEqualTo(204);
    }

    @Test
    void anAsynchronousProxyRequestReportsItsRejectedRecords() throws Exception {
        gateway.cluster().addTopic("proxied", 1);

        var response =
                http.post(
                        "/topics/proxied?async=true",
                        "{\"records\":[{\"value\":1,\"partition\":3}]}",
                        type("application/vnd.kafka.json.v2+json"));

        assertThat(response.body()).contains("\"error_code\":40402");
    }

    @Test
    void aQueryMustBeUtf8() throws Exception {
        gateway.cluster().addTopic("encoded", 1);
        for (String key : List.of("caf%E9", "%C0%AF", "%ED%A0%80", "%E2%82")) {
            var response = http.post("/topics/encoded/records?key=" + key, "x");
            assertThat(response.statusCode()).as(key).isEqualTo(400);
            assertThat(response.body()).contains(key, "UTF-8");
        }
        http.post("/topics/encoded/records?key=caf%C3%A9+%EF%BF%BD", "x");
        assertThat(http.records("encoded")).contains("\"key\":\"caf\u00e9 \ufffd\"");
    }

    @Test
    void aCompactedTopicRejectsARecordWithoutAKey() throws Exception {
        gateway.cluster().addTopic("compacted", 1);
        set("compacted", "cleanup.policy", "compact");
        assertThat(http.post("/topics/compacted/records", "x").statusCode()).isEqualTo(422);
        assertThat(http.post("/topics/compacted/records?key=k", "x").statusCode()).isEqualTo(201);
    }

    @Test
    void anUnknownTopicIsAnError() throws Exception {
        var response = http.post("/topics/nowhere/records", "x");
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
        assertThat(response.body())
                .contains("\"error_code\":40401", "\"instance\":\"/topics/nowhere/records\"");
    }

    @Test
    void aFullBufferReturns503ImmediatelyWithRetryAfter() throws Exception {
        gateway.cluster().addTopic("full", 1);
        gateway.cluster().holdWrites();
        try {
            String large = "x".repeat(400_000);
            String path = "/topics/full/records?async=1";
            http.post(path, large);
            http.post(path, large);
            var response = http.post(path, large);
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
            assertThat(response.body()).contains("\"retryable\":true");
        } finally {
            gateway.cluster().releaseWrites();
        }
        await().untilAsserted(() ->
                assertThat(http.post("/topics/full/records", "y").statusCode()).isEqualTo(201));
    }

    @Test
    void aLostResponseIsRetriedAndWrittenOnce() throws Exception {
        gateway.cluster().addTopic("retried", 1);
        gateway.cluster().rejectNext(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        var response = http.post("/topics/retried/records", "once");
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(gateway.cluster().batches(HttpProbe.partition("retried"))).hasSize(1);
    }

    private static String[] type(String mediaType) {
        return new String[] {"Content-Type", mediaType};
    }

    private static void set(String topic, String name, String value) {
        gateway.cluster()
                .alterConfigs(ConfigResource.topic(topic), List.of(new ConfigChange(name, value)))
                .join();
    }
}
