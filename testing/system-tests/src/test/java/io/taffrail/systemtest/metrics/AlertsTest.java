package io.taffrail.systemtest.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.clients.ServicesInProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class AlertsTest {

    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final String[] SETTINGS = {
        "--taffrail.alerts.topic=alerts",
        "--taffrail.alerts.delay=0s",
        "--taffrail.alerts.lag=billing=1s,mailers=1s,audit=1s"
    };

    private final HttpClient http = HttpClient.newHttpClient();
    private String gateway;

    @Test
    void alertsFireOnceAndAreResolvedByTheNextGateway(@TempDir Path directory) throws Exception {
        try (var services =
                        new ServicesInProcess(
                                        directory,
                                        "--taffrail.controller.broker-defaults[offsets.topic.replication.factor]=1")
                                .broker()
                                .gateway(SETTINGS);
                var admin = services.admin()) {
            gateway = services.httpAddresses().getLast();
            admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1))).all().get();
            call("POST", "/topics/jobs/records", "job");
            await().atMost(WAIT)
                    .untilAsserted(() ->
                            assertThat(call("PUT", "/topics/jobs/queues/mailers", "{}").toString())
                                    .contains("\"ready\":1"));
            var jobs = new TopicPartition("jobs", 0);
            admin.alterConsumerGroupOffsets("billing", Map.of(jobs, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            awaitStatuses("group_lag", "billing", "firing");
            awaitStatuses("queue_lag", "mailers", "firing");

            admin.alterConsumerGroupOffsets("tuned", Map.of(jobs, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            String thresholds = "/v3/clusters/local/broker-configs/alerts.lag.ms";
            call("PUT", thresholds, "{\"value\":\"tuned=1\"}");
            awaitStatuses("group_lag", "tuned", "firing");
            call("PUT", thresholds, "{\"value\":\"tuned=3600000\"}");
            awaitStatuses("group_lag", "tuned", "firing", "resolved");

            services.broker().admin().close();
            admin.createTopics(List.of(new NewTopic("remote", Map.of(0, List.of(2))))).all().get();
            call("POST", "/topics/remote/records", "entry");
            admin.alterConsumerGroupOffsets(
                            "audit",
                            Map.of(new TopicPartition("remote", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            awaitStatuses("group_lag", "audit", "firing");
            // Without a delay, a broker is also down between its registration and its readiness.
            await().atMost(WAIT).until(() -> statuses("broker_down", "2").size() % 2 == 0);
            String[] down =
                    Stream.concat(statuses("broker_down", "2").stream(), Stream.of("firing"))
                            .toArray(String[]::new);
            services.stopLast();
            awaitStatuses("broker_down", "2", down);

            services.stopLast();
            gateway = services.gateway(SETTINGS).httpAddresses().getLast();
            admin.alterConsumerGroupOffsets("billing", Map.of(jobs, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            awaitStatuses("group_lag", "billing", "firing", "resolved");
            awaitStatuses("queue_lag", "mailers", "firing");

            JsonNode job = call("POST", "/topics/jobs/queues/mailers/receive?wait=30s", "");
            call(
                    "POST",
                    "/topics/jobs/queues/mailers/ack",
                    "{\"receipts\":[" + job.at("/records/0/receipt") + "]}");
            awaitStatuses("queue_lag", "mailers", "firing", "resolved");
            awaitStatuses("broker_down", "2", down);
            // Its partition is offline, so its lag is unknown.
            awaitStatuses("group_lag", "audit", "firing");
        }
    }

    private void awaitStatuses(String type, String subject, String... statuses) {
        await().atMost(WAIT)
                .untilAsserted(() ->
                        assertThat(statuses(type, subject)).as(type).containsExactly(statuses));
    }

    private List<String> statuses(String type, String subject) throws Exception {
        return call("GET", "/topics/alerts/records?from=earliest", "")
                .path("records")
                .valueStream()
                .map(record -> record.get("value"))
                .filter(alert -> alert.path("type").asString().equals(type))
                .filter(alert -> alert.path("subject").asString().equals(subject))
                .map(alert -> alert.get("status").asString())
                .toList();
    }

    private JsonNode call(String method, String path, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://" + gateway + path))
                        .method(method, BodyPublishers.ofString(body));
        if (path.startsWith("/v3")) {
            request.header("Content-Type", "application/json");
        }
        return JsonMapper.shared()
                .readTree(http.send(request.build(), BodyHandlers.ofString()).body());
    }
}
