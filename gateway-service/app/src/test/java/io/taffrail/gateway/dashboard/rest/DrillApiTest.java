package io.taffrail.gateway.dashboard.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.kernel.metadata.CanaryTopic;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A failover test as the dashboard runs it, in a cluster in memory. */
@Tag("slow")
class DrillApiTest {

    private MemoryGateway gateway;
    private HttpClient client;

    @BeforeEach
    void start() {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newHttpClient();
    }

    @AfterEach
    void stop() {
        client.close();
        gateway.close();
    }

    @Test
    void theReportHasBothLeadersAndTheGap() throws Exception {
        gateway.cluster().addBroker(2);
        gateway.cluster().addTopic(CanaryTopic.NAME, 1, List.of(1, 2));

        HttpResponse<String> response = drill();

        JsonNode report = JsonMapper.shared().readTree(response.body());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(report.at("/fromBroker").asInt()).isEqualTo(1);
        assertThat(report.at("/toBroker").asInt()).isEqualTo(2);
        assertThat(report.at("/gapMs").asDouble()).isPositive();
        assertThat(report.at("/arrivalsMs")).hasSize(report.at("/came").asInt());
    }

    @Test
    void aRejectedTestHasItsReason() throws Exception {
        HttpResponse<String> response = drill();

        JsonNode problem = JsonMapper.shared().readTree(response.body());
        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(problem.at("/detail").asString())
                .startsWith(
                        "__canary-0 has replicas [1], in-sync replicas [1] and leader 1: the test"
                                + " needs another in-sync replica on a broker that is up and not"
                                + " drained")
                .contains("taffrail cluster rebalance");
    }

    private HttpResponse<String> drill() throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri("/ui/v1/canary/drill"))
                        .POST(BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
    }
}
