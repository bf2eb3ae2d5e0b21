package io.taffrail.systemtest.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Warnings and reports for unread records, beside healthy groups that must cause neither. All
 * subjects have records that are six days old, and the tests shorten their retention.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnreadRecordsTest {
    private static final String CLUSTER = "/v3/clusters/local";
    private static final String STORE = "taffrail.storage.url";
    private static final long DAY_MS = 86_400_000;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir static Path directory;
    private static Standalone node;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        System.setProperty(
                STORE, Files.createDirectories(directory.resolve("store")).toUri().toString());
        try {
            node =
                    Standalone.start(
                            new UpOptions(
                                    directory.resolve("data"),
                                    0,
                                    0,
                                    "127.0.0.1",
                                    Map.of(
                                            "log.retention.check.interval.ms",
                                            "300",
                                            "offsets.topic.num.partitions",
                                            "2",
                                            "transaction.state.log.num.partitions",
                                            "1",
                                            "share.coordinator.state.topic.num.partitions",
                                            "1",
                                            "group.initial.rebalance.delay.ms",
                                            "0",
                                            "remote.log.manager.task.interval.ms",
                                            "300")));
        } finally {
            System.clearProperty(STORE);
        }
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    @Order(1)
    void onlyGroupsThatAreAboutToLoseRecordsGetAWarning() throws Exception {
        // The default retention would wait for the queue.
        fill("orders", Map.of("retention.ms", Long.toString(7 * DAY_MS)));
        commit("ok-at-the-end", "orders", 100);
        commit("console-consumer-4711", "orders", 10);
        set(ConfigResource.Type.GROUP, "ok-muted", "unread.alerts.enable", "false");
        commit("ok-muted", "orders", 10);
        fill("held", Map.of("retention.groups", "ok-held"));
        commit("ok-held", "held", 10);
        fill("table", Map.of("cleanup.policy", "compact"));
        commit("ok-compacted", "table", 10);
        commit("billing", "orders", 10);
        commit("returning", "orders", 20);
        fill("sized", Map.of("retention.ms", "-1", "retention.bytes", "12000"));
        commit("ok-nearly-done", "sized", 90);
        commit("bulky", "sized", 0);
        String queue = "/topics/orders/queues/mailers";
        post(
                queue + "/reject",
                "{\"receipts\":["
                        + post(queue + "/receive?limit=1&wait=30s", "").at("/records/0/receipt")
                        + "]}");

        soon().untilAsserted(() ->
                assertThat(problems("unread_at_risk").map(each -> each.path("what").asString()))
                        .containsExactlyInAnyOrder(
                                "Group billing is about to lose records of orders",
                                "Group returning is about to lose records of orders",
                                "Group bulky is about to lose records of sized",
                                "Queue mailers is about to lose records of orders",
                                "Queue mailers is about to lose dead letters of orders"));
        assertThat(problems("unread_at_risk").toList().toString())
                .contains(
                        "90 uncommitted records. Retention can delete the oldest in 23 h",
                        "99 unfinished records",
                        "taffrail topic alter orders --keep-for billing",
                        "taffrail topic alter sized -c retention.bytes=-1");
        assertThat(losses()).isEmpty();
    }

    @Test
    @Order(2)
    void markersAndAbortedRecordsAreNoLoss() throws Exception {
        create("ledger", Map.of());
        try (var producer = producer(Map.of("transactional.id", "books"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "ledger", 1, 0);
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, "ledger", 20, 0);
            producer.abortTransaction();
        }
        commit("ok-before-markers", "ledger", 1);
        commit("auditor", "ledger", 0);
        expire("ledger", 23);
        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactly("Group auditor lost 1 uncommitted record of ledger"));

        admin.deleteTopics(List.of("ledger")).all().get();
        soon().until(() -> losses().isEmpty());
    }

    @Test
    @Order(3)
    void aLiveConsumerLosesOnlyWhatItHasNotFetched() throws Exception {
        fill("live", Map.of());
        commit("ok-trailing", "live", 0);
        commit("slow", "live", 40);
        try (var trailing = consumer("ok-trailing");
                var slow = consumer("slow");
                var late = consumer("ok-starts-at-the-end")) {
            for (var each : List.of(trailing, slow, late)) {
                each.subscribe(List.of("live"));
                readToTheEnd(each);
            }
            expire("live", 100);
            slow.seek(new TopicPartition("live", 0), 40);
            readToTheEnd(slow);
            for (var each : List.of(trailing, slow, late)) {
                each.commitSync();
            }
        }
        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactly("Group slow lost 60 uncommitted records of live"));
        assertThat(command("loss", "dismiss", "--group", "slow")).contains("dismissed: Group slow");
    }

    @Test
    @Order(4)
    void retentionIsReportedEverywhereButPurgesAndResetsAreNot() throws Exception {
        fill("purged", Map.of());
        commit("ok-purged", "purged", 10);
        post("/topics/purged/queues/ok-purged-queue/receive?limit=1&wait=30s", "");
        purge("purged", 100);
        // Kafka Streams purges what it has committed.
        fill("app-repartition", Map.of("retention.ms", "-1"));
        commit("ok-streams", "app-repartition", 50);
        purge("app-repartition", 50);
        commit("ok-reset", "orders", 10);
        commit("ok-reset", "orders", 100);

        expire("orders", 100);
        commit("returning", "orders", 100);
        commit("ok-rewound", "orders", 0);

        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactlyInAnyOrder(
                                "Group billing lost 90 uncommitted records of orders",
                                "Group returning lost 80 uncommitted records of orders",
                                "Queue mailers lost 99 unfinished records of orders",
                                "Queue mailers lost 1 dead letter of orders"));
        assertThat(problems("unread_lost").toList().toString()).contains("10 to 99 in partition 0");
        assertThat(command("group", "describe", "returning"))
                .contains("lost 80 uncommitted records of orders (partition 0: 20-99)");
        assertThat(get("/actuator/prometheus"))
                .containsPattern("taffrail_unread_lost_records\\{.*cause=\"uncommitted\".*} 170");
        soon().untilAsserted(() ->
                assertThat(get("/ui/v1/events?type=group"))
                        .contains("Group billing lost 90", "Report dismissed: Group slow"));
    }

    @Test
    @Order(5)
    void aReportAndADismissalSurviveARestart() throws Exception {
        command("loss", "dismiss", "--group", "billing");
        command("loss", "dismiss", "--group", "mailers");
        set(ConfigResource.Type.TOPIC, "orders", "retention.groups", "ok-named-afterwards");
        stop();
        start();
        // A new loss shows that the earlier deletions have been examined again.
        fill("later", Map.of());
        commit("next", "later", 99);
        expire("later", 100);
        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactlyInAnyOrder(
                                "Group returning lost 80 uncommitted records of orders",
                                "Group next lost 1 uncommitted record of later"));
        assertThat(command("loss", "list")).contains("returning", "partition 0: 20-99");
        command("loss", "dismiss", "--all");
    }

    @Test
    @Order(6)
    void aKafkaWriteBeyondTheRetentionIsReported() throws Exception {
        create("imported", Map.of());
        try (var producer = producer(Map.of())) {
            send(producer, "held", 1, 8);
            send(producer, "imported", 1, 300);
        }
        soon().untilAsserted(() ->
                assertThat(problems("late_write").map(each -> each.path("what").asString()))
                        .containsExactly("Topic imported received 1 record beyond its retention"));
    }

    @Test
    @Order(7)
    void aTieredTopicLosesRecordsOnlyWhenTheyLeaveTheStore() throws Exception {
        command("loss", "dismiss", "--all");
        fill("tiered", Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
        commit("ok-reads-the-store", "tiered", 10);
        commit("archiver", "tiered", 30);
        awaitOffset("tiered", OffsetSpec.earliestLocal(), 100);
        commit("ok-reads-the-store", "tiered", 100);
        expire("tiered", 100);
        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactly("Group archiver lost 70 uncommitted records of tiered"));
    }

    @Test
    @Order(8)
    void aHoldProtectsOnlyTheGroupsThatItNames() throws Exception {
        command("loss", "dismiss", "--all");
        commit("unnamed", "held", 4);
        expire("held", 10);
        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactly("Group unnamed lost 6 uncommitted records of held"));
    }

    @Test
    @Order(9)
    void aNamedGroupIsWatchedWithoutACommitOrASubscription() throws Exception {
        command("loss", "dismiss", "--all");
        fill(
                "awaited",
                Map.of(
                        "retention.groups",
                        "absent,moved,ok-done",
                        "retention.max.ms",
                        "" + 7 * DAY_MS));
        commit("ok-done", "awaited", 100);
        commit("moved", "awaited", 30);
        fill("elsewhere", Map.of());
        try (var moved = consumer("moved")) {
            moved.subscribe(List.of("elsewhere"));
            readToTheEnd(moved);
            soon().untilAsserted(() ->
                    assertThat(
                                    problems("unread_at_risk")
                                            .map(each -> each.path("what").asString())
                                            .filter(each -> each.endsWith("awaited")))
                            .containsExactlyInAnyOrder(
                                    "Group absent is about to lose records of awaited",
                                    "Group moved is about to lose records of awaited"));
        }
        set(ConfigResource.Type.TOPIC, "awaited", "retention.max.ms", "1");
        expire("awaited", 100);
        soon().untilAsserted(() ->
                assertThat(losses())
                        .containsExactlyInAnyOrder(
                                "Group absent lost 100 uncommitted records of awaited",
                                "Group moved lost 70 uncommitted records of awaited"));
    }

    @Test
    @Order(10)
    void aShortRetentionWithAutomaticCommitsIsNoLoss() throws Exception {
        command("loss", "dismiss", "--all");
        create("brief", Map.of("retention.ms", "3000"));
        var partition = new TopicPartition("brief", 0);
        commit("ok-automatic", "brief", 0);
        commit("stopped", "brief", 0);
        try (var producer = producer(Map.of());
                var live =
                        new KafkaConsumer<>(
                                Map.of(
                                        "bootstrap.servers",
                                        node.bootstrapServers(),
                                        "group.id",
                                        "ok-automatic"),
                                new StringDeserializer(),
                                new StringDeserializer())) {
            live.subscribe(List.of("brief"));
            soon().until(() ->
                    live.poll(Duration.ofMillis(100)).isEmpty()
                            && live.assignment().contains(partition));
            send(producer, "brief", 100, 0);
            readToTheEnd(live);
            awaitOffset("brief", OffsetSpec.earliest(), 100);
            soon().until(() -> !losses().isEmpty());
        }
        assertThat(losses()).containsExactly("Group stopped lost 100 uncommitted records of brief");
    }

    @Test
    @Order(11)
    void deadLettersAreAProblemUntilTheyAreRedrivenOrDismissed() throws Exception {
        create("jobs", Map.of());
        post("/topics/jobs/records", "1");
        // The second queue's letter follows the first one's in their shared dead-letter topic.
        for (String group : List.of("ok-redriven", "printers")) {
            String queue = "/topics/jobs/queues/" + group;
            JsonNode receipt =
                    post(queue + "/receive?limit=1&wait=30s", "").at("/records/0/receipt");
            post(queue + "/reject", "{\"receipts\":[" + receipt + "]}");
            soon().until(() -> get(queue).contains("\"dead_lettered\":1"));
            if (group.equals("ok-redriven")) {
                assertThat(post(queue + "/redrive", "").path("redriven").asInt()).isOne();
            }
        }

        soon().untilAsserted(() ->
                assertThat(lettersOfJobs())
                        .containsExactly("Queue printers has dead letters of jobs"));

        post("/topics/jobs/queues/printers/dismiss", "");
        soon().untilAsserted(() -> assertThat(lettersOfJobs()).isEmpty());
    }

    private static Stream<String> lettersOfJobs() throws Exception {
        return problems("dead_letters_waiting")
                .filter(each -> each.path("topic").asString().equals("jobs"))
                .map(each -> each.path("what").asString());
    }

    private static ConditionFactory soon() {
        return Awaitility.await().pollInSameThread().atMost(Duration.ofSeconds(60));
    }

    private static void create(String topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                .all()
                .get();
    }

    private static void fill(String topic, Map<String, String> settings) throws Exception {
        create(topic, settings);
        try (var producer = producer(Map.of())) {
            send(producer, topic, 100, 6);
        }
    }

    private static void send(
            KafkaProducer<String, String> producer, String topic, int count, int ageDays) {
        for (int i = 0; i < count; i++) {
            var _ =
                    producer.send(
                            new ProducerRecord<>(
                                    topic,
                                    0,
                                    System.currentTimeMillis() - ageDays * DAY_MS,
                                    "k",
                                    "v".repeat(100)));
        }
        producer.flush();
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", node.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String group) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        node.bootstrapServers(),
                        "group.id",
                        group,
                        "enable.auto.commit",
                        false),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static void readToTheEnd(KafkaConsumer<String, String> consumer) {
        soon().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return consumer.assignment().stream().anyMatch(each -> consumer.position(each) == 100);
        });
    }

    /** As in Kafka, the coordinator can learn of a new topic after the client. */
    private static void commit(String group, String topic, long offset) {
        var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset));
        soon().pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(
                        e -> e.getCause() instanceof UnknownTopicOrPartitionException)
                .untilAsserted(() -> admin.alterConsumerGroupOffsets(group, offsets).all().get());
    }

    private static void purge(String topic, long offset) throws Exception {
        admin.deleteRecords(
                        Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private static void set(ConfigResource.Type type, String name, String key, String value)
            throws Exception {
        admin.incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(type, name),
                                List.of(
                                        new AlterConfigOp(
                                                new ConfigEntry(key, value),
                                                AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static void expire(String topic, long endOffset) throws Exception {
        set(ConfigResource.Type.TOPIC, topic, "retention.ms", "1");
        awaitOffset(topic, OffsetSpec.earliest(), endOffset);
    }

    private static void awaitOffset(String topic, OffsetSpec which, long expected) {
        var partition = new TopicPartition(topic, 0);
        soon().until(() ->
                admin.listOffsets(Map.of(partition, which))
                                .partitionResult(partition)
                                .get()
                                .offset()
                        == expected);
    }

    private static List<String> losses() throws Exception {
        return JsonMapper.shared()
                .readTree(get(CLUSTER + "/losses"))
                .path("data")
                .valueStream()
                .map(each -> each.path("summary").asString())
                .toList();
    }

    private static Stream<JsonNode> problems(String type) throws Exception {
        return JsonMapper.shared()
                .readTree(get("/ui/v1/overview"))
                .at("/health/details")
                .valueStream()
                .filter(each -> each.path("type").asString().equals(type));
    }

    private static String command(String... words) {
        Program program =
                TaffrailCommand.run(
                        Stream.concat(Stream.of(words), Stream.of("--http", node.httpUrl()))
                                .toArray(String[]::new));
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }

    private static String get(String path) throws Exception {
        return call(HttpRequest.newBuilder(), path);
    }

    /** Returns the last line of the response. */
    private static JsonNode post(String path, String body) throws Exception {
        return JsonMapper.shared()
                .readTree(
                        call(
                                        HttpRequest.newBuilder()
                                                .header("Content-Type", "application/json")
                                                .POST(HttpRequest.BodyPublishers.ofString(body)),
                                        path)
                                .lines()
                                .toList()
                                .getLast());
    }

    private static String call(HttpRequest.Builder request, String path) throws Exception {
        var response =
                HTTP.send(
                        request.uri(URI.create(node.httpUrl() + path)).build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }
}
