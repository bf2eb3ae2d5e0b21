package io.taffrail.systemtest.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.FullMemory;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.ScriptedMirror;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.cluster.LocalCluster;
import io.taffrail.systemtest.faults.EndedThreads;
import io.taffrail.systemtest.faults.SmallDisk;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Causes the condition of every shipped alert on a cluster of processes that a real Prometheus
 * scrapes. An alert is active when it is pending or firing; {@link RulesTest} covers the delays.
 * The tests share the cluster, and damage it more and more.
 */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("monitoring")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class AlertConditionsTest {

    /** The only changes to the shipped rules: these conditions take up to an hour. */
    private static final Map<String, String> SHORTENED =
            Map.of(
                    "taffrail_transactions_oldest_seconds > 3600",
                    "taffrail_transactions_oldest_seconds > 10",
                    "taffrail_upload_lag_seconds > 300",
                    "taffrail_upload_lag_seconds > 3",
                    "taffrail_compaction_due_bytes[1h]) > 1000000000",
                    "taffrail_compaction_due_bytes[20s]) > 10000");

    private static final List<String> ENVIRONMENT =
            List.of(
                    // All nodes share the CPUs of one machine.
                    "KAFKA_BROKER_SESSION_TIMEOUT_MS=10000",
                    "KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS=0",
                    "KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS=2",
                    "KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS=2",
                    "KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS=2",
                    "TAFFRAIL_GATEWAY_CANARY=true",
                    "TAFFRAIL_GATEWAY_STREAMSMAX=20",
                    "TAFFRAIL_GATEWAY_RINGBYTES=1MB",
                    "TAFFRAIL_GATEWAY_REQUESTBYTESMAX=4MB");

    private static final int SCRAPE_S = 5;
    private static final int DEBUGGER_PORT = FreePorts.next();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Deque<AutoCloseable> RESOURCES = new ArrayDeque<>();
    private static final Set<String> CAUSED = new TreeSet<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    /**
     * Holds the image of {@link #first}, so that a stall delays its syncs rather than its writes.
     */
    private static SmallDisk device;

    private static SmallDisk first;
    private static SmallDisk second;
    private static LocalCluster cluster;
    private static PrometheusProcess prometheus;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void start() throws Exception {
        device = keep(SmallDisk.mount(directory, "device"));
        first = keep(SmallDisk.mount(device.path(), "first"));
        second = keep(SmallDisk.mount(directory, "second"));
        Path nodes = directory.resolve("cluster");
        Files.createSymbolicLink(
                Files.createDirectories(nodes.resolve("broker-1")).resolve("data"), first.path());
        Files.createSymbolicLink(
                Files.createDirectories(nodes.resolve("broker-2")).resolve("data"), second.path());
        cluster =
                keep(
                        LocalCluster.withEnvironment(
                                nodes, ENVIRONMENT, "--brokers", "2", "--gateways", "1"));
        create("orders", 1, Map.of());
        useNormally();
        prometheus = keep(scrape("prometheus", targets()));
    }

    @AfterAll
    static void stop() throws Exception {
        while (!RESOURCES.isEmpty()) {
            RESOURCES.pop().close();
        }
    }

    @Test
    @Order(1)
    void aHealthyClusterActivatesNoAlert() {
        soon().until(() -> {
            useNormally();
            return prometheus.query("count_over_time(up[1m]) >= 8").size() == targets().size();
        });

        assertThat(prometheus.query("max_over_time(ALERTS[10m])")).isEmpty();
        assertThat(problems()).isEmpty();
    }

    @Test
    @Order(2)
    void twoClustersWithTheSameLabels() throws Exception {
        try (var other = new NodeProcess(Files.createDirectory(directory.resolve("other")))) {
            other.start();
            List<String> both = new ArrayList<>(targets());
            both.add("127.0.0.1:" + other.httpPort());
            try (var mixed = scrape("mixed", both)) {
                awaitActive(mixed, () -> {}, "TwoControllers");
            }
        }
    }

    @Test
    @Order(2)
    void aCertificateThatExpiresSoon() throws Exception {
        Path files = Files.createDirectory(directory.resolve("expiring"));
        Program openssl =
                Program.shell(
                        "cd '"
                                + files
                                + "' && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 29 -subj /CN=node -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout key -out crt && cat key crt > node.pem");
        assertThat(openssl.exitCode()).as(openssl.output()).isZero();
        try (var other = new NodeProcess(files)) {
            other.start(
                    "listener.security.protocol.map=KAFKA:SSL",
                    "ssl.keystore.type=PEM",
                    "ssl.keystore.location=" + files.resolve("node.pem"));
            try (var scraping = scrape("expiry", List.of("127.0.0.1:" + other.httpPort()))) {
                awaitActive(scraping, () -> {}, "CertificateExpires");
            }
        }
    }

    @Test
    @Order(2)
    void anObjectStoreThatFails() throws Exception {
        Path files = Files.createDirectory(directory.resolve("tiering"));
        Path store = Files.createDirectory(files.resolve("store"));
        try (var other = new NodeProcess(files)) {
            other.start(
                    "taffrail.storage.url=file://" + store,
                    "remote.log.manager.task.interval.ms=500",
                    "log.retention.check.interval.ms=500");
            String topic = other.httpUrl() + "/topics/tiered/records";
            try (var scraping = scrape("store", List.of("127.0.0.1:" + other.httpPort()));
                    var admin =
                            Admin.create(Map.of("bootstrap.servers", other.bootstrapServers()))) {
                admin.createTopics(
                                List.of(
                                        new NewTopic("tiered", 1, (short) 1)
                                                .configs(
                                                        Map.of(
                                                                "remote.storage.enable",
                                                                "true",
                                                                "local.retention.ms",
                                                                "1"))))
                        .all()
                        .get();
                Program.shell("curl -s -d first " + topic);
                var local = Map.of(new TopicPartition("tiered", 0), OffsetSpec.earliestLocal());
                soon().until(() ->
                        admin.listOffsets(local).all().get().values().iterator().next().offset()
                                > 0);
                Path objects = store.resolve(admin.describeCluster().clusterId().get());

                Node.deleteAll(objects.resolve("topics"));
                Program.shell("curl -s -d second " + topic);
                // The mark of a copy, with a metadata time that this cluster has not reached.
                long tomorrowMs = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
                Files.createFile(
                        objects.resolve(
                                "brokers/1_" + new UUID(1, 1) + "_" + tomorrowMs + "_500_0"));
                awaitActive(
                        scraping,
                        () -> Program.shell("curl -s '" + topic + "?from=earliest'"),
                        "ObjectUnreadable",
                        "TieringFails",
                        "UploadsBehind",
                        "StoreShared");
                String overview = "curl -s " + other.httpUrl() + "/ui/v1/overview";
                soon().untilAsserted(() ->
                        assertThat(Program.shell(overview).output())
                                .contains(
                                        "has found a missing or corrupt object",
                                        "cannot tier 1 partition",
                                        "shares its objects with a copy"));

                Files.move(store, files.resolve("away"));
                awaitActive(scraping, () -> {}, "StoreUnavailable");
                soon().untilAsserted(() ->
                        assertThat(Program.shell(overview).output())
                                .contains("cannot use the object store"));
            }
        }
    }

    @Test
    @Order(3)
    void aSlowDisk() {
        try (var producer = producer(Map.of())) {
            repeatUntilActive(
                    () -> {
                        send(producer, "orders", 1, 10);
                        device.stall(3);
                    },
                    "SyncSlow",
                    "ProduceSlow");
        }
    }

    @Test
    @Order(4)
    void producersThatAreRejectedOrHang() throws Exception {
        create("small", 1, Map.of("max.message.bytes", "100"));
        try (var rejected = producer(Map.of("batch.size", 0));
                var hanging =
                        producer(
                                Map.of(
                                        "enable.idempotence",
                                        true,
                                        "transactional.id",
                                        "hanging",
                                        "transaction.timeout.ms",
                                        600_000))) {
            hanging.initTransactions();
            hanging.beginTransaction();
            send(hanging, "orders", 1, 10);

            repeatUntilActive(() -> send(rejected, "small", 50, 200), "ProduceRefused");
            awaitActive("TransactionHangs");
            hanging.abortTransaction();
        }
    }

    @Test
    @Order(5)
    void groupsThatStopOrRebalance() throws Exception {
        cluster.admin()
                .alterConsumerGroupOffsets(
                        "stopped", Map.of(withOldRecords("invoices"), new OffsetAndMetadata(0)))
                .all()
                .get();
        try (var consumer = consumer("restless")) {
            consumer.subscribe(List.of("orders"));
            repeatUntilActive(
                    () -> {
                        consumer.enforceRebalance();
                        consumer.poll(Duration.ofMillis(200));
                    },
                    "RebalancesOften");
        }
        awaitActive("GroupBehind", "GroupWithoutMembers");
        overviewSays("Group restless is rebalancing repeatedly");
    }

    @Test
    @Order(5)
    void mirrorsThatStopLagOrFindAGap() throws Exception {
        try (var mirror =
                new ScriptedMirror(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            create(MirrorStatus.TOPIC, 1, Map.of());
            mirror.create("unreported", 1, Map.of());
            mirror.create("slow", 1, Map.of());
            var gap =
                    new MirrorStatus.Problem(MirrorStatus.Problem.Kind.GAP, "Offsets are missing.");
            mirror.reportProblem("slow", MirrorReport.Kind.GROUPS, "A group is not copied.");
            repeatUntilActive(
                    () ->
                            mirror.report(
                                    "slow",
                                    System.currentTimeMillis(),
                                    new MirrorStatus.Partition(9, 1, 0, 0, 0, gap)),
                    "MirrorStopped",
                    "MirrorBehind",
                    "MirrorProblem",
                    "MirrorIncomplete");
        }
        cluster.admin().deleteTopics(List.of("unreported", "slow")).all().get();
    }

    @Test
    @Order(6)
    void aQueueWithoutWorkersOrDeadLetterTopic() throws Exception {
        TopicPartition jobs = withOldRecords("jobs");
        String queue = "/topics/jobs/queues/workers";
        JsonNode receipt = post(queue + "/receive?limit=1&wait=30s", "").at("/records/0/receipt");
        // A missing default topic would be created again.
        create("dlq.jobs", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        call("PUT", queue, "{\"configs\":{\"errors.deadletterqueue.topic.name\":\"dlq.jobs\"}}");
        cluster.admin().deleteTopics(List.of("dlq.jobs")).all().get();
        post(queue + "/reject", "{\"receipts\":[" + receipt + "]}");
        awaitActive("QueueBehind", "QueueDeadLettersBlocked");

        cluster.admin().deleteRecords(Map.of(jobs, RecordsToDelete.beforeOffset(3))).all().get();
        awaitActive("QueueLosesRecords");
    }

    @Test
    @Order(6)
    void recordsNearAndBeyondTheRetention() throws Exception {
        create("expiring", 1, Map.of());
        try (var producer = producer(Map.of())) {
            for (int days : List.of(6, 8)) {
                producer.send(
                                new ProducerRecord<>(
                                        "expiring",
                                        0,
                                        System.currentTimeMillis() - days * 86_400_000L,
                                        "key",
                                        "old"))
                        .get();
            }
        }
        cluster.admin()
                .alterConsumerGroupOffsets(
                        "weekly",
                        Map.of(new TopicPartition("expiring", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        awaitActive("UnreadAtRisk", "UnreadLost");
        cluster.admin().deleteTopics(List.of("expiring")).all().get();
    }

    @Test
    @Order(6)
    void aScheduleThatIsPausedFullAndThenFails() throws Exception {
        var topic = List.of(new ConfigResource(ConfigResource.Type.TOPIC, "later"));
        var schedule = List.of(new ConfigResource(ConfigResource.Type.TOPIC, "__scheduled.later"));
        create("later", 1, Map.of());
        post("/topics/later/records?deliver_after=1d", "tomorrow");
        set(schedule, "schedule.paused", "true");
        post("/topics/later/records?deliver_after=1s", "x".repeat(2_000));
        set(topic, "schedule.max.records", "2");
        awaitActive("ScheduleLate");
        overviewSays("of topic later are late", "has reached its limit of pending records");
        set(topic, "max.message.bytes", "1000");
        set(schedule, "schedule.paused", "false");
        awaitActive("ScheduleFailed");
        overviewSays("of topic later cannot be delivered");
        cluster.admin().deleteTopics(List.of("later")).all().get();
    }

    @Test
    @Order(6)
    void anInboundEventThatIsTooLarge() throws Exception {
        create("events", 1, Map.of("max.message.bytes", "1000"));
        JsonNode endpoint = call("PUT", "/topics/events/inbound/in", "{\"sender\":\"url\"}");
        String path =
                endpoint.required("path").asString()
                        + "?access_token="
                        + endpoint.required("secret").asString();

        repeatUntilActive(() -> exchange("POST", path, "x".repeat(2_000)), "DeliveriesFail");

        overviewSays("with status 413");
    }

    @Test
    @Order(7)
    void tooManyStreamsAndUploads() throws Exception {
        String stream =
                "GET /topics/orders/records HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n";
        awaitActiveWithOpen(21, stream, "AlmostFull", "ConnectionsRefused");

        // Each upload holds its memory, because its last bytes never arrive.
        String upload =
                "POST /topics/orders/records HTTP/1.1\r\nHost: localhost\r\nContent-Length: 900000\r\n\r\n"
                        + "x".repeat(800_000);
        awaitActiveWithOpen(12, upload, "HttpRefuses");
    }

    @Test
    @Order(8)
    void aWebSocketThatFallsBehind() throws Exception {
        create("ticks", 1, Map.of());
        var caughtUp = new CompletableFuture<Void>();
        var listener =
                new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(
                            WebSocket from, CharSequence text, boolean last) {
                        if (text.toString().contains("caught_up")) {
                            caughtUp.complete(null);
                        }
                        return WebSocket.Listener.super.onText(from, text, last);
                    }
                };
        URI uri = URI.create(cluster.httpUrl(1).replace("http", "ws") + "/ws");
        WebSocket socket = HTTP.newWebSocketBuilder().buildAsync(uri, listener).get();
        try (var producer = producer(Map.of())) {
            socket.sendText(
                            "{\"type\":\"subscribe\",\"id\":\"s\",\"topics\":[\"ticks\"],\"on_slow\":\"skip\",\"credit\":1}",
                            true)
                    .get();
            caughtUp.get(1, TimeUnit.MINUTES);
            send(producer, "ticks", 80_000, 20);
            producer.flush();

            repeatUntilActive(
                    () ->
                            socket.sendText(
                                            "{\"type\":\"credit\",\"id\":\"s\",\"records\":1}",
                                            true)
                                    .get(),
                    "SocketsSkip");
        } finally {
            socket.abort();
        }
    }

    @Test
    @Order(9)
    void aFollowerWithAFullDiskAndThenADeadLeader() throws Exception {
        var single =
                new NewTopic("single", Map.of(0, List.of(1))).configs(Map.of("segment.ms", "1000"));
        cluster.admin().createTopics(List.of(single)).all().get();
        create("safe", 40, Map.of("min.insync.replicas", "2"));
        create("risky", 1, Map.of("unclean.leader.election.enable", "true"));
        Path filler = second.fill((int) (second.path().toFile().getUsableSpace() >> 20));
        awaitActive("DiskFull", "DiskAlmostFull", "DiskFillsSoon");
        // The filler leaves less than 1 MiB, which is under 2 % of this disk.
        overviewSays("Broker 2 (has [01] % disk space left|is rejecting writes)");
        try (var producer = producer(Map.of("acks", "1"))) {
            repeatUntilActive(
                    () -> {
                        send(producer, "safe", 1, 10);
                        send(producer, "risky", 1, 10_000);
                    },
                    "ReplicaLag",
                    "UnderReplicated",
                    "UnderMinIsr");
            overviewSays("Broker 2 is out of sync", "too few in-sync replicas");
        } finally {
            cluster.run("kill", "broker-1");
            Files.delete(filler);
        }

        awaitActive(
                "NodeDown",
                "NodeMissing",
                "OfflinePartitions",
                "UncleanElection",
                "IsrFlaps",
                "Unavailable");
        // The canary is offline too if the full disk has taken its follower out of sync.
        overviewSays(
                "Broker 1 is down",
                "single-0 is offline|are offline.*\\((__canary-\\d, )*single-0(, __canary-\\d)*\\)");
    }

    @Test
    @Order(10)
    void aStrayDirectoryAFailingBackupAndFailingCompaction() throws Exception {
        TaffrailCommand.run(
                "backup",
                "create",
                directory.resolve("unmounted/backups").toString(),
                "-b",
                cluster.bootstrapServers());
        awaitActive("BackupOverdue");
        overviewSays("No backup has succeeded");
        Files.createDirectory(first.path().resolve("copied-0"));
        cluster.start(
                "broker-1",
                Stream.concat(
                                ENVIRONMENT.stream(),
                                Stream.of(
                                        "TAFFRAIL_JAVA_OPTS=-XX:TieredStopAtLevel=1 "
                                                + EndedThreads.option(DEBUGGER_PORT),
                                        // A broker exits when its last directory fails.
                                        "TAFFRAIL_BROKER_LOGDIRECTORIES=%s,%s"
                                                .formatted(
                                                        first.path(), directory.resolve("spare")),
                                        "KAFKA_LOG_CLEANER_IO_MAX_BYTES_PER_SECOND=5000"))
                        .toList());
        awaitActive("StrayLogs");
        overviewSays("Broker 1 has 1 stray log");

        create("busy", 1, Map.of("cleanup.policy", "compact", "segment.ms", "1000"));
        try (var producer = producer(Map.of())) {
            damageAClosedSegment(producer, "single");
            set(
                    List.of(new ConfigResource(ConfigResource.Type.TOPIC, "single")),
                    "cleanup.policy",
                    "compact");
            awaitActive("CompactionFails");
            overviewSays("Broker 1 cannot compact single-0");
            repeatUntilActive(() -> send(producer, "busy", 1, 10_000), "CompactionBehind");
        }
        EndedThreads.endThread(DEBUGGER_PORT, "compactor-0");
        awaitActive("CompactorDead");
        overviewSays("Broker 1 has stopped compacting");
    }

    @Test
    @Order(11)
    void aBrokenDisk() throws Exception {
        first.breakDown();
        try (var producer = producer(Map.of("retries", 0))) {
            repeatUntilActive(() -> send(producer, "orders", 1, 10), "LogDirectoryOffline");
        }
        overviewSays("Broker 1 has a failed disk");
    }

    @Test
    @Order(12)
    void aFullHeap() throws Exception {
        FullMemory.ofMostOfTheHeap(cluster.pid("gateway-1"), directory);
        awaitActive("HeapAlmostFull");
    }

    @Test
    @Order(13)
    void activeControllersThatPause() {
        repeatUntilActive(
                () -> {
                    String active = activeController();
                    cluster.run("pause", active);
                    try {
                        soon().until(() -> !activeController().equals(active));
                    } finally {
                        cluster.run("resume", active);
                    }
                },
                "ElectionsOften");
    }

    @Test
    @Order(14)
    void aControllerThatMissesChangesAndIsThenAlone() {
        List<String> others =
                new ArrayList<>(List.of("controller-1", "controller-2", "controller-3"));
        String late = activeController().equals("controller-1") ? "controller-2" : "controller-1";
        others.remove(late);
        cluster.run("pause", late);
        repeatUntilActive(
                AlertConditionsTest::changeSettings, "ControllerMissing", "ControllerBehind");
        overviewSays("Controller \\d is down");

        others.forEach(controller -> cluster.run("kill", controller));
        cluster.run("resume", late);
        awaitActive("NoController", "NodeBehind");
        overviewSays("No active controller");
    }

    @Test
    @Order(15)
    void everyAlertHasBeenCaused() {
        assertThat(prometheus.alerts())
                .extracting(alert -> alert.get("name").asString())
                .containsExactlyInAnyOrderElementsOf(CAUSED);
    }

    private static void overviewSays(String... patterns) {
        soon().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(String.join("\n", problems()))
                                .matches(
                                        text ->
                                                Stream.of(patterns)
                                                        .allMatch(each ->
                                                                Pattern.compile(each)
                                                                        .matcher(text)
                                                                        .find()),
                                        String.join(" and ", patterns)));
    }

    private static List<String> problems() {
        String overview =
                Program.shell("curl -s " + cluster.httpUrl(1) + "/ui/v1/overview").output();
        return JsonMapper.shared()
                .readTree(overview)
                .required("health")
                .findParents("what")
                .stream()
                .map(each -> each.path("what").asString() + ". " + each.path("effect").asString(""))
                .toList();
    }

    private static void awaitActive(String... alerts) {
        repeatUntilActive(() -> {}, alerts);
    }

    private static void awaitActiveWithOpen(int count, String request, String... alerts)
            throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(request(request));
            }
            awaitActive(alerts);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static void repeatUntilActive(ThrowingRunnable cause, String... alerts) {
        awaitActive(prometheus, cause, alerts);
    }

    private static void awaitActive(
            PrometheusProcess in, ThrowingRunnable cause, String... alerts) {
        List<String> names = Stream.of(alerts).map(name -> "Taffrail" + name).toList();
        soon().untilAsserted(() -> {
            cause.run();
            assertThat(new TreeSet<>(in.query("ALERTS").findValuesAsString("alertname")))
                    .containsAll(names);
        });
        CAUSED.addAll(names);
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread()
                .pollInterval(Duration.ofMillis(300))
                .atMost(Duration.ofMinutes(5));
    }

    private static <T extends AutoCloseable> T keep(T resource) {
        RESOURCES.push(resource);
        return resource;
    }

    private static List<String> targets() {
        return Stream.of(
                        cluster.controllerUrl(1),
                        cluster.controllerUrl(2),
                        cluster.controllerUrl(3),
                        cluster.brokerUrl(1),
                        cluster.brokerUrl(2),
                        cluster.httpUrl(1))
                .map(url -> URI.create(url).getAuthority())
                .toList();
    }

    private static PrometheusProcess scrape(String name, List<String> targets) throws IOException {
        Path rules = Files.createDirectories(directory.resolve(name).resolve("rules"));
        try (Stream<Path> files = Files.list(Observability.RULES)) {
            for (Path file : files.toList()) {
                String text = Files.readString(file);
                for (var change : SHORTENED.entrySet()) {
                    text = text.replace(change.getKey(), change.getValue());
                }
                Files.writeString(rules.resolve(file.getFileName()), text);
            }
        }
        return new PrometheusProcess(rules.getParent(), Map.of("test", targets), rules, SCRAPE_S);
    }

    private static String activeController() {
        return soon().ignoreExceptions().until(cluster::activeController, _ -> true);
    }

    /** Each changed group is one entry of the metadata log. */
    private static void changeSettings() throws Exception {
        String delayMs = Long.toString(System.currentTimeMillis() % 1_000_000);
        set(
                IntStream.range(0, 200)
                        .mapToObj(number ->
                                new ConfigResource(ConfigResource.Type.GROUP, "g" + number))
                        .toList(),
                "share.delivery.delay.ms",
                delayMs);
    }

    private static void set(List<ConfigResource> resources, String name, String value)
            throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(
                        resources.stream()
                                .collect(Collectors.toMap(each -> each, _ -> List.of(change))))
                .all()
                .get();
    }

    /** Changes the last byte of broker 1's first segment. */
    private static void damageAClosedSegment(KafkaProducer<String, String> producer, String topic)
            throws IOException {
        List<Path> segments =
                soon().until(
                                () -> {
                                    producer.send(new ProducerRecord<>(topic, "key", "value"))
                                            .get();
                                    try (Stream<Path> files =
                                            Files.list(
                                                    directory.resolve("spare/" + topic + "-0"))) {
                                        return files.filter(
                                                        file -> file.toString().endsWith(".log"))
                                                .sorted()
                                                .toList();
                                    }
                                },
                                found -> found.size() > 2);
        byte[] bytes = Files.readAllBytes(segments.getFirst());
        bytes[bytes.length - 1] ^= 1;
        Files.write(segments.getFirst(), bytes);
    }

    /** Broker 1 leads every partition, and broker 2 follows. */
    private static void create(String topic, int partitions, Map<String, String> settings)
            throws Exception {
        Map<Integer, List<Integer>> replicas =
                IntStream.range(0, partitions)
                        .boxed()
                        .collect(Collectors.toMap(each -> each, _ -> List.of(1, 2)));
        cluster.admin()
                .createTopics(List.of(new NewTopic(topic, replicas).configs(settings)))
                .all()
                .get();
    }

    private static TopicPartition withOldRecords(String topic) throws Exception {
        create(topic, 1, Map.of());
        long anHourAgoMs = System.currentTimeMillis() - 3_600_000;
        try (var producer = producer(Map.of())) {
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>(topic, 0, anHourAgoMs, "key", "old")).get();
            }
        }
        return new TopicPartition(topic, 0);
    }

    /** A queue's worker finishes a record, which a producer has written over HTTP. */
    private static void useNormally() throws Exception {
        post("/topics/orders/records", UUID.randomUUID().toString());
        String queue = "/topics/orders/queues/shipping";
        JsonNode receipt = post(queue + "/receive?limit=1&wait=30s", "").at("/records/0/receipt");
        post(queue + "/ack", "{\"receipts\":[" + receipt + "]}");
    }

    private static void send(
            KafkaProducer<String, String> producer, String topic, int records, int valueBytes) {
        for (int i = 0; i < records; i++) {
            var unused =
                    producer.send(new ProducerRecord<>(topic, 0, "k" + i, "x".repeat(valueBytes)));
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        var settings =
                new HashMap<String, Object>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrapServers(),
                                "enable.idempotence",
                                false));
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String group) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", group),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static JsonNode post(String path, String body) throws Exception {
        return call("POST", path, body);
    }

    private static JsonNode call(String method, String path, String body) throws Exception {
        HttpResponse<String> response = exchange(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> exchange(String method, String path, String body)
            throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(cluster.httpUrl(1) + path))
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    /** Sends in the background, because the gateway may not read the request. */
    private static Socket request(String text) throws IOException {
        var socket = new Socket("127.0.0.1", URI.create(cluster.httpUrl(1)).getPort());
        Thread.startVirtualThread(() -> {
            try {
                socket.getOutputStream().write(text.getBytes(UTF_8));
            } catch (IOException e) {
                // The gateway has rejected it, or the test has closed the socket.
            }
        });
        return socket;
    }
}
