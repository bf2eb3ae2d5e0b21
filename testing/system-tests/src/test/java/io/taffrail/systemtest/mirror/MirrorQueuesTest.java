package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A standby's queues and webhooks follow the primary's, or its status says why they do not. */
@Tag("system")
class MirrorQueuesTest {

    private static final String TARGETS = "taffrail.gateway.webhook-targets";
    private static final String QUEUE = "/topics/jobs/queues/workers";
    private static final String WEBHOOKS = "/topics/jobs/webhooks";

    @TempDir Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private Standalone primaryNode;
    private Standalone standbyNode;
    private Clients primary;
    private Clients standby;

    @BeforeEach
    void start() throws Exception {
        primaryNode = start("primary");
        standbyNode = start("standby");
        primary = new Clients(primaryNode.bootstrapServers());
        standby = new Clients(standbyNode.bootstrapServers());
        primary.create("jobs", 1);
    }

    private Standalone start(String name) throws Exception {
        System.setProperty(TARGETS, "http://127.0.0.1:*");
        try {
            return Standalone.start(
                    new UpOptions(directory.resolve(name), 0, 0, "127.0.0.1", Map.of()));
        } finally {
            System.clearProperty(TARGETS);
        }
    }

    @AfterEach
    void stop() throws Exception {
        primary.close();
        standby.close();
        primaryNode.close();
        standbyNode.close();
        http.close();
    }

    @Test
    void aCopiedQueueDeliversNoJobsAndUndoesResetsUntilThePromotion() throws Exception {
        primary.write("jobs", 6);
        work(primaryNode, 2);
        // The primary's queue never starts in this partition.
        primary.admin.createPartitions(Map.of("jobs", NewPartitions.increaseTo(2))).all().get();
        try (var producer = primary.producer()) {
            producer.send(new ProducerRecord<>("jobs", 1, "key", "value")).get();
        }
        try (var _ = mirror()) {
            standby.awaitCopyOf(primary, "jobs");
            awaitQueues("current");
            assertThat(receiveInStandby()).contains("is mirrored", "--exclude-groups workers");
            standby.admin
                    .alterShareGroupOffsets(
                            "workers",
                            Map.of(
                                    new TopicPartition("jobs", 0),
                                    6L,
                                    new TopicPartition("jobs", 1),
                                    1L))
                    .all()
                    .get();
            soon().until(() -> standbyStartOffset() == 2);

            Map<String, Object> settings =
                    Map.of("bootstrap.servers", standby.servers, "group.id", "workers");
            var text = new StringDeserializer();
            try (var member = new KafkaShareConsumer<>(settings, text, text)) {
                member.subscribe(List.of("jobs"));
                soon().until(() -> {
                    assertThat(member.poll(Duration.ofMillis(100))).isEmpty();
                    return member.metrics().entrySet().stream()
                            .filter(each -> each.getKey().name().equals("fetch-total"))
                            .anyMatch(each -> (double) each.getValue().metricValue() > 3);
                });
                primary.admin
                        .alterShareGroupOffsets(
                                "workers", Map.of(new TopicPartition("jobs", 0), 3L))
                        .all()
                        .get();
                soon().until(() ->
                        member.poll(Duration.ofMillis(100)).isEmpty() && standbyStartOffset() == 3);
                awaitQueues("current");
            }
            awaitQueues("current");
        }
        assertThat(receiveInStandby()).as("without a mirror").contains("is mirrored");
        succeeds(standby.mirror("promote", "--force"));
        work(standbyNode, 4);
        assertThat(standbyStartOffset()).isEqualTo(6);
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aQueueThatIsLeftOutContinuesInTheStandby() throws Exception {
        primary.write("jobs", 3);
        work(primaryNode, 2);
        try (var _ = mirror()) {
            standby.awaitCopyOf(primary, "jobs");
            awaitQueues("current");
        }

        try (var _ = mirror("--exclude-groups", "workers")) {
            work(standbyNode, 1);
        }

        assertThat(call(standbyNode, "GET", QUEUE, "").path("accepted").asInt()).isEqualTo(3);
    }

    private String receiveInStandby() {
        return call(standbyNode, "POST", QUEUE + "/receive?limit=1&wait=3s", "").toString();
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aMirrorThatLagsBehindAnotherDoesNotMoveAQueueBack() throws Exception {
        try (var producer = primary.producer()) {
            // The rate also delays the reading of queues, so each batch takes only a second.
            for (int i = 0; i < 100; i++) {
                producer.send(new ProducerRecord<>("jobs", 0, "key", "x".repeat(10_000))).get();
            }
        }
        work(primaryNode, 99);
        try (var _ = mirror("--rate", "10kB", "--parallel", "1")) {
            soon().ignoreExceptions().until(() -> !standby.ends("jobs").isEmpty());
            try (var _ = mirror()) {
                soon().ignoreExceptions().until(() -> standbyStartOffset() == 99);
            }
            // A round begins with the settings, so the second change follows a whole round.
            for (int limit : List.of(8, 9)) {
                String setting = "\"share.delivery.count.limit\":\"" + limit + "\"";
                call(primaryNode, "PUT", QUEUE, "{\"configs\":{" + setting + "}}");
                soon().until(() ->
                        call(standbyNode, "GET", QUEUE, "").toString().contains(setting));
            }
            assertThat(standbyStartOffset()).isEqualTo(99);
        }
    }

    private long standbyStartOffset() throws Exception {
        return standby.admin
                .listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("workers")
                .get()
                .get(new TopicPartition("jobs", 0))
                .startOffset();
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aMirrorWithoutUsersRemovesTheWebhooksThatThePrimaryHasDeleted() throws Exception {
        List.of("deleted", "replaced", "kept").forEach(name -> putWebhook(name, "first"));
        try (var _ = mirror()) {
            soon().untilAsserted(() ->
                    assertThat(copiedWebhooks()).contains("deleted", "replaced", "kept"));
        }
        putWebhook("added", "first");
        call(primaryNode, "DELETE", WEBHOOKS + "/deleted", "");
        call(primaryNode, "DELETE", WEBHOOKS + "/replaced", "");
        putWebhook("replaced", "second");

        try (var _ = mirror("--without-users")) {
            soon().untilAsserted(() ->
                    assertThat(copiedWebhooks())
                            .contains("kept")
                            .doesNotContain("deleted", "replaced", "added"));
            awaitQueues("current");
        }
    }

    private MirrorProcess mirror(String... options) throws Exception {
        String line =
                "--source=%s -b %s %s"
                        .formatted(primary.servers, standby.servers, String.join(" ", options));
        return new MirrorProcess(directory, line.strip().split(" "));
    }

    /** The topic is empty, so nothing is sent. */
    private void putWebhook(String name, String path) {
        call(
                primaryNode,
                "PUT",
                WEBHOOKS + "/" + name,
                "{\"url\":\"%s/%s\"}".formatted(primaryNode.httpUrl(), path));
    }

    private String copiedWebhooks() {
        return call(standbyNode, "GET", WEBHOOKS, "").findValuesAsString("name").toString();
    }

    private void awaitQueues(String state) {
        soon().untilAsserted(() ->
                assertThat(standby.mirror("status").output()).containsPattern("queues +" + state));
    }

    /** Receives and acknowledges that many jobs. */
    private void work(Standalone node, int count) {
        for (int i = 0; i < count; i++) {
            JsonNode receipt =
                    soon().until(
                                    () ->
                                            call(
                                                            node,
                                                            "POST",
                                                            QUEUE + "/receive?limit=1&wait=3s",
                                                            "")
                                                    .at("/records/0/receipt"),
                                    JsonNode::isString);
            call(node, "POST", QUEUE + "/ack", "{\"receipts\":[" + receipt + "]}");
        }
    }

    private JsonNode call(Standalone node, String method, String path, String body) {
        var request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return JsonMapper.shared()
                .readTree(
                        http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                                .join()
                                .body());
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().pollDelay(Duration.ZERO).atMost(TIMEOUT);
    }
}
