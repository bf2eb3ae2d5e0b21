package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transcripts of the v2 REST proxy API, and errors that v2 and v3 share. */
@Tag("slow")
class ProxyTest {

    private static final String CLUSTER = "/v3/clusters/memory-cluster-id";
    private static final String JSON_V2 = "application/vnd.kafka.json.v2+json";
    private static final String BINARY_V2 = "application/vnd.kafka.binary.v2+json";
    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
        gateway.cluster().addTopic("proxied", 2);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void recordsInAnEnvelopeReturnTheirOffsets() throws Exception {
        gateway.cluster().addTopic("v2", 1);
        var response =
                http.post(
                        "/topics/v2",
                        "{\"records\":[{\"key\":null,\"value\":1,\"partition\":null},"
                                + "{\"value\":{\"a\":1},\"partition\":7}]}",
                        "Content-Type",
                        JSON_V2);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue("application/vnd.kafka.v2+json");
        assertThat(response.body())
                .startsWith("{\"offsets\":[{\"partition\":0,\"offset\":0,\"error_code\":null,")
                .contains("{\"partition\":null,\"offset\":null,\"error_code\":40402,");
    }

    @Test
    void binaryValuesRoundTrip() throws Exception {
        gateway.cluster().addTopic("binary", 1);
        http.post(
                "/topics/binary",
                "{\"records\":[{\"key\":\"aw==\",\"value\":\"_-8\"}]}",
                "Content-Type",
                BINARY_V2);
        var read = http.get("/topics/binary/partitions/0/records?offset=0", "Accept", BINARY_V2);
        assertThat(read.headers().firstValue("Content-Type")).hasValue(BINARY_V2);
        assertThat(read.body()).contains("\"key\":\"aw==\"").contains("\"value\":\"/+8=\"");
    }

    @Test
    void thePathMaySpecifyAPartition() throws Exception {
        var response =
                http.post(
                        "/topics/proxied/partitions/1",
                        "{\"records\":[{\"value\":\"x\"}]}",
                        "Content-Type",
                        JSON_V2);
        assertThat(response.body()).contains("\"partition\":1");
        var beyond =
                http.post(
                        "/topics/proxied/partitions/7",
                        "{\"records\":[{\"value\":\"x\"}]}",
                        "Content-Type",
                        JSON_V2);
        assertThat(beyond.statusCode()).isEqualTo(404);
        assertThat(beyond.body()).contains("40402");
    }

    @Test
    void anyOtherBodyIsRejectedWithTheCorrectEndpoint() throws Exception {
        for (String[] body :
                new String[][] {
                    {"text/plain", "x", "415"},
                    {JSON_V2, "[1]", "422"},
                    {JSON_V2, "{\"a\":1}", "422"}
                }) {
            var response = http.post("/topics/proxied", body[1], "Content-Type", body[0]);
            assertThat(response.statusCode()).hasToString(body[2]);
            assertThat(response.body()).contains("/topics/proxied/records");
        }
    }

    @Test
    void invalidJsonIsReportedWithItsPosition() throws Exception {
        String body = "{\"records\": [\n  {\"value\": 1,}\n]}";
        var response = http.post("/topics/proxied", body, "Content-Type", JSON_V2);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("line 2, column 15: unexpected comma before }");
    }

    @Test
    void anInvalidRecordIs422() throws Exception {
        for (String record :
                new String[] {
                    "1", "{\"value\":1,\"partition\":\"x\"}", "{\"key\":1,\"valeu\":1}"
                }) {
            var response =
                    http.post(
                            "/topics/proxied",
                            "{\"records\":[" + record + "]}",
                            "Content-Type",
                            JSON_V2);
            assertThat(response.statusCode()).isEqualTo(422);
            assertThat(response.body()).contains("record 0");
        }
    }

    @Test
    void topicsAndPartitionsAreDescribed() throws Exception {
        assertThat(http.get("/topics").body()).contains("\"proxied\"");
        assertThat(http.get("/topics/proxied").body())
                .startsWith("{\"name\":\"proxied\",\"configs\":{")
                .contains(
                        "\"partitions\":[{\"partition\":0,\"leader\":1,\"replicas\":[{\"broker\":1,");
        assertThat(http.get("/topics/proxied/partitions").body()).startsWith("[{\"partition\":0,");
        assertThat(http.get("/topics/proxied/partitions/1").body()).startsWith("{\"partition\":1,");
        assertThat(http.get("/topics/proxied/partitions/0/offsets").body())
                .isEqualTo("{\"beginning_offset\":0,\"end_offset\":0}");
        assertThat(http.get("/topics/proxied/partitions/2").statusCode()).isEqualTo(404);
        assertThat(http.get("/topics/nowhere").statusCode()).isEqualTo(404);
    }

    @Test
    void brokersAreListedByTheirIds() throws Exception {
        assertThat(http.get("/brokers", "Accept", "application/vnd.kafka.v2+json").body())
                .isEqualTo("{\"brokers\":[1]}");
    }

    @Test
    void errorsUseTheV2FormatUnlessTheClientRequestsAnother() throws Exception {
        var own = http.get("/topics/nowhere", "Accept", "application/vnd.kafka.v2+json");
        assertThat(own.headers().firstValue("Content-Type"))
                .hasValue("application/vnd.kafka.v2+json");
        assertThat(own.body()).startsWith("{\"error_code\":40401,\"message\":\"");
        var problem = http.get("/topics/nowhere", "Accept", "application/problem+json");
        assertThat(problem.body()).startsWith("{\"type\":");
        var plain = http.get("/topics/proxied/partitions/0", "Accept", "application/json");
        assertThat(plain.headers().firstValue("Content-Type")).hasValue("application/json");
    }

    @Test
    void unknownPathsAndMethodsAreErrors() throws Exception {
        assertThat(http.get("/topics/proxied/what").statusCode()).isEqualTo(404);
        var response = http.post("/topics", "x");
        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("Allow")).hasValue("GET");
    }

    @Test
    void anUnknownClusterStateIsNotReportedAsEmpty() throws Exception {
        gateway.cluster().hide(true);
        try {
            for (String path :
                    new String[] {
                        "/topics",
                        "/topics/t",
                        "/brokers",
                        "/v3/clusters",
                        CLUSTER,
                        CLUSTER + "/topics"
                    }) {
                var response = http.get(path);
                assertThat(response.statusCode()).as(path).isEqualTo(500);
                assertThat(response.headers().firstValue("Retry-After")).as(path).isPresent();
                assertThat(response.body())
                        .contains("\"error_code\":50003")
                        .contains("no controller has responded");
            }
            assertThat(http.get("/topics/t/records").statusCode())
                    .as("our own door")
                    .isEqualTo(503);
        } finally {
            gateway.cluster().hide(false);
        }
    }

    @Test
    void anUnmatchedRequestIsRejectedInItsApisFormat() throws Exception {
        var path = http.get(CLUSTER + "/nothing");
        assertThat(path.statusCode()).isEqualTo(404);
        assertThat(path.body())
                .startsWith("{\"error_code\":404,\"message\":\"There is no resource at");
        var method = http.send("PUT", CLUSTER + "/topics", BodyPublishers.ofString("{}"));
        assertThat(method.statusCode()).isEqualTo(405);
        assertThat(method.headers().firstValue("Allow"))
                .hasValueSatisfying(allowed -> assertThat(allowed).contains("GET", "POST"));
        assertThat(method.body()).startsWith("{\"error_code\":405,");
        for (String nowhere : List.of("/ui/v1/nothing", "/error")) {
            assertThat(http.get(nowhere).body())
                    .contains("\"status\":404", "\"error_code\":404", "no resource at " + nowhere);
        }
    }
}
