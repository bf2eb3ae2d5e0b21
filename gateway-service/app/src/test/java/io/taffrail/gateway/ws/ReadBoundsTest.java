package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where pages, streams and subscriptions start and end. */
@Tag("slow")
class ReadBoundsTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static MemoryGateway gateway;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aPageStartsAtTheCommittedOffset() throws Exception {
        gateway.cluster().addTopic("paged", 1);
        write("paged", 0, 5);
        gateway.groups().commit("g", "", -1, Map.of(new TopicPartition("paged", 0), 3L)).join();
        assertThat(
                        JsonPath.<List<Integer>>read(
                                page("paged", "group=g&from=committed"), "$.records[*].offset"))
                .containsExactly(3, 4);
    }

    @Test
    void pagesServeEveryPartitionThatHasABacklog() throws Exception {
        gateway.cluster().addTopic("busy", 3);
        for (int partition = 0; partition < 3; partition++) {
            write("busy", partition, 100);
        }
        Set<Integer> served = new HashSet<>();
        String next = "earliest";
        for (int i = 0; i < 20; i++) {
            String page = page("busy", "limit=3&from=" + next);
            served.addAll(JsonPath.read(page, "$.records[*].partition"));
            next = JsonPath.read(page, "$.next");
        }
        assertThat(served).containsOnly(0, 1, 2);
    }

    @Test
    void aStreamWithAFutureEndWaitsForRecords() throws Exception {
        gateway.cluster().addTopic("future", 1);
        write("future", 0, 1);
        try (BufferedReader lines = lines("future", "to=2200-01-01&limit=2")) {
            assertThat(lines.readLine()).contains("\"offset\":0");
            write("future", 0, 2);
            assertThat(lines.readLine()).contains("\"offset\":1");
            assertThat(lines.readLine()).isNull();
        }
        try (BufferedReader lines = lines("future", "to=" + (Clock.system().nowMs() + 300))) {
            assertThat(lines.lines().filter(line -> !line.isBlank())).hasSize(3);
        }
    }

    @Test
    void linesThatEndBeforeTheirLimitAreAnIncompleteResponse() throws Exception {
        gateway.cluster().addTopic("short", 1);
        write("short", 0, 1);
        try (BufferedReader lines = lines("short", "from=earliest&limit=5")) {
            assertThat(lines.readLine()).contains("\"offset\":0");
            stop();
            assertThatThrownBy(lines::readLine).isInstanceOf(IOException.class);
        } finally {
            start();
        }
    }

    @Test
    void noRecordFollowsUnsubscribed() throws Exception {
        gateway.cluster().addTopic("left", 1);
        write("left", 0, 5_000);
        try (var probe = SocketProbe.open(gateway, "/ws")) {
            for (int i = 0; i < 20; i++) {
                probe.say(
                        "{\"type\":\"subscribe\",\"topics\":[\"left\"],\"from\":\"earliest\",\"batch\":{\"max\":1}}");
                probe.hear("records");
                probe.say("{\"type\":\"unsubscribe\"}");
                probe.hear("unsubscribed");
                probe.hearsNothingMore();
            }
        }
    }

    private static HttpRequest.Builder request(String topic, String query) {
        return HttpRequest.newBuilder(gateway.uri("/topics/" + topic + "/records?" + query));
    }

    private static String page(String topic, String query) throws Exception {
        return HTTP.send(request(topic, query).build(), BodyHandlers.ofString()).body();
    }

    private static BufferedReader lines(String topic, String query) throws Exception {
        HttpRequest request =
                request(topic, query).header("Accept", "application/x-ndjson").build();
        return new BufferedReader(
                new InputStreamReader(
                        HTTP.send(request, BodyHandlers.ofInputStream()).body(),
                        StandardCharsets.UTF_8));
    }

    private static void write(String topic, int partition, int count) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        for (int i = 0; i < count; i++) {
            writer.append(1_000, null, new byte[] {'1'}, List.of());
        }
        gateway.cluster()
                .produce(
                        new TopicPartition(topic, partition),
                        writer.build(),
                        ProduceAcks.ALL,
                        1_000)
                .join();
    }

    @Test
    void theHandshakeWaitsForTheStartPosition() throws Exception {
        gateway.cluster().addTopic("opened", 1);
        gateway.cluster().holdOffsets();
        try (var raw = RawSocket.connect(gateway, "/topics/opened/ws")) {
            try {
                await().until(() -> gateway.cluster().heldOffsetCount() > 0);
                assertThat(raw.available()).isZero();
            } finally {
                gateway.cluster().releaseOffsets();
            }
            assertThat(raw.head()).startsWith("HTTP/1.1 101");
            write("opened", 0, 1);
            assertThat(raw.readSkippingPings(0x81)).asString().contains("\"offset\":0,");
        }
    }

    @Test
    void aSubscriptionThatMustKeepUpDoesNotWaitForPongs() throws Exception {
        gateway.cluster().addTopic("live", 1);
        try (var raw = RawSocket.open(gateway, "/topics/live/ws?on_slow=close")) {
            raw.send(RawSocket.frame(0x8a, raw.read(0x89)));
            write("live", 0, 100);
            for (int i = 0; i < 100; i++) {
                assertThat(raw.readSkippingPings(0x81))
                        .asString()
                        .contains("\"offset\":" + i + ",");
            }
        }
    }
}
