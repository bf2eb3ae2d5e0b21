package io.taffrail.gateway.rest.v2;

import static io.taffrail.gateway.rest.v2.ConsumerProbe.errorCode;
import static io.taffrail.gateway.rest.v2.ConsumerProbe.values;
import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.kernel.metadata.Endpoint;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two gateways behind a load balancer without session affinity. */
@Tag("slow")
class OtherGatewayTest {

    private static MemoryGateway one;
    private static MemoryGateway two;
    private static ConsumerProbe atOne;
    private static ConsumerProbe atTwo;

    @BeforeAll
    static void start() {
        one = MemoryGateway.start(Map.of("taffrail.gateway.node-id", "1000"));
        two = MemoryGateway.start(Map.of("taffrail.gateway.node-id", "1001"));
        register(two, 1000, one.port());
        register(one, 1001, two.port());
        atOne = new ConsumerProbe(one);
        atTwo = new ConsumerProbe(two);
    }

    @AfterAll
    static void stop() {
        one.close();
        two.close();
    }

    private static void register(MemoryGateway at, int id, int port) {
        at.cluster().addGateway(id, new Endpoint("HTTP", "localhost", port));
    }

    @Test
    void anInstanceIsFoundThroughAnyGateway() throws Exception {
        one.cluster().addTopic("found", 1);
        atOne.produce("found", "1", "2");
        String path =
                atOne.consumer(
                        "far",
                        "{\"name\":\"c\",\"format\":\"json\","
                                + "\"auto.offset.reset\":\"earliest\"}");
        assertThat(atTwo.post(path + "/subscription", "{\"topics\":[\"found\"]}").statusCode())
                .isEqualTo(204);
        var records = atTwo.get(path + "/records?timeout=10000");
        assertThat(values(records)).containsExactly(1, 2);
        assertThat(records.headers().firstValue("Kafka-Batch")).hasValue("1");
        assertThat(atTwo.post(path + "/offsets", "").statusCode()).isEqualTo(200);
        String requested = "{\"partitions\":[{\"topic\":\"found\",\"partition\":0}]}";
        assertThat(atTwo.request("GET", path + "/offsets", requested).body())
                .contains("\"offset\":2");
        assertThat(atTwo.request("DELETE", path, "").statusCode()).isEqualTo(204);
        var gone = atTwo.get(path + "/records");
        assertThat(gone.statusCode()).isEqualTo(404);
        assertThat(errorCode(gone)).isEqualTo(40403);
    }

    @Test
    void anErrorOfTheOtherGatewayIsForwardedUnchanged() throws Exception {
        String path = atOne.consumer("refused", "{\"name\":\"c\"}");
        var response = atTwo.get(path + "/records");
        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(errorCode(response)).isEqualTo(40903);
    }

    @Test
    void aNameIsUniqueAcrossGateways() throws Exception {
        atOne.consumer("everywhere", "{\"name\":\"mine\"}");
        var response = atTwo.post("/consumers/everywhere", "{\"name\":\"mine\"}");
        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(errorCode(response)).isEqualTo(40902);
    }

    @Test
    void anUnreachableGatewayIsARetriableError() throws Exception {
        try (MemoryGateway third =
                MemoryGateway.start(Map.of("taffrail.gateway.node-id", "1002"))) {
            int closedPort;
            try (var free = new ServerSocket(0)) {
                closedPort = free.getLocalPort();
            }
            register(third, 1003, closedPort);
            var response = new ConsumerProbe(third).get("/consumers/g/instances/c/records");
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
            assertThat(response.body()).contains("gateway 1003");
        }
    }

    @Test
    void anInstancesUrlUsesTheLoadBalancersAddress() throws Exception {
        var response =
                atOne.request(
                        "POST",
                        "/consumers/a%20b",
                        "{\"name\":\"c d\"}",
                        "X-Forwarded-Proto",
                        "https",
                        "X-Forwarded-Host",
                        "kafka.example.com");
        String uri = JsonPath.read(response.body(), "$.base_uri");
        assertThat(uri).isEqualTo("https://kafka.example.com/consumers/a%20b/instances/c%20d");
    }

    @Test
    void aForwardedPollEndsWhenItsClientDisconnects() throws Exception {
        one.cluster().addTopic("abandoned", 1);
        String path = atOne.subscribed("abandoned", "abandoned", "\"name\":\"c\"");
        var _ = atTwo.abandon(path + "/records?timeout=60000");
        // This poll would time out behind one that is still waiting.
        assertThat(values(atOne.get(path + "/records?timeout=0"))).isEmpty();
    }
}
