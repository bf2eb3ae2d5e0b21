package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three joined nodes whose request timeouts exceed the clients', so that only the metadata can end
 * a wait.
 */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("failover")
@Timeout(900)
class LostNodeTest {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<GrowingNode> nodes = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private GrowingNode survivor;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        for (int number = 1; number <= 3; number++) {
            survivor = new GrowingNode(directory, number, false);
            nodes.add(survivor);
            survivor.environment.put("TAFFRAIL_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            String membership = number == 1 ? "--cluster" : "--join " + nodes.getFirst().http;
            survivor.up(
                    (membership
                                    + " --set taffrail.gateway.request-timeout=3m --set taffrail.gateway.delivery-timeout=6m")
                            .split(" "));
        }
        assertThat(
                        TaffrailCommand.run(
                                        ("cluster rebalance -r 3 --min-insync-replicas 2 --http "
                                                        + survivor.http)
                                                .split(" "))
                                .output())
                .contains("complete");
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        nodes.forEach(GrowingNode::close);
    }

    @Test
    void clientsOutlastOneFrozenNodeAndAreSentAwayByTheLastOne() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", survivor.kafka))) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(
                                            "shared",
                                            Map.of(
                                                    0,
                                                    List.of(1, 2, 3),
                                                    1,
                                                    List.of(2, 3, 1),
                                                    2,
                                                    List.of(3, 1, 2))),
                                    new NewTopic("own", Map.of(0, List.of(3)))))
                    .all()
                    .get();
        }
        List<String> written = writeEverywhere("before");

        nodes.getFirst().signal("STOP");
        written.addAll(writeEverywhere("during"));
        nodes.getFirst().signal("CONT");
        await().atMost(LIMIT).until(() -> logs().contains("broker 1 is in sync again"));

        assertThat(kcat("-C -q -e -t shared").lines()).containsExactlyInAnyOrderElementsOf(written);
        assertThat(logs().lines())
                .filteredOn(line -> line.matches(".*broker 1 at .* is fenced.*"))
                .hasSize(1);
        assertThat(logs()).doesNotContain("GrpcLogAppender", "IsrNegotiation");
        assertThat(kcat("-L -t shared")).contains("leader 3");

        nodes.subList(0, 2).forEach(each -> each.signal("STOP"));
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(kcat("-L -t shared"))
                                .contains("partition 2, leader -1")
                                .doesNotContain("leader 3"));
        assertThat(post("/topics/own/records", "kept", false).join().statusCode()).isEqualTo(201);
        assertThat(kcat("-C -q -e -t own").lines()).containsExactly("kept");
    }

    private List<String> writeEverywhere(String phase) {
        Map<String, CompletableFuture<HttpResponse<String>>> responses = new HashMap<>();
        for (int partition = 0; partition < 3; partition++) {
            for (String kind : List.of("plain", "leader", "keyed")) {
                String value = phase + "-" + kind + "-" + partition;
                responses.put(
                        value,
                        post(
                                "/topics/shared/records?partition="
                                        + partition
                                        + (kind.equals("leader") ? "&acks=1" : ""),
                                value,
                                kind.equals("keyed")));
            }
        }
        responses.forEach((value, response) ->
                assertThat(response.join().statusCode())
                        .as("%s: %s", value, response.join().body())
                        .isEqualTo(201));
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(kcat("-C -q -e -t shared")).contains(responses.keySet()));
        return new ArrayList<>(responses.keySet());
    }

    private CompletableFuture<HttpResponse<String>> post(
            String path, String value, boolean isKeyed) {
        var request =
                HttpRequest.newBuilder(URI.create(survivor.http + path))
                        .timeout(LIMIT)
                        .header("Content-Type", "text/plain")
                        .POST(BodyPublishers.ofString(value));
        return http.sendAsync(
                (isKeyed ? request.header("Idempotency-Key", value) : request).build(),
                BodyHandlers.ofString());
    }

    private String kcat(String options) {
        return Program.run(("kcat -b " + survivor.kafka + " " + options).split(" ")).output();
    }

    private String logs() throws IOException {
        return nodes.get(0).output() + nodes.get(1).output() + survivor.output();
    }
}
