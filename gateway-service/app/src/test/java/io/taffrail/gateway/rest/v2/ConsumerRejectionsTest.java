package io.taffrail.gateway.rest.v2;

import static io.taffrail.gateway.rest.v2.ConsumerProbe.errorCode;
import static io.taffrail.gateway.rest.v2.ConsumerProbe.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The requests that the v2 consumer API rejects, with their error codes, and the input that it
 * tolerates.
 */
@Tag("slow")
class ConsumerRejectionsTest {

    private static MemoryGateway gateway;
    private static ConsumerProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of("taffrail.gateway.consumer-instance-timeout", "2s"));
        http = new ConsumerProbe(gateway);
        gateway.cluster().addTopic("known", 1);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static void assertRejected(HttpResponse<String> response, int status, int code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(errorCode(response)).isEqualTo(code);
    }

    @Test
    void invalidSettingsAreRejectedWithTheirErrorCode() throws Exception {
        String path = "/consumers/settings";
        assertRejected(http.post(path, "{\"format\":\"xml\"}"), 422, 42204);
        assertRejected(http.post(path, "{\"auto.offset.reset\":\"middle\"}"), 422, 42204);
        assertRejected(http.post(path, "{\"auto.commit.enable\":\"perhaps\"}"), 422, 42204);
        assertRejected(http.post(path, "{\"fetch.min.bytes\":-2}"), 400, 40001);
        assertRejected(http.post(path, "{\"consumer.request.timeout.ms\":\"0\"}"), 400, 40001);
        assertRejected(http.post(path, "no json"), 400, 400);
    }

    @Test
    void nullsNumbersBooleansAndUnknownFieldsAreAccepted() throws Exception {
        String body =
                "{\"name\":null,\"format\":null,\"auto.offset.reset\":null,"
                        + "\"enable.auto.commit\":true,\"fetch.min.bytes\":\"1\","
                        + "\"consumer.request.timeout.ms\":1000,\"isolation.level\":"
                        + "\"read_committed\",\"client.id\":{\"a\":[1]}}";
        for (String type : new String[] {"application/json", ConsumerProbe.V2, "text/plain"}) {
            var response = http.request("POST", "/consumers/lenient", body, "Content-Type", type);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
        assertThat(http.post("/consumers/lenient", "").statusCode()).isEqualTo(200);
    }

    @Test
    void aDuplicateNameIsRejected() throws Exception {
        http.consumer("names", "{\"name\":\"mine\"}");
        assertRejected(http.post("/consumers/names", "{\"name\":\"mine\"}"), 409, 40902);
    }

    @Test
    void unknownResourcesAre404() throws Exception {
        assertRejected(http.get("/consumers/none/instances/x/records"), 404, 40403);
        assertRejected(http.request("DELETE", "/consumers/none/instances/x", ""), 404, 40403);
        String path = http.consumer("missing", "{}");
        assertRejected(
                http.post(
                        path + "/assignments",
                        "{\"partitions\":[{\"topic\":\"known\",\"partition\":7}]}"),
                404,
                40402);
        assertRejected(
                http.post(
                        path + "/assignments",
                        "{\"partitions\":[{\"topic\":\"never\",\"partition\":0}]}"),
                404,
                40401);
        assertRejected(http.get(path + "/what"), 404, 404);
        assertThat(http.request("PUT", path + "/records", "").statusCode()).isEqualTo(405);
    }

    @Test
    void aPatternThatIsTooComplexIsRejectedAndChangesNothing() throws Exception {
        gateway.cluster().addTopic("warehouse_stock_movements_by_aisle_and_shelf", 1);
        String path = http.subscribed("complex", "known", "\"name\":\"c\"") + "/subscription";
        var response = http.post(path, "{\"topic_pattern\":\"(([a-z]+_?)+)+-old\"}");
        assertRejected(response, 422, 422);
        assertThat(response.body()).contains("too complex");
        assertThat(http.get(path).body()).isEqualTo("{\"topics\":[\"known\"]}");
    }

    @Test
    void subscriptionAndAssignmentsExcludeEachOther() throws Exception {
        String partitions = "{\"partitions\":[{\"topic\":\"known\",\"partition\":0}]}";
        String path = http.consumer("excluding", "{}");
        assertRejected(http.get(path + "/records"), 409, 40903);
        assertRejected(http.post(path + "/subscription", "{}"), 422, 422);
        assertRejected(
                http.post(path + "/subscription", "{\"topics\":[\"a\"],\"topic_pattern\":\"b\"}"),
                409,
                40903);
        http.post(path + "/subscription", "{\"topics\":[\"known\"]}");
        assertRejected(http.post(path + "/assignments", partitions), 409, 40903);
        http.request("DELETE", path + "/subscription", "");
        assertThat(http.post(path + "/assignments", partitions).statusCode()).isEqualTo(204);
        assertRejected(http.post(path + "/subscription", "{\"topics\":[\"known\"]}"), 409, 40903);
    }

    @Test
    void positionsOfUnassignedPartitionsAreRejected() throws Exception {
        gateway.cluster().addTopic("other", 1);
        String path = http.subscribed("seeking", "known", "\"consumer.request.timeout.ms\":100");
        assertRejected(
                http.post(
                        path + "/positions",
                        "{\"offsets\":[{\"topic\":\"other\",\"partition\":0,\"offset\":0}]}"),
                409,
                40903);
    }

    @Test
    void aFormatOtherThanTheConsumersIsNotAcceptable() throws Exception {
        String path = http.subscribed("accepting", "known", "\"name\":null");
        String binary = "application/vnd.kafka.binary.v2+json";
        assertRejected(http.request("GET", path + "/records", "", "Accept", binary), 406, 40601);
        assertRejected(http.request("GET", path + "/records", "", "Accept", "text/html"), 406, 406);
        for (String accept : new String[] {"*/*", "application/json", ConsumerProbe.V2}) {
            var response = http.request("GET", path + "/records?timeout=0", "", "Accept", accept);
            assertThat(response.statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aMissingOffsetWithoutAResetPolicyIsReportedUntilASeek() throws Exception {
        gateway.cluster().addTopic("unreset", 1);
        http.produce("unreset", "1");
        String path =
                http.consumer("unreset-g", "{\"auto.offset.reset\":\"none\",\"format\":\"json\"}");
        String partitions = "{\"partitions\":[{\"topic\":\"unreset\",\"partition\":0}]}";
        http.post(path + "/assignments", partitions);
        assertRejected(http.get(path + "/records?timeout=10000"), 409, 40903);
        assertThat(http.post(path + "/positions/beginning", partitions).statusCode())
                .isEqualTo(204);
        assertThat(values(http.get(path + "/records?timeout=10000"))).containsExactly(1);
    }

    @Test
    void anIdleInstanceExpiresAndLeavesItsGroup() throws Exception {
        String path = http.subscribed("idle", "known", "\"name\":\"idle\"");
        await().until(() -> gateway.groups().memberCount("idle") == 1);
        await().atMost(Duration.ofSeconds(15))
                .until(() -> gateway.groups().memberCount("idle") == 0);
        assertRejected(http.get(path + "/records"), 404, 40403);
    }

    @Test
    void theNumberOfInstancesIsLimited() throws Exception {
        try (MemoryGateway small =
                MemoryGateway.start(Map.of("taffrail.gateway.consumers-max", "2"))) {
            var probe = new ConsumerProbe(small);
            String path = probe.consumer("many", "{}");
            probe.consumer("many", "{}");
            var response = probe.post("/consumers/many", "{}");
            assertRejected(response, 429, 42901);
            assertThat(response.headers().firstValue("Retry-After")).isPresent();
            assertThat(response.body()).contains("taffrail.gateway.consumers-max");
            probe.request("DELETE", path, "");
            probe.consumer("many", "{}");
        }
    }
}
