package io.taffrail.systemtest.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.cluster.LocalCluster;
import io.taffrail.systemtest.faults.SmallDisk;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Causes the problems that {@link AlertConditionsTest} does not, and checks the overview, {@code
 * cluster health} and the effect that they state. The tests share a cluster of processes.
 */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("monitoring")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class OverviewConditionsTest {
    private static final String FAILED_TASK =
            """
            {"orders":{"info":{"config":{"connector.class":"FileStreamSink"}},
              "status":{"name":"orders","type":"sink","connector":{"state":"RUNNING","worker_id":"w"},
                "tasks":[{"id":0,"state":"FAILED","worker_id":"w","trace":"no directory"}]}}}
            """;

    private static final List<String> ENVIRONMENT =
            new ArrayList<>(
                    List.of(
                            // A paused broker stays registered.
                            "KAFKA_BROKER_SESSION_TIMEOUT_MS=60000",
                            "KAFKA_LOG_RETENTION_CHECK_INTERVAL_MS=500",
                            "KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS=2",
                            "KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS=2",
                            "KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS=2",
                            "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1"));

    @TempDir static Path directory;

    private static volatile String connectors = "{}";
    private static HttpServer connect;
    private static SmallDisk disk;
    private static LocalCluster cluster;

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void start() throws Exception {
        connect = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        connect.createContext(
                "/",
                exchange -> {
                    byte[] body = connectors.getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        connect.start();
        ENVIRONMENT.add(
                "TAFFRAIL_GATEWAY_CONNECTURL=http://127.0.0.1:" + connect.getAddress().getPort());
        disk = SmallDisk.mount(directory, "disk", "ext4", 4_096);
        Path nodes = directory.resolve("cluster");
        Files.createSymbolicLink(
                Files.createDirectories(nodes.resolve("broker-2")).resolve("data"), disk.path());
        cluster =
                LocalCluster.withEnvironment(
                        nodes,
                        ENVIRONMENT,
                        "--controllers",
                        "1",
                        "--brokers",
                        "2",
                        "--gateways",
                        "1");
    }

    @AfterAll
    static void stop() throws Exception {
        connect.stop(0);
        try (var _ = disk;
                var _ = cluster) {
            // Closes those that have started.
        }
    }

    @Test
    @Order(1)
    void lagAboveAThreshold() throws Exception {
        create("jobs", 1, Map.of());
        produceOld("jobs");
        cluster.admin()
                .alterConsumerGroupOffsets(
                        "billing", Map.of(new TopicPartition("jobs", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        soon().until(() ->
                curl("/topics/jobs/queues/mailers", "-XPUT", "-d{}").contains("\"ready\":1"));
        var brokers = new ConfigResource(ConfigResource.Type.BROKER, "");

        alter(brokers, "alerts.lag.ms", "billing=60000,mailers=60000");

        says(
                "Group billing is more than .* behind. Unconsumed records: 1",
                "Group billing is more than");
        says("Queue mailers on jobs is more than .* behind", "Queue mailers on jobs is more than");
        // The second is the queue's dead-letter topic.
        assertThat(health())
                .containsPattern("2 partitions (and internal topics )?have no spare replica");
        alter(brokers, "alerts.lag.ms", null);
        cluster.admin().deleteConsumerGroups(List.of("billing")).all().get();
    }

    @Test
    @Order(2)
    void aBrokerThatHangs() {
        cluster.run("pause", "broker-2");
        try {
            says(
                    "Broker 2 is not responding to this gateway",
                    "broker 2 does not respond to this gateway");
            assertThat(problems()).doesNotContain("Broker 1", "is down");
        } finally {
            cluster.run("resume", "broker-2");
        }
        noLongerSays("not responding");
    }

    @Test
    @Order(3)
    void aSettingOfOneBroker() throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");

        alter(broker, "log.retention.ms", "-1");

        String sentence = "log.retention.ms is set dynamically to -1 on broker 1";
        says(sentence, sentence);
        alter(broker, "log.retention.ms", null);
        noLongerSays("set dynamically");
    }

    @Test
    @Order(4)
    void aRestoreThatWasInterrupted() throws Exception {
        create(
                "half",
                1,
                Map.of(BackupConfigs.RESTORED_FROM, "b", BackupConfigs.IN_PROGRESS, "true"));

        says(
                "The restore of half has not finished. Writes to them are rejected",
                "a restore has not finished");

        soon().untilAsserted(() ->
                assertThat(curl("/topics/half/records", "-dx"))
                        .contains("the topic is being restored"));
        alter(
                new ConfigResource(ConfigResource.Type.TOPIC, "half"),
                BackupConfigs.IN_PROGRESS,
                null);
        noLongerSays("has not finished");
        soon().until(() -> write("half").equals("201"));
    }

    @Test
    @Order(5)
    void restoredRecordsThatExceedTheRetention() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "old");
        String tomorrow = Long.toString(System.currentTimeMillis() + 86_400_000);
        create(
                "old",
                1,
                Map.of(
                        BackupConfigs.RESTORED_FROM,
                        "b",
                        BackupConfigs.RETENTION_PAUSED_UNTIL_MS,
                        tomorrow,
                        "retention.ms",
                        "1000"));
        produceOld("old");

        says("The retention of old resumes at", "restored records may expire");

        soon().during(Duration.ofSeconds(2)).until(() -> startOffset("old") == 0);
        alter(
                topic,
                BackupConfigs.RETENTION_PAUSED_UNTIL_MS,
                Long.toString(System.currentTimeMillis()));
        noLongerSays("resumes at");
        soon().until(() -> startOffset("old") == 1);
    }

    @Test
    @Order(6)
    void aDiskThatIsAlmostFull() throws Exception {
        create("large", 2, Map.of());
        var file = disk.path().toFile();

        Path filler =
                disk.fill(
                        (int) ((file.getUsableSpace() - file.getTotalSpace() * 85 / 1_000) >> 20));

        says("Broker 2 has 8 % disk space left", "broker 2: 8 % disk space left");
        assertThat(write("large")).isEqualTo("201");
        Files.delete(filler);
        noLongerSays("disk space");
    }

    @Test
    @Order(7)
    void aFailedTaskAndThenNoConnectWorker() {
        connectors = FAILED_TASK;
        says("Connector orders or one of its tasks has failed", "Connector orders");

        connect.stop(0);

        says("Kafka Connect at .* cannot be checked", "cannot be checked");
        assertThat(problems()).doesNotContain("Connector orders");
    }

    @Test
    @Order(8)
    void aBrokerThatStopsDuringATransactionAndReturnsWithAnotherSetting() throws Exception {
        create("ledger", 2, Map.of());
        var producer = producer(Map.of("transactional.id", "books", "max.block.ms", 20_000));
        try {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("ledger", "entry")).get();
            cluster.run("kill", "broker-2");
            Thread.startVirtualThread(() -> {
                try {
                    producer.commitTransaction();
                } catch (KafkaException e) {
                    // The decision is stored, whether or not the producer learns of it.
                }
            });

            String sentence = "transaction of books cannot end while ledger-0 is unavailable";
            says(sentence, sentence);
        } finally {
            producer.close(Duration.ZERO);
        }

        ENVIRONMENT.add("KAFKA_LOG_RETENTION_MS=3600000");
        cluster.start("broker-2", ENVIRONMENT);

        noLongerSays("cannot end");
        says(
                "Brokers disagree on log.retention.ms .*, so 604800000 applies",
                "brokers disagree on log.retention.ms");
    }

    private static void says(String inOverview, String inHealth) {
        soon().untilAsserted(() -> {
            assertThat(problems()).containsPattern(inOverview);
            assertThat(health()).doesNotStartWith("ok").contains(inHealth);
        });
    }

    private static void noLongerSays(String text) {
        soon().untilAsserted(() -> assertThat(problems()).doesNotContain(text));
    }

    private static String problems() {
        return JsonMapper.shared()
                .readTree(curl("/ui/v1/overview"))
                .requiredAt("/health/details")
                .valueStream()
                .map(each -> each.path("what").asString() + ". " + each.path("effect").asString())
                .collect(Collectors.joining("\n"));
    }

    private static String health() {
        return TaffrailCommand.run("cluster", "health", "--http", cluster.httpUrl(1)).output();
    }

    /** Returns the status. */
    private static String write(String topic) {
        return curl("/topics/" + topic + "/records", "-dx", "-o/dev/null", "-w%{http_code}");
    }

    private static String curl(String path, String... options) {
        List<String> command = new ArrayList<>(List.of("curl", "-s", cluster.httpUrl(1) + path));
        command.addAll(List.of(options));
        return Program.run(command.toArray(String[]::new)).output();
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread()
                .pollInterval(Duration.ofMillis(300))
                .atMost(Duration.ofSeconds(45));
    }

    private static void create(String topic, int broker, Map<String, String> settings)
            throws Exception {
        cluster.admin()
                .createTopics(
                        List.of(new NewTopic(topic, Map.of(0, List.of(broker))).configs(settings)))
                .all()
                .get();
    }

    /** A null value deletes the setting. */
    private static void alter(ConfigResource resource, String name, String value) throws Exception {
        var change =
                new AlterConfigOp(
                        new ConfigEntry(name, value),
                        value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        cluster.admin().incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static long startOffset(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return cluster.admin()
                .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void produceOld(String topic) throws Exception {
        try (var producer = producer(Map.of())) {
            producer.send(
                            new ProducerRecord<>(
                                    topic, 0, System.currentTimeMillis() - 1_800_000, "key", "old"))
                    .get();
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
