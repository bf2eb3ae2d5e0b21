package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.protocol.api.WireIds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transcripts of the reads: pages, long polls, lines and events. */
class ReadEndpointTest {

    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway =
                MemoryGateway.start(
                        Map.of("taffrail.gateway.allowed-origins", "https://app.example.com"));
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aMemberWithoutAckIsRejectedOnEveryTransport() throws Exception {
        gateway.cluster().addTopic("undecided", 1);
        for (var response :
                List.of(
                        http.get("/topics/undecided/sse?group=g"),
                        http.get(
                                "/topics/undecided/records?group=g", "Accept", "text/event-stream"),
                        http.get(
                                "/topics/undecided/records?group=g",
                                "Accept",
                                "application/x-ndjson"))) {
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("ack=manual", "ack=auto");
        }
        assertThatThrownBy(() -> SocketProbe.open(gateway, "/topics/undecided/ws?group=g"))
                .hasStackTraceContaining("400");
        try (var probe = SocketProbe.open(gateway, "/ws")) {
            probe.say(
                    "{\"type\":\"subscribe\",\"id\":\"s\",\"topics\":[\"undecided\"],\"group\":\"g\"}");
            assertThat(probe.hear("error")).contains("ack=manual", "ack=auto");
        }
        assertThat(http.get("/topics/undecided/records?group=g&from=committed").statusCode())
                .as("a page does not join the group")
                .isEqualTo(200);
    }

    @Test
    void aPageIncludesTheNextPosition() throws Exception {
        addTopic("pages", 3);
        var first = http.get("/topics/pages/records?from=earliest&limit=2");
        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(first.body())
                .contains("\"offset\":0,", "\"offset\":1,")
                .doesNotContain("\"offset\":2,")
                .endsWith("\"next\":\"" + gateway.inToken("pages") + ":0=2\"}\n");
        assertThat(http.get("/topics/pages/records?from=pages:0=2").body())
                .contains("\"offset\":2,")
                .endsWith("\"next\":\"" + gateway.inToken("pages") + ":0=3\"}\n");
        assertThat(http.get("/topics/pages/records?from=-1").body()).contains("\"offset\":2,");
    }

    @Test
    void anUnknownParameterIsReportedWithTheNearestName() throws Exception {
        addTopic("unknown", 1);
        String header = "Taffrail-Ignored-Parameters";
        var page = http.get("/topics/unknown/records?want=1&_=17&a%0D%0Ab&fourth");
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().allValues(header))
                .containsExactly("want; nearest=wait", "_", "a%0D%0Ab");
        assertThat(http.get("/topics/unknown/records?limit=1").headers().allValues(header))
                .isEmpty();
    }

    @Test
    void aMisspelledParameterIsRejected() throws Exception {
        gateway.cluster().addTopic("misspelled", 1);
        var written = http.post("/topics/misspelled/records?a&b&c&kye=k", "x");
        assertThat(written.statusCode()).isEqualTo(400);
        assertThat(written.body()).contains("Unknown query parameter kye. Did you mean key?");
        assertThat(http.records("misspelled")).contains("\"records\":[]");
        assertThat(http.get("/topics/misspelled/records?form=latest").statusCode()).isEqualTo(400);
        assertThat(http.get("/ui/v1/topics?limt=1").statusCode()).isEqualTo(400);
    }

    @Test
    void aPageIsCompressedForAClientThatAcceptsGzip() throws Exception {
        gateway.cluster().addTopic("compressed", 1);
        var random = new Random(1);
        for (int i = 0; i < 6; i++) {
            byte[] value = new byte[300_000];
            random.nextBytes(value);
            http.post("/topics/compressed/records?key=k", value);
        }
        // One part, several parts, and a search.
        for (String query : List.of("limit=1", "max_bytes=9000000", "search=key=k&limit=2")) {
            String path = "/topics/compressed/records?" + query;
            var request =
                    HttpRequest.newBuilder(gateway.uri(path))
                            .header("Accept-Encoding", "br, gzip;q=0.5");
            var packed = HttpProbe.CLIENT.send(request.build(), BodyHandlers.ofInputStream());
            assertThat(packed.headers().firstValue("Content-Encoding")).hasValue("gzip");
            try (var body = new GZIPInputStream(packed.body())) {
                assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8))
                        .isEqualTo(http.get(path, "Accept-Encoding", "gzip;q=0").body());
            }
        }
    }

    @Test
    void anInvalidValueOrAParameterThatCannotApplyIsRejected() throws Exception {
        addTopic("inapplicable", 1);
        Map<String, String> advice =
                Map.of(
                        "records?offset=2", "start with from=",
                        "records?key=K", "filter=key=K",
                        "records?decoded=maybe", "Use true or false",
                        "table?wait=1", "latest record of each key");
        for (var each : advice.entrySet()) {
            var response = http.get("/topics/inapplicable/" + each.getKey());
            assertThat(response.statusCode()).as(each.getKey()).isEqualTo(400);
            assertThat(response.body()).contains(each.getValue());
        }
        var written =
                http.send(
                        "POST",
                        "/topics/inapplicable/records?key_column=id",
                        BodyPublishers.ofString("id\n1\n"));
        assertThat(written.statusCode()).isEqualTo(400);
        assertThat(written.body()).contains("add mode=csv");
    }

    @Test
    void aFilteredPageContinuesAfterTheLastScannedRecord() throws Exception {
        addTopic("searched", 0);
        for (String value : List.of("a", "b", "b", "a", "b")) {
            post("searched", "{\"v\":\"" + value + "\"}");
        }
        String path = "/topics/searched/records?filter=/v=b";
        assertThat(http.get(path + "&limit=2").body())
                .contains("\"offset\":1,", "\"offset\":2,")
                .doesNotContain("\"offset\":0,", "\"offset\":3,", "\"offset\":4,")
                .endsWith("\"next\":\"" + gateway.inToken("searched") + ":0=3\"}\n");
        assertThat(http.get(path + "&from=searched:0=3").body())
                .contains("\"offset\":4,")
                .doesNotContain("\"offset\":3,")
                .endsWith("\"next\":\"" + gateway.inToken("searched") + ":0=5\"}\n");
        assertThat(http.get("/topics/searched/records?wait=60&filter=key=nobody").body())
                .isEqualTo(
                        "{\"records\":[],\"next\":\"" + gateway.inToken("searched") + ":0=5\"}\n");
        assertThat(http.get("/topics/searched/records?filter=what=").statusCode()).isEqualTo(400);
    }

    @Test
    void aNextPositionAboveTheHeaderLimitIsRejectedWithTheLimit() throws Exception {
        gateway.cluster().addTopic("widest", 5_000);
        var request =
                HttpRequest.newBuilder(gateway.uri("/topics/widest/records?from=earliest"))
                        .header("Accept", "application/cloudevents-batch+json")
                        // The first read creates all 5,000 logs.
                        .timeout(Duration.ofMinutes(2))
                        .build();
        var page = HttpProbe.CLIENT.send(request, BodyHandlers.ofString());
        assertThat(page.statusCode()).isEqualTo(400);
        assertThat(page.body()).contains("32KB", "server.tomcat.max-http-response-header-size");
    }

    @Test
    void aPageMayWaitForItsFirstRecord() throws Exception {
        addTopic("waited", 0);
        var request =
                http.request("GET", "/topics/waited/records?wait=10", BodyPublishers.noBody());
        var waiting = HttpProbe.CLIENT.sendAsync(request, BodyHandlers.ofString());
        post("waited", "came");
        assertThat(waiting.get().body()).contains("\"came\"");
        assertThat(http.get("/topics/waited/records?from=latest&wait=50ms").body())
                .isEqualTo("{\"records\":[],\"next\":\"" + gateway.inToken("waited") + ":0=1\"}\n");
        assertThat(http.get("/topics/waited/records?wait=99999").statusCode()).isEqualTo(400);
    }

    @Test
    void anUnknownTopicOrPartitionIsAnError() throws Exception {
        addTopic("there", 0);
        for (String path :
                new String[] {
                    "/topics/nowhere/records",
                    "/topics/there/records?partition=5",
                    "/topics/nowhere/sse",
                    "/topics/there/partitions/5/records"
                }) {
            var response = http.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(404);
            assertThat(response.headers().firstValue("Content-Type"))
                    .hasValue("application/problem+json");
        }
    }

    @Test
    void aLineStreamDeliversNewRecords() throws Exception {
        addTopic("lines", 1);
        try (var lines =
                open("/topics/lines/records?from=earliest", "Accept", "application/x-ndjson")) {
            assertThat(lines.readLine())
                    .startsWith("{\"topic\":\"lines\",")
                    .contains("\"value\":0");
            post("lines", "1");
            assertThat(lines.readLine()).contains("\"offset\":1,").contains("\"value\":1");
        }
    }

    @Test
    void aLimitEndsTheStream() throws Exception {
        addTopic("limited", 3);
        var response =
                http.get(
                        "/topics/limited/records?from=earliest&limit=2",
                        "Accept",
                        "application/x-ndjson");
        assertThat(response.body().lines()).hasSize(2);
    }

    @Test
    void anEventStreamResumesAfterTheLastEventId() throws Exception {
        addTopic("events", 3);
        try (var events = open("/topics/events/sse", "Last-Event-ID", "events:0=1")) {
            assertThat(events.readLine()).isEqualTo("retry: 2000");
            assertThat(events.readLine()).isEqualTo("id: " + gateway.inToken("events") + ":0=1");
            assertThat(next(events, "id: ")).isEqualTo("id: " + gateway.inToken("events") + ":0=2");
            assertThat(events.readLine()).isEqualTo("event: record");
            assertThat(events.readLine()).startsWith("data: {").contains("\"offset\":1,");
            assertThat(next(events, "id: ")).isEqualTo("id: " + gateway.inToken("events") + ":0=3");
            assertThat(next(events, "event: ")).isEqualTo("event: record");
            assertThat(next(events, "event: ")).isEqualTo("event: caught_up");
        }
    }

    @Test
    void anEventStreamHasAnIdBeforeItsFirstRecord() throws Exception {
        addTopic("quiet", 5);
        try (var events = open("/topics/quiet/sse")) {
            assertThat(next(events, "id: ")).isEqualTo("id: " + gateway.inToken("quiet") + ":0=5");
        }
    }

    @Test
    void anEventStreamReportsADeletedPosition() throws Exception {
        addTopic("gone", 4);
        gateway.cluster().deleteRecordsBefore(HttpProbe.partition("gone"), 3);
        try (var events = open("/topics/gone/sse?last_event_id=gone:0=1")) {
            assertThat(next(events, "event: ")).isEqualTo("event: reset");
            assertThat(events.readLine()).contains("\"from\":1,\"to\":3");
            assertThat(next(events, "id: ")).isEqualTo("id: " + gateway.inToken("gone") + ":0=4");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "overtaken-first, records?from=earliest",
        "overtaken-last, records?from=-3",
        "overtaken-since, records?from=2001-01-01T00:00:00Z",
        "overtaken-ordered, records?order=time",
        "overtaken-partition, partitions/0/records"
    })
    void aPageStartsAfterRecordsThatAreDeletedBeforeItsFetch(String topic, String path)
            throws Exception {
        addTopic(topic, 4);
        deleteAtNextFetch(topic, 3);

        var page = http.get("/topics/" + topic + "/" + path);

        assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
        assertThat(page.body()).containsOnlyOnce("\"offset\":").contains("\"offset\":3");
    }

    @ParameterizedTest
    @CsvSource({
        "passed-token, records?from=passed-token:0=1",
        "passed-offset, partitions/0/records?offset=1"
    })
    void aPageReportsADeletedPosition(String topic, String path) throws Exception {
        addTopic(topic, 4);
        deleteAtNextFetch(topic, 3);

        assertThat(http.get("/topics/" + topic + "/" + path).statusCode()).isEqualTo(416);
    }

    private static void deleteAtNextFetch(String topic, long offset) {
        Uuid id = WireIds.wire(gateway.cluster().image().topic(topic).id());
        var isDue = new AtomicBoolean(true);
        gateway.cluster()
                .intercept(
                        FetchRequestData.class,
                        (request, onward) -> {
                            if (request.topics().stream()
                                            .anyMatch(each -> each.topicId().equals(id))
                                    && isDue.getAndSet(false)) {
                                gateway.cluster()
                                        .deleteRecordsBefore(HttpProbe.partition(topic), offset);
                            }
                            return onward.get();
                        });
    }

    @Test
    void aFilterReturnsOnlyMatchingRecords() throws Exception {
        addTopic("filtered", 0);
        post("filtered", "{\"a\":{\"b\":1}}");
        post("filtered", "{\"a\":{\"b\":2}}");
        try (var lines =
                open(
                        "/topics/filtered/records?from=earliest&filter=/a/b=2",
                        "Accept",
                        "application/x-ndjson")) {
            assertThat(lines.readLine()).contains("\"offset\":1,");
        }
        assertThat(http.get("/topics/filtered/sse?filter=what=").statusCode()).isEqualTo(400);
    }

    @Test
    void anInvalidPositionIsABadRequest() throws Exception {
        addTopic("positions", 0);
        assertThat(http.get("/topics/positions/records?from=soon").statusCode()).isEqualTo(400);
        assertThat(http.get("/topics/positions/records?limit=0").statusCode()).isEqualTo(400);
        assertThat(http.get("/topics/positions/sse", "Last-Event-ID", "x").statusCode())
                .isEqualTo(400);
    }

    @Test
    void aCrossOriginPageCanNeitherWriteNorRead() throws Exception {
        addTopic("private", 1);
        String[] page = {"Origin", "http://page.example", "Content-Type", "text/plain"};
        var rejected = http.post("/topics/private/records", "x", page);
        assertThat(rejected.statusCode()).isEqualTo(403);
        assertThat(rejected.body()).contains("taffrail.gateway.allowed-origins");
        assertThat(http.get("/topics/private/sse?ack=auto&group=g", page).statusCode())
                .isEqualTo(403);
        assertThat(http.records("private")).doesNotContain("\"offset\":1,");
        assertThat(http.get("/topics/private/records", page).headers().map())
                .doesNotContainKey("access-control-allow-origin");
    }

    @Test
    void invalidProxyHeadersAreRejectedBeforeAnythingIsWritten() throws Exception {
        addTopic("garbled", 1);
        for (String header : List.of("X-Forwarded-Prefix", "X-Forwarded-Port")) {
            var rejected = http.post("/topics/garbled/records", "x", header, "a b");
            assertThat(rejected.statusCode()).isEqualTo(400);
            assertThat(rejected.body()).contains(header, "a b");
        }
        assertThat(http.records("garbled")).doesNotContain("\"offset\":1,");
    }

    @Test
    void aPageOfAnAllowedOriginCanReadResponses() throws Exception {
        addTopic("shared", 1);
        String page = "https://app.example.com";
        for (String api : List.of("/topics/shared/records", "/v3/clusters", "/consumers/g")) {
            var before =
                    http.send(
                            "OPTIONS",
                            api,
                            BodyPublishers.noBody(),
                            "Origin",
                            page,
                            "Access-Control-Request-Method",
                            "POST",
                            "Access-Control-Request-Headers",
                            "content-type,kafka-key");
            assertThat(before.statusCode()).isEqualTo(200);
            assertThat(before.headers().firstValue("Access-Control-Allow-Origin")).hasValue(page);
            assertThat(before.headers().firstValue("Access-Control-Allow-Headers").orElseThrow())
                    .contains("kafka-key");
        }
        var read = http.get("/topics/shared/records", "Origin", page);
        assertThat(read.headers().firstValue("Access-Control-Allow-Origin")).hasValue(page);
        assertThat(read.headers().firstValue("Access-Control-Expose-Headers").orElseThrow())
                .contains("Kafka-Next");
    }

    @Test
    void optionsListsTheMethodsEvenForOriginsThatAreNotAllowed() throws Exception {
        addTopic("optional", 0);
        for (String api : List.of("/topics/optional/records", "/v3/clusters")) {
            var response =
                    http.send(
                            "OPTIONS",
                            api,
                            BodyPublishers.noBody(),
                            "Origin",
                            "http://page.example",
                            "Access-Control-Request-Method",
                            "POST");
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("Allow").orElseThrow()).contains("GET");
            assertThat(response.headers().map()).doesNotContainKey("access-control-allow-origin");
        }
    }

    private static BufferedReader open(String path, String... headers)
            throws IOException, InterruptedException {
        var request = http.request("GET", path, BodyPublishers.noBody(), headers);
        var response = HttpProbe.CLIENT.send(request, BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    /** The next line with the prefix. */
    private static String next(BufferedReader lines, String start) throws IOException {
        String line = lines.readLine();
        while (line != null && !line.startsWith(start)) {
            line = lines.readLine();
        }
        return String.valueOf(line);
    }

    private static void addTopic(String name, int records)
            throws IOException, InterruptedException {
        gateway.cluster().addTopic(name, 1);
        for (int i = 0; i < records; i++) {
            post(name, Integer.toString(i));
        }
    }

    private static void post(String topic, String value) throws IOException, InterruptedException {
        assertThat(http.post("/topics/" + topic + "/records", value).statusCode()).isEqualTo(201);
    }
}
