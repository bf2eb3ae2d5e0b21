package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.text.JsonScanner;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Processing large bodies and pages in chunks does not affect the result. */
@Tag("slow")
class LongBodiesTest {

    private static final String[] NDJSON = {"Content-Type", "application/x-ndjson"};
    private static final int LINES = 30_000;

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

    /** Numbered lines, larger than one chunk. */
    private static String lines() {
        var lines = new StringBuilder();
        for (int i = 0; i < LINES; i++) {
            lines.append("{\"n\":")
                    .append(i)
                    .append(",\"text\":\"")
                    .repeat('x', 80)
                    .append("\"}\r\n");
        }
        return lines.toString();
    }

    @Test
    void eachLineOfALargeUploadHasItsResultInOrder() throws Exception {
        gateway.cluster().addTopic("long", 1);
        var response = http.post("/topics/long/records", lines(), NDJSON);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body())
                .startsWith("{\"results\":[{\"partition\":0,\"offset\":0,")
                .contains("},{\"partition\":0,\"offset\":" + (LINES - 1) + ",")
                .endsWith("],\"ok\":" + LINES + ",\"failed\":0}\n");
        String last = http.get("/topics/long/partitions/0/records?offset=" + (LINES - 1)).body();
        assertThat(last).contains("\"n\":" + (LINES - 1) + ",");
    }

    @Test
    void aLargeUploadWithAnInvalidLastLineWritesNothing() throws Exception {
        gateway.cluster().addTopic("bad", 1);
        var response = http.post("/topics/bad/records", lines() + "{\"n\":", NDJSON);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("line " + (LINES + 1));
        assertThat(http.records("bad")).startsWith("{\"records\":[],");
    }

    @Test
    void aClusterThatRejectsWritesIsTriedOnceForALargeUpload() throws Exception {
        gateway.cluster().addTopic("refusing", 1);
        gateway.cluster().rejectNext(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        var response = http.post("/topics/refusing/records", lines(), NDJSON);
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(response.body()).endsWith("],\"ok\":0,\"failed\":" + LINES + "}\n");
        assertThat(http.records("refusing")).startsWith("{\"records\":[],");
    }

    @Test
    void aLargePageIsCompleteInEveryFormat() throws Exception {
        gateway.cluster().addTopic("pages", 1);
        int count = 40;
        for (int i = 0; i < count; i++) {
            http.post("/topics/pages/records", i + "-" + "y".repeat(100_000));
        }
        String object = http.records("pages");
        assertIsJson(object);
        assertThat(object)
                .startsWith("{\"records\":[{\"topic\":\"pages\"")
                .contains("\"value\":\"0-y", "\"value\":\"" + (count - 1) + "-y")
                .contains("],\"next\":\"");
        var array = http.get("/topics/pages/partitions/0/records?offset=1&limit=" + (count - 2));
        assertIsJson(array.body());
        assertThat(array.body())
                .startsWith("[{")
                .endsWith("}]")
                .contains("\"value\":\"1-y", "\"value\":\"" + (count - 2) + "-y")
                .doesNotContain("\"value\":\"0-y", "\"value\":\"" + (count - 1) + "-y");
        String next = array.headers().firstValue("Kafka-Next").orElseThrow();
        assertThat(http.get("/topics/pages/records?from=" + next).body())
                .contains("\"value\":\"" + (count - 1) + "-y")
                .doesNotContain("\"value\":\"" + (count - 2) + "-y");
    }

    @Test
    void aBodyAboveTheTopicsLimitIsRejectedBeforeItIsRead() throws Exception {
        gateway.cluster().addTopic("small", 1);
        try (var socket = new Socket("localhost", gateway.port())) {
            String head =
                    "POST /topics/small/records HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2000000\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            var response =
                    new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(response.readLine()).startsWith("HTTP/1.1 413");
        }
    }

    @Test
    void aStreamMayHaveLongLines() throws Exception {
        gateway.cluster().addTopic("streamed", 1);
        byte[] body = ("z".repeat(300_000) + "\n").repeat(3).getBytes(StandardCharsets.UTF_8);
        var response =
                http.send(
                        "POST",
                        "/topics/streamed/records",
                        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)),
                        NDJSON);
        assertThat(response.body()).endsWith("{\"summary\":{\"ok\":3,\"failed\":0}}\n");
    }

    private static void assertIsJson(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int end = text.stripTrailing().length();
        assertThat(JsonScanner.isJson(bytes, 0, end)).as("whether the page is JSON").isTrue();
    }
}
