package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One subscriber of many partitions shares a few connections to the broker. */
@Tag("system")
class WideSubscriptionTest {

    private static final int PARTITIONS = 300;

    @Test
    @Timeout(120)
    void everyRecordArrivesOverAFewConnections(@TempDir Path data) throws Exception {
        try (Standalone node = Node.up(data);
                var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            try (var admin =
                    Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort()))) {
                admin.createTopics(List.of(new NewTopic("wide", PARTITIONS, (short) 1)))
                        .all()
                        .get();
            }
            String topic = node.httpUrl() + "/topics/wide";
            var stream = http.send(get(topic + "/sse"), BodyHandlers.ofInputStream());
            assertThat(stream.statusCode()).isEqualTo(200);
            try (var events =
                    new BufferedReader(
                            new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
                next(events, "event: caught_up");
                for (int partition = 0; partition < PARTITIONS; partition += 13) {
                    // Some are larger than a partition's share of a fetch.
                    String value = "v".repeat(partition % 2 == 0 ? 10 : 400_000);
                    var post =
                            HttpRequest.newBuilder(
                                            URI.create(topic + "/records?partition=" + partition))
                                    .header("Content-Type", "text/plain")
                                    .POST(HttpRequest.BodyPublishers.ofString(value));
                    assertThat(http.send(post.build(), BodyHandlers.ofString()).statusCode())
                            .isEqualTo(201);
                    assertThat(next(events, "data: {\"topic"))
                            .contains("\"partition\":" + partition + ",\"offset\":0,", value);
                }

                double[] connections =
                        http.send(
                                        get(node.httpUrl() + "/actuator/prometheus"),
                                        BodyHandlers.ofLines())
                                .body()
                                .filter(line ->
                                        line.startsWith("taffrail_connections{")
                                                && line.contains("broker"))
                                .mapToDouble(line ->
                                        Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                                .toArray();
                // Four for reading, and those for producing and administration.
                assertThat(connections).hasSize(1);
                assertThat(connections[0]).isLessThanOrEqualTo(12);
            }
        }
    }

    private static HttpRequest get(String url) {
        return HttpRequest.newBuilder(URI.create(url)).build();
    }

    private static String next(BufferedReader events, String prefix) {
        return events.lines().filter(line -> line.startsWith(prefix)).findFirst().orElseThrow();
    }
}
