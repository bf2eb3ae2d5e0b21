package io.taffrail.systemtest.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.ScriptedMirror;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.clients.ServicesInProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A real Prometheus scrapes a standalone node, and a cluster of a separate controller, two brokers
 * and a gateway, while both handle records and offset commits.
 */
@Tag("system")
class ScrapesTest {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String ONE_COPY = "[offsets.topic.replication.factor]=1";

    /** Names defined by kafka_exporter, which its users' dashboards query. */
    private static final Pattern ALLOWED =
            Pattern.compile("kafka_consumergroup_(lag|current_offset)_sum .*_sum\" suffix.*");

    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\S+) \\S+$");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z_]+)");

    @TempDir static Path directory;

    private static ServicesInProcess services;
    private static List<String> addresses;
    private static PrometheusProcess prometheus;

    @BeforeAll
    static void start() throws Exception {
        String store =
                "--taffrail.storage.url=file://"
                        + Files.createDirectory(directory.resolve("store"));
        services =
                new ServicesInProcess(
                                directory.resolve("services"),
                                "--taffrail.controller.broker-defaults" + ONE_COPY)
                        .broker("--taffrail.broker.kafka" + ONE_COPY, store)
                        .broker(
                                "--taffrail.broker.kafka" + ONE_COPY,
                                store,
                                "--taffrail.metrics.partitions-max=6")
                        .gateway(
                                "--taffrail.gateway.broker-properties" + ONE_COPY,
                                "--taffrail.gateway.lag-interval=1s",
                                "--taffrail.gateway.canary=true");
        addresses = new ArrayList<>(services.httpAddresses());
        String alone = "127.0.0.1:" + Node.shared().httpPort();
        try (Admin admin = services.admin()) {
            admin.createTopics(
                            List.of(
                                    new NewTopic("tiered", 1, (short) 1)
                                            .configs(Map.of("remote.storage.enable", "true"))))
                    .all()
                    .get();
        }
        use(services.bootstrapServers(), 2);
        useQueue(services.bootstrapServers());
        Program backup =
                TaffrailCommand.run(
                        "-b",
                        services.bootstrapServers(),
                        "backup",
                        "create",
                        "file://" + directory.resolve("backups"));
        assertThat(backup.exitCode()).as(backup.output()).isZero();
        try (var mirror =
                new ScriptedMirror(Map.of("bootstrap.servers", services.bootstrapServers()))) {
            mirror.createStatusTopic();
            mirror.create("mirrored", 1, Map.of());
            // This report stays current for the whole test.
            long laterMs = System.currentTimeMillis() + 3_600_000;
            mirror.report(
                    "mirrored", laterMs, new MirrorStatus.Partition(0, 0, laterMs, 0, 0, null));
        }
        use(Node.shared().bootstrapServers(), 1);
        Program.shell("curl -s -d x http://" + gateway() + "/topics/measured/records");
        // Some JVM metrics appear only after the first garbage collection.
        System.gc();
        prometheus =
                new PrometheusProcess(
                        Files.createDirectories(directory.resolve("prometheus")),
                        Map.of("services", List.copyOf(addresses), "alone", List.of(alone)));
        addresses.add(alone);
        await().atMost(PATIENCE).until(() -> prometheus.up() == addresses.size());
    }

    @AfterAll
    static void stop() throws Exception {
        if (prometheus != null) {
            prometheus.close();
        }
        services.close();
    }

    private static String gateway() {
        return addresses.get(3);
    }

    /** Produces and consumes records, and commits some of them for a group. */
    private static void use(String brokers, int replicas) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            admin.createTopics(List.of(new NewTopic("measured", 2, (short) replicas))).all().get();
        }
        var toBytes = new StringSerializer();
        try (var producer =
                new KafkaProducer<>(Map.of("bootstrap.servers", brokers), toBytes, toBytes)) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("measured", i % 2, "k", "v" + i)).get();
            }
        }
        var toText = new StringDeserializer();
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers", brokers,
                        "group.id", "measuring",
                        "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, toText, toText)) {
            consumer.subscribe(List.of("measured"));
            await().atMost(PATIENCE).until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();
        }
    }

    /** A share group receives some of those records. */
    private static void useQueue(String brokers) throws Exception {
        var earliest =
                new AlterConfigOp(
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        AlterConfigOp.OpType.SET);
        try (var admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            admin.incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(ConfigResource.Type.GROUP, "working"),
                                    List.of(earliest)))
                    .all()
                    .get();
        }
        Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "group.id", "working");
        var toText = new StringDeserializer();
        try (var worker = new KafkaShareConsumer<>(settings, toText, toText)) {
            worker.subscribe(List.of("measured"));
            await().atMost(PATIENCE).until(() -> !worker.poll(Duration.ofMillis(100)).isEmpty());
        }
    }

    @Test
    void thePrometheusLinterAcceptsEveryScrape() throws IOException {
        for (String address : addresses) {
            Path scraped = directory.resolve("scraped.txt");
            Files.writeString(scraped, scrape(address));
            Program checked = Program.shell("promtool check metrics < " + scraped);
            assertThat(checked.output().lines())
                    .as(address)
                    .filteredOn(line -> !ALLOWED.matcher(line).matches())
                    .isEmpty();
        }
    }

    @Test
    void everyQueryOfEveryDashboardHasAResult() {
        Set<String> silent = new TreeSet<>();
        await().atMost(PATIENCE)
                .untilAsserted(() -> {
                    silent.clear();
                    for (var query : Observability.queries()) {
                        if (prometheus.query(query.expression()).isEmpty()) {
                            silent.add(query.panel() + ": " + query.expression());
                        }
                    }
                    assertThat(silent).isEmpty();
                });
    }

    @Test
    void everyAlertIsLoadedAndItsMetricsExist() {
        await().atMost(PATIENCE)
                .untilAsserted(() -> {
                    List<JsonNode> alerts = prometheus.alerts();
                    assertThat(alerts).hasSizeGreaterThan(20);
                    for (JsonNode alert : alerts) {
                        String measured = Observability.measured(alert.get("query").asString());
                        assertThat(alert.get("health").asString()).isEqualTo("ok");
                        assertThat(prometheus.query(measured))
                                .as("%s: %s", alert.get("name"), measured)
                                .isNotEmpty();
                    }
                });
    }

    @Test
    void aHealthyClusterFiresNoAlert() {
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(prometheus.query("sum(taffrail_controller_is_leader)"))
                                .isNotEmpty());
        assertThat(prometheus.query("ALERTS{alertstate=\"firing\",alertname!~\".*Disk.*\"}"))
                .as("the disk is this machine's")
                .isEmpty();
    }

    @Test
    void aBrokerAboveItsPartitionLimitReportsMetricsPerTopic() {
        assertThat(scrape(addresses.get(1)))
                .contains("taffrail_log_size_bytes{partition=\"0\",topic=\"measured\"}")
                .contains("kafka_log_log_size{partition=\"0\",topic=\"measured\"}");
        assertThat(scrape(addresses.get(2)))
                .contains("taffrail_log_size_bytes{partition=\"all\",topic=\"measured\"}")
                .contains("taffrail_replica_lag_records{partition=\"all\",topic=\"measured\"}")
                .contains("taffrail_bytes_in_total{topic=\"measured\"}")
                .doesNotContain("partition=\"0\"");
    }

    @Test
    void noMetricOpensALog() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", services.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("untouched", 3, (short) 1))).all().get();
        }
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(value("kafka_topic_partitions{topic=\"untouched\"}"))
                                .isEqualTo(3));
        double before = scrapes();
        await().atMost(PATIENCE).until(() -> scrapes() > before + 20);
        assertThat(prometheus.query("kafka_log_log_logendoffset{topic=\"untouched\"}")).isEmpty();
        assertThat(value("kafka_log_log_size{topic=\"untouched\"}")).isZero();
    }

    /** Each scrape of a gateway is itself an HTTP request. */
    private static double scrapes() {
        return value("http_server_requests_seconds_count{uri=\"/actuator/prometheus\"}");
    }

    @Test
    void sumsAcrossNodesMatchKafkas() {
        String prefix = "kafka_server_brokertopicmetrics_";
        await().atMost(PATIENCE)
                .untilAsserted(() -> {
                    assertThat(value(prefix + "messagesin_total{topic=\"measured\"}"))
                            .as("ten records here and there, and one by HTTP")
                            .isEqualTo(21);
                    assertThat(value(prefix + "bytesin_total{topic=\"measured\"}")).isPositive();
                    assertThat(value(prefix + "bytesout_total{topic=\"measured\"}")).isPositive();
                    assertThat(value(prefix + "replicationbytesin_total")).isPositive();
                    assertThat(value("kafka_controller_kafkacontroller_activecontrollercount"))
                            .as("two clusters")
                            .isEqualTo(2);
                    assertThat(value("kafka_server_replicamanager_underreplicatedpartitions"))
                            .isZero();
                    assertThat(value("kafka_brokers")).isEqualTo(3);
                });
    }

    private static double value(String metric) {
        return prometheus.query("sum(" + metric + ")").at("/0/value/1").asDouble(-1);
    }

    @Test
    void thePageListsExactlyTheExportedMetrics() throws IOException {
        String page = Files.readString(SourceTree.resolve("docs", "reference", "metrics.md"));
        Set<String> named =
                ROW.matcher(page).results().map(row -> row.group(1)).collect(Collectors.toSet());
        await().atMost(PATIENCE)
                .untilAsserted(() -> {
                    Set<String> exported = new TreeSet<>();
                    for (String address : addresses) {
                        TYPE.matcher(scrape(address))
                                .results()
                                .map(type -> type.group(1))
                                .filter(name -> name.matches("(taffrail|kafka)_.*"))
                                // Micrometer adds the recent maximum to each timer.
                                .filter(name -> !name.endsWith("_seconds_max"))
                                .forEach(exported::add);
                    }
                    assertThat(named).containsExactlyInAnyOrderElementsOf(exported);
                });
    }

    private static String scrape(String address) {
        return Program.shell("curl -s http://" + address + "/actuator/prometheus").output();
    }
}
