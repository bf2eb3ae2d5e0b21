package io.taffrail.systemtest.tiers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Each kind of reader replays a topic that has twice as many partitions as the broker's cache has
 * blocks, and causes each block to be downloaded about once.
 */
@Tag("system")
@Tag("swarm")
@Tag("tiering")
class WideReplayTest {
    private static final int PARTITIONS = 64;
    private static final int RECORDS_PER_PARTITION = 480;
    private static final int RECORDS = PARTITIONS * RECORDS_PER_PARTITION;
    private static final int BLOCKS = 2 * PARTITIONS;
    private static final List<TopicPartition> ALL =
            IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition("events", i)).toList();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir private static Path directory;
    private static NodeProcess node;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        node = new NodeProcess(directory);
        node.start(
                "taffrail.storage.url=file://" + directory.resolve("store"),
                "group.initial.rebalance.delay.ms=0");
        Map<String, Object> client =
                Map.of("bootstrap.servers", node.bootstrapServers(), "batch.size", 65_536);
        admin = Admin.create(client);
        admin.createTopics(List.of(new NewTopic("events", PARTITIONS, (short) 1))).all().get();
        try (var producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                String value = "\"v%d-%s\"".formatted(i % RECORDS_PER_PARTITION, "x".repeat(4_000));
                producer.send(
                        new ProducerRecord<>("events", i / RECORDS_PER_PARTITION, null, value));
            }
        }
        List<AlterConfigOp> tiering =
                Stream.of(
                                new ConfigEntry("remote.storage.enable", "true"),
                                new ConfigEntry("local.retention.ms", "1"))
                        .map(each -> new AlterConfigOp(each, AlterConfigOp.OpType.SET))
                        .toList();
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "events"), tiering))
                .all()
                .get();
        await().atMost(Duration.ofSeconds(120))
                .until(() ->
                        admin
                                .listOffsets(forAll(OffsetSpec.earliestLocal()))
                                .all()
                                .get()
                                .values()
                                .stream()
                                .allMatch(each -> each.offset() == RECORDS_PER_PARTITION));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    private static <V> Map<TopicPartition, V> forAll(V value) {
        return ALL.stream().collect(Collectors.toMap(Function.identity(), _ -> value));
    }

    private static void assertDownloadsOnce(int expected, Callable<Integer> reader)
            throws Exception {
        long before = requests();
        assertThat(reader.call()).isEqualTo(expected);
        // Each partition also has an index.
        assertThat(requests() - before).isLessThanOrEqualTo(BLOCKS * 11 / 10 + PARTITIONS);
    }

    @Test
    void aConsumerWithSmallFetches() throws Exception {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        node.bootstrapServers(),
                        "auto.offset.reset",
                        "earliest",
                        "max.partition.fetch.bytes",
                        100_000);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(ALL);
            assertDownloadsOnce(
                    RECORDS, () -> readAll(() -> consumer.poll(Duration.ofMillis(100)).count()));
        }
    }

    @Test
    void librdkafkaFromATime() throws Exception {
        String read =
                "kcat -C -b %s -t events -e -q -f '%%o\\n' -o ".formatted(node.bootstrapServers());
        assertDownloadsOnce(
                RECORDS, () -> (int) Program.shell(read + "beginning").output().lines().count());
        assertThat(Program.shell(read + "s@1000").output().lines()).hasSize(RECORDS);
    }

    @Test
    void aStream() throws Exception {
        assertDownloadsOnce(
                RECORDS,
                () -> count(send("GET", "/topics/events/sse?from=earliest&limit=" + RECORDS, "")));
    }

    @Test
    void aRestProxyConsumer() throws Exception {
        send(
                "POST",
                "/consumers/proxy",
                "{'name':'one','format':'json','auto.offset.reset':'earliest'}");
        send("POST", "/consumers/proxy/instances/one/subscription", "{'topics':['events']}");
        assertDownloadsOnce(
                RECORDS,
                () ->
                        readAll(() ->
                                count(
                                        send(
                                                "GET",
                                                "/consumers/proxy/instances/one/records?max_bytes=300000&timeout=200",
                                                ""))));
        send("DELETE", "/consumers/proxy/instances/one", "");
    }

    @Test
    void aQueue() throws Exception {
        String queue = "/topics/events/queues/workers";
        send("PUT", queue, "{'configs':{'share.auto.offset.reset':'earliest'}}");
        assertDownloadsOnce(
                RECORDS,
                () ->
                        readAll(() -> {
                            List<JsonNode> receipts =
                                    json(send("POST", queue + "/receive?limit=100", ""))
                                            .findValues("receipt");
                            // Without a wait, too, it is never empty before the end.
                            assertThat(receipts).isNotEmpty();
                            send("POST", queue + "/ack", "{'receipts':%s}".formatted(receipts));
                            return receipts.size();
                        }));
    }

    @Test
    void aSearch() throws Exception {
        assertDownloadsOnce(
                PARTITIONS, () -> count(send("GET", "/topics/events/sse?search=v400-", "")));
    }

    @Test
    void sql() throws Exception {
        String statement = "{'sql':'select count(value) + 7000000 from events'}";
        assertDownloadsOnce(
                1,
                () ->
                        send("POST", "/ui/v1/sql", statement)
                                        .contains(String.valueOf(7_000_000 + RECORDS))
                                ? 1
                                : 0);
    }

    @Test
    void aBackup() throws Exception {
        Path key =
                Files.writeString(
                        directory.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        assertDownloadsOnce(
                0,
                () ->
                        TaffrailCommand.run(
                                        "-b",
                                        node.bootstrapServers(),
                                        "--http",
                                        node.httpUrl(),
                                        "backup",
                                        "create",
                                        "file://" + directory.resolve("backup"),
                                        "--key-file",
                                        key.toString(),
                                        "--topic",
                                        "events")
                                .exitCode());
    }

    @Test
    void theLagInSecondsDownloadsNoRecords() throws Exception {
        long before = metric("taffrail_store_downloaded_bytes_total");
        admin.alterConsumerGroupOffsets("behind", forAll(new OffsetAndMetadata(1))).all().get();

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(
                                        json(send(
                                                        "GET",
                                                        "/v3/clusters/local/consumer-groups/behind/lags",
                                                        ""))
                                                .findValues("lag_seconds"))
                                .hasSize(PARTITIONS)
                                .allMatch(JsonNode::isNumber));
        assertThat(metric("taffrail_store_downloaded_bytes_total") - before).isLessThan(500_000);
    }

    private static int readAll(Callable<Integer> poll) {
        int[] total = {0};
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(120))
                .until(() -> (total[0] += poll.call()) >= RECORDS);
        return total[0];
    }

    private static int count(String text) {
        return (int) Pattern.compile("\"v\\d+-x").matcher(text).results().count();
    }

    private static long requests() throws Exception {
        return metric("taffrail_store_requests_total{operation=\"get\"}");
    }

    private static long metric(String series) throws Exception {
        return send("GET", "/actuator/prometheus", "")
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static String send(String method, String path, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        var response =
                HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                        .get(120, TimeUnit.SECONDS);
        assertThat(response.statusCode()).as(() -> path + ": " + response.body()).isLessThan(300);
        return response.body();
    }
}
