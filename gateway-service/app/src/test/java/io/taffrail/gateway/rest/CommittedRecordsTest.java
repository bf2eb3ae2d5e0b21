package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every API returns only committed transactional records, unless the client requests uncommitted
 * ones too.
 */
@Tag("slow")
class CommittedRecordsTest {

    private static final Pattern VALUE = Pattern.compile("\"value\":\"(\\w+)\"");
    private static final String V2 = "application/vnd.kafka.v2+json";
    private static final String JSON_V2 = "application/vnd.kafka.json.v2+json";
    private static final long OPEN_PRODUCER = 3;
    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() throws Exception {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
        gateway.cluster().addTopic(CoordinatedTopics.TRANSACTION_STATE, 1);
        fill("mixed");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /** Offsets 4 and 5 are markers, and an open transaction blocks consumers from offset 6. */
    private static void fill(String topic) throws Exception {
        gateway.cluster().addTopic(topic, 1);
        http.post("/topics/" + topic + "/records", "before");
        write(topic, 1, "committed");
        write(topic, 2, "aborted");
        http.post("/topics/" + topic + "/records", "after");
        end(topic, 1, true);
        end(topic, 2, false);
        write(topic, OPEN_PRODUCER, "open");
        http.post("/topics/" + topic + "/records", "behind");
    }

    private static void write(String topic, long producer, String text) {
        gateway.cluster().appendInTransaction(new TopicPartition(topic, 0), producer, text);
    }

    private static void end(String topic, long producer, boolean isCommitted) {
        gateway.cluster().endTransaction(new TopicPartition(topic, 0), producer, isCommitted);
    }

    private static List<String> values(String body) {
        return VALUE.matcher(body).results().map(found -> found.group(1)).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "records?,application/json",
        "records?order=time,application/json",
        "records?search=%22e%22,application/json",
        "records?to=latest,application/x-ndjson",
        "records?search=%22e%22,text/event-stream",
        "partitions/0/records?offset=0,application/json"
    })
    void aReadReturnsCommittedRecordsUnlessItRequestsAll(String path, String type)
            throws Exception {
        String url = "/topics/mixed/" + path;
        var committed = http.get(url, "Accept", type);
        assertThat(committed.statusCode()).as(committed.body()).isEqualTo(200);
        assertThat(values(committed.body())).containsExactly("before", "committed", "after");
        assertThat(values(http.get(url + "&isolation=committed", "Accept", type).body()))
                .containsExactly("before", "committed", "after");
        assertThat(values(http.get(url + "&isolation=uncommitted", "Accept", type).body()))
                .containsExactly("before", "committed", "aborted", "after", "open", "behind");
    }

    @Test
    void positionsAdvancePastMarkersAndTailReadsCountRecords() throws Exception {
        assertThat(http.get("/topics/mixed/records?from=mixed:0=3").body())
                .contains(
                        "\"value\":\"after\"", "\"next\":\"" + gateway.inToken("mixed") + ":0=6\"");
        assertThat(http.get("/topics/mixed/records?from=mixed:0=4").body())
                .startsWith("{\"records\":[],\"next\":\"" + gateway.inToken("mixed") + ":0=6\"}");
        assertThat(values(http.get("/topics/mixed/records?from=-2").body()))
                .containsExactly("committed", "after");
        assertThat(values(http.get("/topics/mixed/records?from=-3&isolation=uncommitted").body()))
                .containsExactly("after", "open", "behind");
    }

    @Test
    void anOffsetWithoutACommittedRecordReportsThePossibleCauses() throws Exception {
        var hidden = http.get("/topics/mixed/partitions/0/records/6");
        assertThat(hidden.statusCode()).isEqualTo(404);
        assertThat(hidden.body()).contains("offsets 0 to 7", "open or aborted transaction");
        assertThat(http.get("/topics/mixed/partitions/0/records/6?isolation=uncommitted").body())
                .contains("\"value\":\"open\"");
        assertThat(http.get("/topics/mixed/partitions/0/offsets").body())
                .isEqualTo("{\"beginning_offset\":0,\"end_offset\":6}");
        assertThat(http.get("/topics/mixed/partitions/0/offsets?isolation=uncommitted").body())
                .isEqualTo("{\"beginning_offset\":0,\"end_offset\":8}");
    }

    @Test
    void aReadByOffsetWaitsForTheTransactionBeforeItsRecord() throws Exception {
        fill("location");
        var request =
                http.request(
                        "GET", "/topics/location/partitions/0/records/7", BodyPublishers.noBody());
        gateway.cluster().holdOffsets();
        var record = HttpProbe.CLIENT.sendAsync(request, BodyHandlers.ofString());
        await().until(() -> gateway.cluster().heldOffsetCount() > 0);
        end("location", OPEN_PRODUCER, true);
        gateway.cluster().releaseOffsets();

        assertThat(values(record.join().body())).containsExactly("behind");
    }

    @Test
    void aMarkerDoesNotEndALongPoll() throws Exception {
        fill("waiting");
        var request =
                http.request(
                        "GET",
                        "/topics/waiting/records?from=waiting:0=4&wait=20",
                        BodyPublishers.noBody());
        var page = HttpProbe.CLIENT.sendAsync(request, BodyHandlers.ofString());
        end("waiting", OPEN_PRODUCER, true);
        assertThat(values(page.join().body())).containsExactly("open", "behind");
    }

    @Test
    void aSocketGetsATransactionWhenItIsCommitted() throws Exception {
        fill("socket");
        String from = "/topics/socket/ws?from=earliest";
        try (var committed = SocketProbe.open(gateway, from);
                var all = SocketProbe.open(gateway, from + "&isolation=uncommitted")) {
            for (String value : List.of("before", "committed", "after")) {
                assertThat(values(committed.hear("record"))).containsExactly(value);
            }
            for (String value : List.of("before", "committed", "aborted", "after", "open")) {
                assertThat(values(all.hear("record"))).containsExactly(value);
            }
            end("socket", OPEN_PRODUCER, true);
            assertThat(values(committed.hear("record"))).containsExactly("open");
            assertThat(values(committed.hear("record"))).containsExactly("behind");
        }
    }

    @Test
    void aSubscribeFrameCanSetTheIsolationLevel() throws Exception {
        try (var probe = SocketProbe.open(gateway, "/ws")) {
            String frame = "{\"type\":\"subscribe\",\"id\":\"%s\",\"topics\":[\"mixed\"],%s}";
            probe.say(frame.formatted("a", "\"from\":\"earliest\""));
            assertThat(probe.hear("subscribed")).contains("\"end\":6");
            assertThat(values(probe.hear("records"))).hasSize(3);
            probe.say(frame.formatted("b", "\"from\":\"mixed:0=6\",\"isolation\":\"uncommitted\""));
            assertThat(probe.hear("subscribed")).contains("\"end\":8");
            assertThat(values(probe.hear("records"))).containsExactly("open", "behind");
            probe.say(frame.formatted("c", "\"isolation\":\"some\""));
            assertThat(probe.hear("error")).contains("committed or uncommitted");
        }
    }

    /**
     * The marker arrives after the member has received its records, and is committed as consumed.
     */
    @Test
    void aGroupCommitsPastMarkersSoThatItsLagBecomesZero() throws Exception {
        gateway.cluster().addTopic("grouped", 1);
        write("grouped", 1, "committed");
        end("grouped", 1, true);
        try (var probe =
                SocketProbe.open(gateway, "/topics/grouped/ws?ack=auto&group=g&from=earliest")) {
            assertThat(values(probe.hear("record"))).containsExactly("committed");
            write("grouped", 2, "aborted");
            end("grouped", 2, false);
            write("grouped", OPEN_PRODUCER, "open");
            var partition = new TopicPartition("grouped", 0);
            await().until(() -> {
                Map<TopicPartition, Long> committed = gateway.groups().committed("g");
                return committed.getOrDefault(partition, 0L) == 4;
            });
        }
        String cluster = gateway.cluster().image().clusterId();
        assertThat(http.get("/v3/clusters/" + cluster + "/consumer-groups/g/lags").body())
                .contains("\"log_end_offset\":4", "\"lag\":0");
    }

    @Test
    void aV2ConsumerUsesItsIsolationLevel() throws Exception {
        assertThat(polled("one", "{\"format\":\"json\",\"auto.offset.reset\":\"earliest\"}"))
                .contains("\"offset\":3", "\"offset\":1")
                .doesNotContain("\"offset\":2");
        assertThat(
                        polled(
                                "two",
                                "{\"format\":\"json\",\"auto.offset.reset\":\"earliest\",\"isolation.level\":\"read_uncommitted\"}"))
                .contains("\"offset\":2", "\"offset\":7");
        var rejected =
                http.post("/consumers/three", "{\"isolation.level\":\"some\"}", "Content-Type", V2);
        assertThat(rejected.body()).contains("read_committed or read_uncommitted");
    }

    private static String polled(String group, String settings) throws Exception {
        String path = "/consumers/" + group;
        var made = http.post(path, settings, "Content-Type", V2);
        String instance =
                path
                        + "/instances/"
                        + made.body().replaceAll(".*\"instance_id\":\"([^\"]+).*", "$1");
        http.post(
                instance + "/assignments",
                "{\"partitions\":[{\"topic\":\"mixed\",\"partition\":0}]}",
                "Content-Type",
                V2);
        return http.get(instance + "/records?timeout=5000", "Accept", JSON_V2).body();
    }

    @Test
    void aTableReturnsTheLatestCommittedRecordWhileATransactionIsOpen() throws Exception {
        gateway.cluster().addTopic("prices", 1);
        gateway.cluster()
                .apply(
                        new ConfigChanged(
                                ConfigResource.topic("prices"), "cleanup.policy", "compact"));
        put("old");
        write("prices", 1, "apple");
        String key = "/topics/prices/table/apple";
        assertThat(http.get(key).body()).contains("\"value\":\"old\"");
        assertThat(http.get(key + "?isolation=uncommitted").body()).contains("\"value\":\"apple\"");
        assertThat(values(http.get("/topics/prices/table").body())).containsExactly("old");

        var undecided = put("new", "If-Match", "\"0-0\"");
        assertThat(undecided.statusCode()).as(undecided.body()).isEqualTo(409);
        assertThat(undecided.body()).contains("prices-0 from offset 1,", "retry");
        end("prices", 1, false);
        assertThat(put("new", "If-Match", "\"0-0\"").statusCode()).isEqualTo(200);

        write("prices", 2, "apple");
        end("prices", 2, true);
        var late = put("newer", "If-Match", "\"0-3\"");
        assertThat(late.statusCode()).as(late.body()).isEqualTo(412);
        assertThat(late.headers().firstValue("ETag").orElseThrow()).startsWith("\"0-4-");
        assertThat(http.get(key).body()).contains("\"value\":\"apple\"");
    }

    @Test
    void aKeyBehindAnotherKeysOpenTransactionIsNotReportedAsAbsentOrChanged() throws Exception {
        gateway.cluster().addTopic("stock", 1);
        gateway.cluster()
                .apply(
                        new ConfigChanged(
                                ConfigResource.topic("stock"), "cleanup.policy", "compact"));
        write("stock", 1, "other");
        String key = "/topics/stock/table/pear";
        var body = BodyPublishers.ofString("1");
        String tag = http.send("PUT", key, body).headers().firstValue("ETag").orElseThrow();

        assertThat(http.send("PUT", key, body, "If-Match", tag).statusCode()).isEqualTo(409);
        assertThat(http.send("DELETE", key, BodyPublishers.noBody()).statusCode()).isEqualTo(409);

        end("stock", 1, true);
        assertThat(http.send("PUT", key, body, "If-Match", tag).statusCode()).isEqualTo(200);
        assertThat(http.send("DELETE", key, BodyPublishers.noBody()).statusCode()).isEqualTo(200);
        assertThat(http.send("DELETE", key, BodyPublishers.noBody()).statusCode()).isEqualTo(404);
    }

    private static HttpResponse<String> put(String value, String... headers) throws Exception {
        return http.send(
                "PUT", "/topics/prices/table/apple", BodyPublishers.ofString(value), headers);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/topics/mixed/records",
                "/topics/mixed/sse",
                "/topics/mixed/records?search=e",
                "/topics/mixed/partitions/0/records/0",
                "/topics/mixed/partitions/0/offsets"
            })
    void anUnknownIsolationIsRejectedWithTheValidNames(String path) throws Exception {
        var rejected = http.get(path + (path.contains("?") ? "&" : "?") + "isolation=read");
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(rejected.body()).contains("isolation=read", "committed or uncommitted");
    }
}
