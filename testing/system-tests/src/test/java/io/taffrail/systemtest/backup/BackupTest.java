package io.taffrail.systemtest.backup;

import static io.taffrail.systemtest.SecuredNode.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.taffrail.copy.backup.Backup;
import io.taffrail.copy.backup.BackupOptions;
import io.taffrail.copy.backup.Manifest;
import io.taffrail.copy.backup.Repository;
import io.taffrail.copy.backup.Secrets;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.objectstore.DirectoryStore;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Backs up a secured node that uses every feature, and restores it into a new one. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("swarm")
@Tag("copies")
class BackupTest {

    private static final String CLUSTER = "/v3/clusters/local";
    private static final String QUEUE = "/topics/jobs/queues/workers";
    private static final String WEBHOOKS = "taffrail.gateway.webhook-targets";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir static Path directory;

    private SecuredSite site;
    private String key;
    private String apiKey;
    private String inboundUrl;
    private List<String> orders;

    /** The target's URL, and its options. */
    List<String> target() {
        return List.of("file://" + directory.resolve("backups"));
    }

    String[] command(String words, String... more) {
        return Stream.of(List.of(words.split(" ")), target(), List.of(more))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    @BeforeAll
    void start() throws Exception {
        key =
                Files.writeString(
                                directory.resolve("key"),
                                "\uFEFFa key of more than sixteen characters\r\n")
                        .toString();
        System.setProperty(WEBHOOKS, "http://127.0.0.1:1");
        site = new SecuredSite(directory.resolve("original"), Map.of("log.retention.ms", "-1"));
        site.run("topic", "create", "orders", "jobs", "typed", "-p", "1");
        site.run("topic", "create", "old", "-p", "1");
        writeTransactions();
        site.call(
                "POST",
                "/subjects/typed-value/versions",
                "{'schema':'{\\'type\\':\\'record\\',\\'name\\':\\'T\\',\\'fields\\':[{\\'name\\':\\'n\\',\\'type\\':\\'int\\'}]}'}");
        site.call("POST", "/topics/typed/records", "{'n':7}", "Idempotency-Key", "once");
        for (int i = 0; i < 3; i++) {
            site.call("POST", "/topics/jobs/records", "{'job':" + i + "}");
        }
        List<JsonNode> jobs = receive(3);
        site.call("POST", QUEUE + "/ack", "{'receipts':[" + jobs.get(1).get("receipt") + "]}");
        site.call("PUT", CLUSTER + "/users/alice", "{'password':'" + SecuredNode.PASSWORD + "'}");
        site.run("acl", "add", "alice", "read", "--topic", "orders");
        site.run("quota", "set", "--user", "alice", "producer_byte_rate=1000");
        apiKey =
                JsonMapper.shared()
                        .readTree(
                                site.run(
                                        "api-key", "create", "--user", "alice", "--format", "json"))
                        .get("key")
                        .asString();
        site.run("webhook", "set", "jobs", "hook", "http://127.0.0.1:1/secret-path");
        JsonNode inbound = site.call("PUT", "/topics/jobs/inbound/in", "{'sender':'url'}");
        inboundUrl =
                inbound.get("path").asString()
                        + "?access_token="
                        + inbound.get("secret").asString();
    }

    private void writeTransactions() throws Exception {
        Properties settings = site.kafka(ADMIN);
        settings.putAll(Map.of("transactional.id", "orders", "compression.type", "zstd"));
        try (var producer =
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(site.kafka(ADMIN))) {
            producer.initTransactions();
            producer.beginTransaction();
            Stream.of("purged", "first")
                    .forEach(value -> producer.send(new ProducerRecord<>("orders", value)));
            producer.send(new ProducerRecord<>("old", 0, 1_000_000_000_000L, "key", "ancient"));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "second"));
            producer.commitTransaction();
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1))).all().get();
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(ORDERS, new OffsetAndMetadata(2, "note")))
                    .all()
                    .get();
        }
        orders =
                site.read(ADMIN, "orders").stream()
                        .filter(each -> !each.endsWith("aborted"))
                        .toList();
        assertThat(orders).containsExactly("1 first", "5 second");
    }

    private List<JsonNode> receive(int count) {
        List<JsonNode> jobs = new ArrayList<>();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> {
                    site.call("POST", QUEUE + "/receive?wait=1s&limit=10", "")
                            .get("records")
                            .forEach(jobs::add);
                    return jobs.size() >= count;
                });
        return jobs;
    }

    @AfterAll
    void stop() {
        System.clearProperty(WEBHOOKS);
        site.close();
    }

    @Test
    @Order(1)
    void aBackupNeedsASuperUserAndAKeyAndItsFailureIsReported() throws Exception {
        assertThat(site.runAs("alice", command("backup create", "--key-file", key)).output())
                .contains("User:alice is not authorized", "super.users");
        assertThat(
                        site.runAs(ADMIN, command("backup create", "--key-file", key + ".missing"))
                                .output())
                .contains("key.missing");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(site.runAs(ADMIN, "cluster", "health").output())
                                .contains("the backup is overdue"));
        assertThat(site.runAs(ADMIN, command("backup create")).output()).contains("--key-file");
        assertThat(
                        site.runAs(
                                        ADMIN,
                                        "topic",
                                        "alter",
                                        "orders",
                                        "-c",
                                        "restore.in.progress=true")
                                .output())
                .contains("cannot be set on an existing topic");
    }

    @Test
    @Order(2)
    void aSecondBackupUploadsOnlyNewRecordsAndOutlivesTheFirst() throws Exception {
        assertThat(site.run(command("backup create", "--key-file", key, "--dry-run")))
                .startsWith("would copy");
        JsonNode first =
                JsonMapper.shared()
                        .readTree(
                                site.run(
                                        command(
                                                "backup create",
                                                "--key-file",
                                                key,
                                                "--format",
                                                "json")));
        site.call("POST", "/topics/typed/records", "{'n':8}");
        JsonNode second =
                JsonMapper.shared()
                        .readTree(
                                site.run(
                                        command(
                                                "backup create",
                                                "--key-file",
                                                key,
                                                "--format",
                                                "json")));

        assertThat(second.get("uploaded_bytes").asLong())
                .isPositive()
                .isEqualTo(second.get("bytes").asLong() - first.get("bytes").asLong());
        assertThat(
                        TaffrailCommand.run(command("backup delete", first.get("id").asString()))
                                .output())
                .startsWith("deleted 1 backup and 0 objects");
        assertThat(TaffrailCommand.run(command("backup verify", "--key-file", key)).output())
                .contains(second.get("id").asString() + " is intact");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(site.runAs(ADMIN, "cluster", "health").output())
                                .doesNotContain("backup"));
        assertThat(site.call("GET", "/ui/v1/overview", "").get("lastBackupMs").asLong())
                .isEqualTo(Instant.parse(second.get("started_at").asString()).toEpochMilli());
    }

    @Test
    @Order(3)
    void oneTopicIsRestoredIntoTheRunningClusterWithoutTheKey() throws Exception {
        assertThat(site.runAs(ADMIN, command("restore", "--topic", "orders")).output())
                .contains("Topic orders exists");
        assertThat(site.runAs(ADMIN, command("restore", "--key-file", key)).output())
                .contains("The cluster is not empty");

        site.run(command("restore", "--topic", "orders", "--as", "copy"));
        site.run("topic", "delete", "orders");
        site.run(command("restore", "--topic", "orders"));

        assertThat(site.read(ADMIN, "copy")).isEqualTo(orders);
        assertThat(site.read(ADMIN, "orders")).isEqualTo(orders);
        assertThat(committed()).isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(2, "note")));
    }

    private Map<TopicPartition, OffsetAndMetadata> committed() throws Exception {
        try (Admin admin = Admin.create(site.kafka(ADMIN))) {
            return admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get();
        }
    }

    @Test
    @Order(4)
    void aNewClusterGetsEverything() throws Exception {
        site.close();
        site = new SecuredSite(directory.resolve("new"), Map.of());
        String wrongKey =
                Files.writeString(directory.resolve("wrong"), "another key of sixteen characters")
                        .toString();
        assertThat(site.runAs(ADMIN, command("restore", "--key-file", wrongKey)).output())
                .contains("does not decrypt");
        site.run(command("restore", "--key-file", key, "--dry-run"));
        assertThat(site.run("topic", "list")).isEmpty();

        site.run(command("restore", "--key-file", key));

        assertThat(site.read("alice", "orders")).isEqualTo(orders);
        assertThat(
                        site.send(
                                        "GET",
                                        "/topics/orders/records",
                                        "",
                                        "Authorization",
                                        "Bearer " + apiKey)
                                .statusCode())
                .isEqualTo(200);
        assertThat(
                        site.send(
                                        "GET",
                                        "/topics/jobs/records",
                                        "",
                                        "Authorization",
                                        "Bearer " + apiKey)
                                .statusCode())
                .isIn(403, 404);
        assertThat(site.run("quota", "list")).contains("alice", "producer_byte_rate");
        assertThat(committed()).isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(2, "note")));
        assertThat(receive(2)).extracting(job -> job.get("offset").asInt()).containsExactly(0, 2);
        assertThat(site.call("GET", "/topics/typed/records?from=earliest", "").get("records"))
                .extracting(each -> each.at("/value/n").asInt())
                .containsExactly(7, 8);
        assertThat(
                        site.send(
                                        "POST",
                                        "/topics/typed/records",
                                        "{'n':7}",
                                        "Idempotency-Key",
                                        "once")
                                .headers()
                                .firstValue("Idempotency-Replayed"))
                .hasValue("true");
        assertThat(
                        site.call(
                                        "POST",
                                        "/topics/typed/records",
                                        "{'n':9}",
                                        "Idempotency-Key",
                                        "new")
                                .toString())
                .contains("\"offset\":2");
        assertThat(
                        site.call("POST", "/subjects/other/versions", "{'schema':'\\'long\\''}")
                                .get("id")
                                .asInt())
                .isEqualTo(10_002);
        assertThat(site.run("webhook", "list")).contains("hook", "paused");
        assertThat(site.send("POST", inboundUrl, "event").statusCode()).isEqualTo(200);
        assertThat(site.run("topic", "describe", "old")).contains("retention.default.ms=-1");
        assertThat(site.read(ADMIN, "old")).containsExactly("0 ancient");
        assertThat(site.run(command("restore", "--key-file", key))).contains("nothing to do");
    }

    @Test
    @Order(5)
    void aRepeatedRestoreWritesWhatIsMissingAndKeepsLaterChanges() throws Exception {
        site.run("topic", "delete", "orders");
        site.run("quota", "set", "--user", "alice", "producer_byte_rate=2000");

        site.run(command("restore", "--key-file", key));

        assertThat(site.read(ADMIN, "orders")).isEqualTo(orders);
        assertThat(committed()).isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(2, "note")));
        assertThat(site.run("quota", "list")).contains("2000");
    }

    @Test
    @Order(6)
    void aBackupNoticesThatTheClusterReturnedToACopyOfItsData() throws Exception {
        site.close();
        FileSystemUtils.copyRecursively(
                directory.resolve("original"), directory.resolve("snapshot"));
        site = new SecuredSite(directory.resolve("original"), Map.of());
        site.call("POST", "/topics/old/records", "'lost'");
        try (Admin admin = Admin.create(site.kafka(ADMIN))) {
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(-1))).all().get();
        }
        site.run(command("backup create", "--key-file", key));
        site.close();
        site = new SecuredSite(directory.resolve("snapshot"), Map.of());
        site.call("POST", "/topics/old/records", "'kept'");

        site.run(command("backup create", "--key-file", key));
        site.run(command("restore", "--topic", "old", "--as", "again"));
        site.run(command("restore", "--topic", "orders", "--as", "unpurged"));

        assertThat(site.read(ADMIN, "again")).last().asString().contains("kept");
        assertThat(site.read(ADMIN, "unpurged")).isEqualTo(orders);
    }

    @Test
    @Order(7)
    void aBackupReadsTheOffsetsAgainIfTheClusterReturnsToACopyMeanwhile() throws Exception {
        site.close();
        FileSystemUtils.copyRecursively(
                directory.resolve("snapshot"), directory.resolve("earlier"));
        site = new SecuredSite(directory.resolve("snapshot"), Map.of());
        try (Admin admin = Admin.create(site.kafka(ADMIN))) {
            admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(6)))
                    .all()
                    .get();
        }
        Run run = Run.inRealTime(Limits.of(1, 60_000, 0));
        var repository = new Repository(new DirectoryStore(directory.resolve("meanwhile")), run);

        try (var cluster =
                new ReplacedDuring(run, "copying topics", directory.resolve("earlier"))) {
            Manifest created =
                    new Backup(
                                    cluster,
                                    repository,
                                    Secrets.of("a key of more than sixteen characters"),
                                    BackupOptions.of(false),
                                    run)
                            .create(_ -> {});

            assertThat(created.offsets())
                    .filteredOn(each -> each.group().equals("billing"))
                    .extracting(Manifest.GroupOffset::offset)
                    .containsExactly(2L);
        }
    }

    @Test
    @Order(9)
    void aRestoreIntoAClusterWithoutSecurityNeedsAChoice() throws Exception {
        try (Standalone open =
                Standalone.start(
                        new UpOptions(directory.resolve("open"), 0, 0, "127.0.0.1", Map.of()))) {
            String[] restore =
                    command(
                            "restore",
                            "--topic",
                            "old",
                            "--dry-run",
                            "-b",
                            open.bootstrapServers());

            assertThat(TaffrailCommand.run(restore).output())
                    .contains(
                            "had authentication and authorization, which this one lacks",
                            "--insecure");
            assertThat(
                            TaffrailCommand.run(
                                            Stream.concat(
                                                            Stream.of(restore),
                                                            Stream.of("--insecure"))
                                                    .toArray(String[]::new))
                                    .output())
                    .contains("would restore");
        }
        assertThat(site.run(command("restore", "--topic", "old", "--as", "secured", "--dry-run")))
                .contains("would restore");
    }

    /** Replaces the node when a backup reaches a phase. The new node has another port. */
    private final class ReplacedDuring implements Connections {
        private final Run run;
        private final String phase;
        private Path replacement;
        private Connections sockets = new SocketConnections(site.kafka(ADMIN));

        ReplacedDuring(Run run, String phase, Path replacement) {
            this.run = run;
            this.phase = phase;
            this.replacement = replacement;
        }

        @Override
        public List<NodeAddress> bootstrapServers() {
            return sockets.bootstrapServers();
        }

        @Override
        public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                throws IOException {
            if (replacement != null && run.progress().status().phase().equals(phase)) {
                close();
                site.close();
                site = assertDoesNotThrow(() -> new SecuredSite(replacement, Map.of()));
                sockets = new SocketConnections(site.kafka(ADMIN));
                replacement = null;
                throw new IOException("the node was restarted");
            }
            return sockets.send(bootstrapServers().getFirst(), request, version);
        }

        @Override
        public void close() {
            sockets.close();
        }
    }
}
