package io.taffrail.systemtest.backup;

import static io.taffrail.systemtest.backup.RestoringClient.batch;
import static io.taffrail.systemtest.backup.RestoringClient.joined;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Partition;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.ScriptedMirror;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.clients.ServicesInProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What clients and operators see of a mirrored topic. The test takes the part of the mirror. */
@Tag("system")
class MirroredTopicTest {

    private static final String TARGETS = "taffrail.gateway.webhook-targets";
    private static final String V3 = "/v3/clusters/local";
    private static final String JSON = "-HContent-Type:application/json";
    private static final String READ_ONLY = "topic %s is mirrored and read-only";
    private static final String REMEDY = "taffrail mirror promote";

    /** Records at the offsets 1,000 and 1,005, between offsets that have none. */
    private static final ByteBuffer RECORDS =
            joined(
                    GapBatch.of(0, 999, -1, 5_000),
                    batch(1_000, 5_000, "a", "{\"n\":\"first\"}"),
                    GapBatch.of(1_001, 1_004, -1, 5_000),
                    batch(1_005, 7_000, "b", "{\"n\":\"second\"}"),
                    GapBatch.of(1_006, 1_006, -1, 7_000));

    @TempDir static Path directory;
    private static Standalone node;
    private static Admin admin;
    private static ScriptedMirror mirror;
    private static RestoringClient copier;

    @BeforeAll
    static void start() throws Exception {
        System.setProperty(TARGETS, "http://127.0.0.1:*");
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
                                            "100",
                                            "log.cleaner.backoff.ms",
                                            "100")));
        } finally {
            System.clearProperty(TARGETS);
        }
        admin = Admin.create(connection(Map.of()));
        mirror = new ScriptedMirror(connection(Map.of()));
        mirror.createStatusTopic();
        copier = new RestoringClient(node.kafkaPort());
        mirrored("orders", Map.of());
        mirrored("prices", Map.of("cleanup.policy", "compact"));
    }

    @AfterAll
    static void stop() {
        mirror.close();
        admin.close();
        node.close();
    }

    @Test
    void kafkaClientsReadItAndLookUpTimes() throws Exception {
        assertThat(read("orders", 0)).containsExactly("1000 5000 a", "1005 7000 b");
        assertThat(offset("orders", OffsetSpec.forTimestamp(0))).isEqualTo(1_000);
        assertThat(offset("orders", OffsetSpec.forTimestamp(5_001))).isEqualTo(1_005);
        assertThat(offset("orders", OffsetSpec.maxTimestamp())).isEqualTo(1_005);
        assertThat(offset("orders", OffsetSpec.latest())).isEqualTo(1_007);
        assertThat(
                        Program.run(
                                        "kcat",
                                        "-b",
                                        node.bootstrapServers(),
                                        "-C",
                                        "-t",
                                        "orders",
                                        "-e",
                                        "-q",
                                        "-f",
                                        "%o ")
                                .output())
                .isEqualTo("1000 1005 ");
    }

    @Test
    void kafkaJsAndLibrdkafkaCommitItsEnd() throws Exception {
        NodePackages.install();
        String script = NodePackages.DIRECTORY.resolve("drain.js").toString();
        assertThat(Program.run("node", script, node.bootstrapServers(), "orders").output())
                .contains("1000 1005");

        Program.run(
                "kcat",
                "-b",
                node.bootstrapServers(),
                "-o",
                "beginning",
                "-e",
                "-G",
                "kcat",
                "orders");
        assertThat(admin.listConsumerGroupOffsets("kcat").partitionsToOffsetAndMetadata().get())
                .extractingByKey(new TopicPartition("orders", 0))
                .extracting(OffsetAndMetadata::offset)
                .isEqualTo(1_007L);
    }

    @Test
    void everyHttpInterfaceReadsIt() {
        assertThat(curl("/topics/orders/partitions/0/records?offset=0"))
                .contains("first", "second");
        assertThat(curl("/topics/orders/records?partition=0&search=second"))
                .contains("1005")
                .doesNotContain("first");
        assertThat(
                        curl(
                                "/topics/orders/records?from=earliest&limit=2",
                                "-HAccept:text/event-stream"))
                .contains("first", "second");
        assertThat(curl("/topics/prices/table/b")).contains("second");
        assertThat(curl("/ui/v1/sql", JSON, "-d{\"sql\":\"select n from orders\"}"))
                .contains("first", "second");
        assertThat(curl("/topics/orders/queues/workers/receive?wait=30s", "-XPOST"))
                .contains("first");
        awaitFrames("/topics/orders/ws?from=earliest", null, "first", "second");
    }

    @Test
    void aWebhookDeliversIt() throws Exception {
        var bodies = new StringBuffer();
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    bodies.append(
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        server.start();
        try {
            String hook = "/topics/orders/webhooks/hook";
            assertThat(
                            curl(
                                    hook,
                                    "-XPUT",
                                    "-d{\"url\":\"http://127.0.0.1:%d/\"}"
                                            .formatted(server.getAddress().getPort())))
                    .endsWith("201");
            soon().untilAsserted(() -> assertThat(bodies).contains("first", "second"));
            curl(hook, "-XDELETE");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void kafkaProducersFailWithoutRetrying() throws Exception {
        // They would retry for a day.
        for (Map<String, Object> settings :
                List.<Map<String, Object>>of(
                        Map.of("enable.idempotence", false, "delivery.timeout.ms", 86_400_000),
                        Map.of("delivery.timeout.ms", 86_400_000),
                        Map.of("transactional.id", "writer", "delivery.timeout.ms", 86_400_000))) {
            try (var producer = producer(settings)) {
                boolean isTransactional = settings.containsKey("transactional.id");
                if (isTransactional) {
                    producer.initTransactions();
                    producer.beginTransaction();
                }
                assertThatThrownBy(producer.send(new ProducerRecord<>("orders", "x"))::get)
                        .hasCauseInstanceOf(PolicyViolationException.class)
                        .hasMessageContainingAll(READ_ONLY.formatted("orders"), REMEDY);
                if (isTransactional) {
                    producer.abortTransaction();
                }
            }
        }
        for (String isIdempotent : List.of("false", "true")) {
            Program kcat =
                    Program.runWithInput(
                            "x\n",
                            "kcat",
                            "-b",
                            node.bootstrapServers(),
                            "-P",
                            "-t",
                            "orders",
                            "-X",
                            "enable.idempotence=" + isIdempotent);
            assertThat(kcat.output()).contains("Policy violation");
            assertThat(kcat.exitCode()).isNotZero();
        }
        assertThat(offset("orders", OffsetSpec.latest())).isEqualTo(1_007);
    }

    @Test
    void everyHttpInterfaceRejectsWrites() throws Exception {
        String records = "/topics/prices/records";
        String v3 = V3 + "/topics/prices";
        for (String response :
                List.of(
                        curl(records + "?key=k", "-dx"),
                        curl(records + "?key=k", "-dx", "-HIdempotency-Key:1"),
                        curl(records + "?key=k", "-XDELETE"),
                        curl(records + "?mode=csv", "-da,b\n1,2"),
                        curl(records, "-HContent-Type:application/x-ndjson", "-d{}\n{}"),
                        curl("/topics/prices/table/a", "-XPUT", "-dx"),
                        curl("/topics/prices/table/c", "-XPUT", "-dx", "-HIf-None-Match:*"),
                        curl("/topics/prices/table/a", "-XDELETE"),
                        curl(
                                "/transactions",
                                "-d{\"records\":[{\"topic\":\"prices\",\"key\":\"k\",\"value\":1}]}"),
                        curl(
                                "/topics/prices",
                                "-HContent-Type:application/vnd.kafka.json.v2+json",
                                "-d{\"records\":[{\"key\":1,\"value\":1}]}"),
                        curl(v3 + "/records", JSON, "-d{\"value\":{\"type\":\"JSON\",\"data\":1}}"),
                        curl(v3 + "/records:delete", JSON, "-d{\"before\":\"latest\"}"),
                        curl(v3, JSON, "-XPATCH", "-d{\"partitions_count\":2}"),
                        curl(
                                V3 + "/topic-definitions/prices",
                                JSON,
                                "-XPUT",
                                "-d{\"name\":\"prices\",\"partitions\":2}"))) {
            assertThat(response).contains(READ_ONLY.formatted("prices"), REMEDY).endsWith("400");
        }
        awaitFrames("/topics/prices/produce", "x", READ_ONLY.formatted("prices"));
        assertThat(offset("prices", OffsetSpec.latest())).isEqualTo(1_007);
    }

    @Test
    void deadLettersWaitForThePromotionOfTheirTopic() throws Exception {
        mirrored("jobs", Map.of());
        mirror.create("dlq.jobs", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        String queue = "/topics/jobs/queues/failing";
        assertThat(
                        curl(
                                queue,
                                "-XPUT",
                                "-d{\"configs\":{\"errors.deadletterqueue.topic.name\":\"dlq.jobs\"}}"))
                .contains("dlq.jobs");
        String receipt =
                json(queue + "/receive?limit=1&wait=30s", "-XPOST")
                        .at("/records/0/receipt")
                        .toString();
        assertThat(curl(queue + "/reject", "-d{\"receipts\":[" + receipt + "]}")).contains("ok");

        soon().untilAsserted(() ->
                assertThat(curl(queue)).contains(READ_ONLY.formatted("dlq.jobs"), REMEDY));
        promote("dlq.jobs");
        soon().until(() -> offset("dlq.jobs", OffsetSpec.latest()) == 1);
    }

    @Test
    void aDefinitionNeitherPromotesNorCopiesTheMirror() {
        String definition = V3 + "/topic-definitions/orders";

        assertThat(
                        curl(
                                definition,
                                JSON,
                                "-XPUT",
                                "-d{\"name\":\"orders\",\"settings\":{\"min.insync.replicas\":\"1\"}}"))
                .endsWith("200");
        assertThat(curl(definition)).contains("min.insync.replicas").doesNotContain("mirror");
        assertThat(curl("/topics/orders/records", "-dx")).contains(REMEDY);
    }

    @Test
    void aToolThatManagesSettingsNeitherSeesNorDeletesItsState() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "prices");
        var deletion =
                new AlterConfigOp(
                        new ConfigEntry(MirrorConfigs.IN_PROGRESS, null),
                        AlterConfigOp.OpType.DELETE);

        assertThat(admin.describeConfigs(List.of(topic)).all().get().get(topic).entries())
                .filteredOn(each -> each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .extracting(ConfigEntry::name)
                .containsExactly("cleanup.policy");
        assertThatThrownBy(
                        admin.incrementalAlterConfigs(Map.of(topic, List.of(deletion))).all()::get)
                .hasMessageContaining("mirror promote --topics prices");
    }

    @Test
    void batchesStayUnchangedAndOnlyTheMirrorDeletesThemUntilThePromotion() throws Exception {
        mirror.create(
                "events",
                2,
                Map.of(
                        "retention.ms",
                        "1",
                        "max.message.bytes",
                        "100",
                        "message.timestamp.type",
                        "LogAppendTime"));
        ByteBuffer stamped = batch(0, 1, "stamped", "x".repeat(2 << 20));
        new BatchHeader().wrap(stamped, 0).stampLogAppendTime(4_000);
        soon().until(() ->
                copier.send("events", RECORDS, stamped).equals(List.of(Errors.NONE, Errors.NONE)));
        // Retention has run since then once it has emptied another topic.
        curl(
                V3 + "/topics",
                JSON,
                "-d{\"topic_name\":\"witness\",\"configs\":[{\"name\":\"retention.ms\",\"value\":\"1\"}]}");
        curl("/topics/witness/records", "-dx");
        soon().until(() -> offset("witness", OffsetSpec.earliest()) == 1);

        assertThat(read("events", 1)).containsExactly("0 4000 stamped");
        admin.deleteRecords(
                        Map.of(
                                new TopicPartition("events", 0),
                                RecordsToDelete.beforeOffset(1_003)))
                .all()
                .get();
        assertThat(read("events", 0)).containsExactly("1005 7000 b");

        promote("events");
        soon().until(() -> offset("events", OffsetSpec.earliest()) == 1_007);
        assertThat(copier.send("events", batch(1_007, 8_000, "late", "x")))
                .containsExactly(Errors.INVALID_TOPIC_EXCEPTION);
        try (var producer = producer(Map.of())) {
            assertThat(producer.send(new ProducerRecord<>("events", 0, "k", "v")).get().offset())
                    .isEqualTo(1_007);
        }
    }

    @Test
    void itIsCompactedAndKeepsATombstoneThatIsNewHere() throws Exception {
        mirrored(
                "state",
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "1000",
                        "min.cleanable.dirty.ratio",
                        "0"));
        copy("state", batch(1_007, 9_000, "a", null));
        copy("state", batch(1_008, 20_000, "c", "x"));

        soon().untilAsserted(() ->
                assertThat(read("state", 0))
                        .containsExactly("1005 7000 b", "1007 9000 a", "1008 20000 c"));
        assertThat(curl("/topics/state/table/a")).endsWith("404");
    }

    @Test
    void theRegistryServesAnotherRegistrysTopicAndContinuesItsIds() throws Exception {
        assertThat(curl("/schemas/ids/42")).endsWith("404");
        mirror.create("_schemas", 1, Map.of());
        String noop = "{\"keytype\":\"NOOP\",\"magic\":0}";
        String key = "{\"keytype\":\"SCHEMA\",\"subject\":\"%s\",\"version\":1,\"magic\":1}";
        String value =
                "{\"subject\":\"%s\",\"version\":1,\"id\":%d,\"schema\":\"\\\"%s\\\"\",\"deleted\":%b,\"offset\":3,\"ts\":1}";
        copy(
                "_schemas",
                joined(
                        batch(0, 1, noop, null),
                        batch(
                                1,
                                1,
                                "{\"keytype\":\"CONFIG\",\"subject\":null,\"magic\":0}",
                                "{\"compatibilityLevel\":\"FULL\"}"),
                        batch(
                                2,
                                1,
                                key.formatted("names-value"),
                                value.formatted("names-value", 42, "string", false)),
                        batch(
                                3,
                                1,
                                key.formatted("old-value"),
                                value.formatted("old-value", 57, "int", true)),
                        batch(
                                4,
                                1,
                                "{\"keytype\":\"DELETE_SUBJECT\",\"subject\":\"old-value\",\"magic\":0}",
                                "{\"subject\":\"old-value\",\"version\":1}"),
                        batch(5, 1, noop, null),
                        GapBatch.of(6, 9, -1, 1)));

        soon().untilAsserted(() -> assertThat(curl("/schemas/ids/42")).contains("string"));
        assertThat(curl("/subjects")).startsWith("[\"names-value\"]");
        assertThat(curl("/config")).contains("FULL");
        assertThat(register("names-value", "string"))
                .as("as a serializer does")
                .contains("\"id\":42");
        assertThat(register("sizes-value", "long"))
                .contains(READ_ONLY.formatted("_schemas"), REMEDY)
                .endsWith("422");

        promote("_schemas");
        soon().untilAsserted(
                        () -> assertThat(register("sizes-value", "long")).contains("\"id\":10058"));
    }

    @Test
    void theDashboardAndTheMetricsFollowTheReportsUntilThePromotion() throws Exception {
        // Sorts before the topics of the other tests, which have no reports.
        String topic = "a-standby";
        mirrored(topic, Map.of());
        String series = "{topic=\"a-standby\"} ";
        soon().untilAsserted(
                        () -> assertThat(metrics()).contains("taffrail_mirror_stopped" + series));
        assertThat(metrics()).doesNotContain("taffrail_mirror_lag_records" + series);

        soon().untilAsserted(() -> {
            long nowMs = System.currentTimeMillis();
            mirror.report(topic, nowMs, new Partition(1_010, 1_007, nowMs - 500, 0, 0, null));
            JsonNode shown = json("/ui/v1/topics/" + topic);
            assertThat(shown.get("mirror").toString())
                    .contains(
                            "\"state\":\"running\"", "\"lagRecords\":\"3\"", "\"lagSeconds\":0.5");
            assertThat(json("/ui/v1/mirror?q=" + topic).at("/items/0/mirror/lagRecords").asString())
                    .isEqualTo("3");
            assertThat(shown.at("/partitionsById/0/mirror/lagRecords").asString()).isEqualTo("3");
            assertThat(metrics())
                    .contains(
                            "taffrail_mirror_lag_records" + series + "3.0",
                            "taffrail_mirror_lag_seconds" + series + "0.5");
        });

        var gap = new Problem(Problem.Kind.GAP, "Offsets 5 to 9 are missing.");
        soon().untilAsserted(() -> {
            long nowMs = System.currentTimeMillis();
            mirror.report(topic, nowMs, new Partition(1_010, 1_007, nowMs - 90_000, 0, 0, gap));
            assertThat(curl("/ui/v1/overview"))
                    .contains(
                            "The mirror of a-standby reports a gap",
                            gap.text(),
                            "The mirror of a-standby is more than a minute behind");
            assertThat(metrics()).contains("taffrail_mirror_problems" + series + "1.0");
        });

        mirror.report(topic, new byte[] {99});
        soon().untilAsserted(() ->
                assertThat(curl("/ui/v1/overview")).contains("the status cannot be read"));

        mirror.reportProblem(topic, MirrorReport.Kind.GROUPS, "A group is not copied.");
        long earlierMs = System.currentTimeMillis() - 600_000;
        mirror.report(topic, earlierMs, new Partition(1_007, 1_007, earlierMs, 0, 0, null));
        soon().untilAsserted(() ->
                assertThat(
                                TaffrailCommand.run(
                                                "--http",
                                                node.httpUrl(),
                                                "-b",
                                                node.bootstrapServers(),
                                                "cluster",
                                                "health")
                                        .output())
                        .containsPattern("mirror of a-standby.* has stopped")
                        .contains("copy of group offsets is incomplete"));
        assertThat(json("/ui/v1/topics/" + topic).at("/mirror/lagSeconds").asDouble())
                .isGreaterThanOrEqualTo(600);

        promote(topic);
        soon().untilAsserted(() ->
                assertThat(curl("/ui/v1/overview") + metrics())
                        .doesNotContain("mirror of a-standby", "taffrail_mirror_stopped" + series));
    }

    @Test
    void aBackupOfTheStandbyRestoresWritableTopics() throws Exception {
        String backups = "file://" + directory.resolve("backups");
        mirror.report("prices", 0, Partition.NOT_KNOWN);
        Program backup =
                TaffrailCommand.run("-b", node.bootstrapServers(), "backup", "create", backups);
        assertThat(backup.exitCode()).as(backup.output()).isZero();

        try (Standalone other = Node.up(directory.resolve("restored"))) {
            Program restore =
                    TaffrailCommand.run("-b", other.bootstrapServers(), "restore", backups);
            assertThat(restore.exitCode()).as(restore.output()).isZero();
            String table = other.httpUrl() + "/topics/prices/table/";
            soon().untilAsserted(() ->
                    assertThat(Program.run("curl", "-s", table + "b").output()).contains("second"));
            assertThat(Program.run("curl", "-s", "-XPUT", "-dx", table + "c").output())
                    .contains("\"offset\":1007");
        }
    }

    @Test
    void aFollowerCatchesUpAndThenLeads() throws Exception {
        try (var services =
                        new ServicesInProcess(directory.resolve("replicated")).broker().broker();
                Admin cluster = services.admin()) {
            var partition = new TopicPartition("t", 0);
            Map<String, String> settings =
                    Map.of(
                            MirrorConfigs.IN_PROGRESS,
                            "true",
                            "retention.ms",
                            "1",
                            "max.message.bytes",
                            "100");
            cluster.createTopics(
                            List.of(new NewTopic("t", Map.of(0, List.of(1, 2))).configs(settings)))
                    .all()
                    .get();
            services.stopLast();
            var first =
                    new RestoringClient(
                            Integer.parseInt(services.bootstrapServers().split(":")[1]));
            ByteBuffer batches = joined(RECORDS, batch(1_007, 8_000, "large", "x".repeat(3 << 20)));
            soon().until(() -> first.send("t", batches).equals(List.of(Errors.NONE)));
            cluster.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1_003)))
                    .all()
                    .get();

            services.restartLastBroker();
            soon().until(() -> cluster.describeCluster().nodes().get().size() == 2);
            cluster.alterPartitionReassignments(
                            Map.of(
                                    partition,
                                    Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all()
                    .get();
            soon().until(() ->
                    cluster.listPartitionReassignments().reassignments().get().isEmpty());

            assertThat(read(services.bootstrapServers(), partition))
                    .containsExactly("1005 7000 b", "1007 8000 large");
            try (var producer =
                    new KafkaProducer<>(
                            Map.of(
                                    "bootstrap.servers",
                                    services.bootstrapServers(),
                                    "enable.idempotence",
                                    false),
                            new StringSerializer(),
                            new StringSerializer())) {
                assertThatThrownBy(producer.send(new ProducerRecord<>("t", "x"))::get)
                        .hasCauseInstanceOf(PolicyViolationException.class);
            }
        }
    }

    @Test
    void changesThatTheMirrorWouldUndoAreRejected() throws Exception {
        mirrored("copied", Map.of("segment.ms", "600000"));
        var partition = new TopicPartition("copied", 0);
        admin.alterConsumerGroupOffsets("fraud", Map.of(partition, new OffsetAndMetadata(1_000)))
                .all()
                .get();
        String settings = V3 + "/topics/copied/configs";
        String group = V3 + "/consumer-groups/fraud";
        for (String response :
                List.of(
                        curl(settings + "/retention.ms", JSON, "-XPUT", "-d{\"value\":\"7\"}"),
                        curl(settings + "/segment.ms?dry_run=true", "-XDELETE"),
                        curl(
                                V3 + "/topics/-/configs:alter",
                                JSON,
                                "-d{\"data\":[{\"topic_name\":\"copied\",\"configs\":[{\"name\":\"retention.ms\",\"value\":\"7\"}]}]}"),
                        curl(
                                V3 + "/topic-definitions/copied",
                                JSON,
                                "-XPUT",
                                "-d{\"name\":\"copied\",\"settings\":{}}"),
                        curl(group + "/offsets:reset?dry_run=true", JSON, "-d{\"to\":\"+1\"}"))) {
            assertThat(response).contains("is mirrored", "in the source cluster").endsWith("400");
        }
        for (String command :
                List.of(
                        "topic alter copied -c retention.ms=30d",
                        "group reset fraud --to latest --execute")) {
            Program run =
                    TaffrailCommand.run((command + " -b " + node.bootstrapServers()).split(" "));
            assertThat(run.output()).contains("is mirrored", "in the source cluster");
            assertThat(run.exitCode()).isNotZero();
        }
        assertThat(curl(group + "/offsets:reset?force=true", JSON, "-d{\"to\":\"1005\"}"))
                .as("for a group that only the standby has")
                .endsWith("200");
        assertThat(committed("fraud", partition)).isEqualTo(1_005);
        String forced =
                "group reset fraud --to 1001 --execute --force -b " + node.bootstrapServers();
        assertThat(TaffrailCommand.run(forced.split(" ")).exitCode()).isZero();
        assertThat(committed("fraud", partition)).isEqualTo(1_001);
        // The source may not have the group, so its deletion is only announced.
        assertThat(
                        List.of(
                                curl(group + "/offsets/copied?dry_run=true", "-XDELETE"),
                                curl(group + "?dry_run=true", "-XDELETE"),
                                Program.run(
                                                "../taffrail",
                                                "group",
                                                "delete",
                                                "fraud",
                                                "--dry-run",
                                                "-b",
                                                node.bootstrapServers())
                                        .output()))
                .allMatch(each -> each.contains("the mirror copies it again"));
        assertThat(curl(settings + "/segment.ms", JSON, "-XPUT", "-d{\"value\":\"600000\"}"))
                .as("the value that it already has")
                .endsWith("204");
        assertThat(
                        curl(
                                settings + "/min.insync.replicas?dry_run=true",
                                JSON,
                                "-XPUT",
                                "-d{\"value\":\"1\"}"))
                .contains("If the source sets min.insync.replicas")
                .endsWith("200");
        soon().untilAsserted(() -> {
            JsonNode shown = json("/ui/v1/groups/fraud");
            assertThat(shown.get("measured").asBoolean()).isTrue();
            assertThat(shown.get("mirroredTopics").toString()).contains("copied");
            assertThat(shown.get("standing").isNull()).isTrue();
        });

        promote("copied");
        soon().untilAsserted(() -> assertThat(curl(group, "-XDELETE")).endsWith("204"));
    }

    @Test
    void theStatusTopicIsInternalAndProtected() throws Exception {
        assertThat(admin.listTopics().names().get()).doesNotContain(MirrorStatus.TOPIC);
        assertThatThrownBy(admin.deleteTopics(List.of(MirrorStatus.TOPIC)).all()::get)
                .hasCauseInstanceOf(InvalidTopicException.class);
        assertThat(curl("/topics/__mirror_status/records?key=k", "-dx"))
                .contains("only `taffrail mirror` can write");
    }

    @Test
    void aUserWithAllPermissionsCannotDoWhatTheMirrorDoes() throws Exception {
        try (var site =
                new SecuredSite(
                        directory.resolve("secured"),
                        Map.of("allow.everyone.if.no.acl.found", "true"))) {
            site.call("PUT", V3 + "/users/eve", "{'password':'" + SecuredNode.PASSWORD + "'}");
            Map<String, Object> ofAdmin = new HashMap<>();
            site.kafka(SecuredNode.ADMIN)
                    .forEach((name, value) -> ofAdmin.put(name.toString(), value));
            try (var other = new ScriptedMirror(ofAdmin);
                    var root = Admin.create(ofAdmin);
                    var eve = Admin.create(site.kafka("eve"));
                    var producer =
                            new KafkaProducer<>(
                                    site.kafka("eve"),
                                    new StringSerializer(),
                                    new StringSerializer())) {
                other.createStatusTopic();
                other.create("t", 1, Map.of());
                other.report("t", 0, Partition.NOT_KNOWN);
                var purge = Map.of(new TopicPartition("t", 0), RecordsToDelete.beforeOffset(0));
                var grow = Map.of("t", NewPartitions.increaseTo(2));

                assertThatThrownBy(eve.deleteRecords(purge).all()::get)
                        .hasCauseInstanceOf(PolicyViolationException.class);
                assertThatThrownBy(eve.createPartitions(grow).all()::get)
                        .hasMessageContaining(REMEDY);
                assertThatThrownBy(
                                producer.send(new ProducerRecord<>(MirrorStatus.TOPIC, "k", "v"))
                                        ::get)
                        .hasMessageContaining("only `taffrail mirror`");
                root.deleteRecords(purge).all().get();
                root.createPartitions(grow).all().get();
            }
        }
    }

    private static void mirrored(String topic, Map<String, String> settings) throws Exception {
        mirror.create(topic, 1, settings);
        copy(topic, RECORDS);
    }

    private static void copy(String topic, ByteBuffer batches) {
        soon().untilAsserted(
                        () -> assertThat(copier.send(topic, batches)).containsExactly(Errors.NONE));
    }

    private static void promote(String topic) throws Exception {
        Program promotion =
                TaffrailCommand.run(
                        "mirror",
                        "promote",
                        "--force",
                        "--topics",
                        topic,
                        "-b",
                        node.bootstrapServers());
        assertThat(promotion.exitCode()).as(promotion.output()).isZero();
    }

    private static String register(String subject, String type) {
        return curl(
                "/subjects/" + subject + "/versions",
                JSON,
                "-d{\"schema\":\"\\\"" + type + "\\\"\"}");
    }

    private static Map<String, Object> connection(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", node.bootstrapServers());
        return all;
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(
                connection(settings), new StringSerializer(), new StringSerializer());
    }

    private static long committed(String group, TopicPartition partition) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition)
                .offset();
    }

    private static long offset(String topic, OffsetSpec spec) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
    }

    private static List<String> read(String topic, int number) {
        return read(node.bootstrapServers(), new TopicPartition(topic, number));
    }

    /** The offset, timestamp and key of each committed record. */
    private static List<String> read(String brokers, TopicPartition partition) {
        List<String> records = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                brokers,
                                "isolation.level",
                                "read_committed",
                                "fetch.max.wait.ms",
                                10),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(each ->
                                records.add(
                                        each.offset() + " " + each.timestamp() + " " + each.key()));
            }
        }
        return records;
    }

    /** The response's body, followed by its status. */
    private static String curl(String path, String... options) {
        return Program.run(
                        Stream.concat(
                                        Stream.of(
                                                "curl",
                                                "-sS",
                                                "-m60",
                                                "-w%{http_code}",
                                                node.httpUrl() + path),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .output();
    }

    private static JsonNode json(String path, String... options) {
        String response = curl(path, options);
        assertThat(response).endsWith("200");
        return JsonMapper.shared().readTree(response.substring(0, response.length() - 3));
    }

    private static String metrics() {
        return curl("/actuator/prometheus");
    }

    private static void awaitFrames(String path, String sent, String... expected) {
        var frames = new StringBuffer();
        var listener =
                new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(
                            WebSocket socket, CharSequence text, boolean isLast) {
                        frames.append(text);
                        socket.request(1);
                        return null;
                    }
                };
        try (var client = HttpClient.newHttpClient()) {
            WebSocket socket =
                    client.newWebSocketBuilder()
                            .buildAsync(
                                    URI.create("ws://127.0.0.1:" + node.httpPort() + path),
                                    listener)
                            .join();
            try {
                if (sent != null) {
                    socket.sendText(sent, true).join();
                }
                soon().untilAsserted(() -> assertThat(frames).contains(expected));
            } finally {
                socket.abort();
            }
        }
    }

    private static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO).pollInSameThread().atMost(Duration.ofMinutes(1));
    }
}
