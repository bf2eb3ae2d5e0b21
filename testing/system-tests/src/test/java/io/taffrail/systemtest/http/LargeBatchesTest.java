package io.taffrail.systemtest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batches that fill or exceed a gateway's share of its default heap. */
@Tag("system")
class LargeBatchesTest {

    private static final int LARGE_BYTES = 60_000_000;
    private static final int FITTING_BYTES = 31_000_000;
    private static final int BATCH_BYTES_MAX = 64 << 20;
    private static final String TOPIC = "videos";
    private static final String RECEIVE = "queues/workers/receive?limit=1&lock=10m";
    private static final Pattern RECEIPT = Pattern.compile("\"receipt\":(\"[^\"]+\")");
    private static final Pattern REDRIVEN = Pattern.compile("\"redriven\":(\\d+)");
    private static final List<String> SCHEDULED_TOPICS = List.of("a", "b", "c", "d");
    private static final int JOBS = 12;
    private static final String REMEDY = "increase its TAFFRAIL_HEAP";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    @Tag("swarm")
    @Tag("load")
    void itsReadersAreRejectedUntilTheHeapIsLarger(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            write(node, "before".getBytes(UTF_8), new byte[LARGE_BYTES], "after".getBytes(UTF_8));
            assertThat(receive(node, "")).contains("before");

            assertRejected(node, "GET", "partitions/0/records/1");
            assertRejected(node, "GET", "records?from=videos:0=1");
            assertRejected(node, "POST", RECEIVE);
            assertThat(send(node, "GET", "sse?from=earliest").join().body())
                    .contains("before", REMEDY)
                    .doesNotContain("after");
            assertThat(send(node, "GET", "records?from=earliest").join().body())
                    .as("a page ends before the batch")
                    .contains("before", ":0=1\"")
                    .doesNotContain("after");
            assertRestConsumerIsRejected(node);
            assertThat(send(node, "GET", "partitions/0/records/2").join().body()).contains("after");
            assertThat(node.output()).containsOnlyOnce("queue workers waits in videos-0");
            assertThat(consumedBytes(node, 1)).isEqualTo(LARGE_BYTES);
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> assertThat(lags(node)).containsPattern("\"lag_seconds\":\\d"));

            node.stop();
            node.environment().put("TAFFRAIL_HEAP", "768m");
            node.start();
            String jobs =
                    receive(node, "&value_format=base64") + receive(node, "&value_format=base64");
            assertThat(jobs.replace("AAAA", ""))
                    .as("the rejected receives were no deliveries")
                    .containsPattern("\"offset\":1,.{0,400}?\"delivery_count\":1,");
        }
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void manyReadersOfTheLargestBatchesAreServed(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            write(
                    node,
                    IntStream.range(0, 4)
                            .mapToObj(each -> record(each, new byte[FITTING_BYTES]))
                            .toList());

            List<CompletableFuture<HttpResponse<Void>>> responses = new ArrayList<>();
            for (int each = 0; each < 8; each++) {
                for (HttpRequest request :
                        List.of(
                                request(node, "GET", "partitions/%d/records/0".formatted(each % 4)),
                                request(node, "GET", "records?from=earliest&limit=1"),
                                request(
                                        node,
                                        "POST",
                                        "queues/q%d/receive?limit=1&wait=20s".formatted(each)))) {
                    responses.add(http.sendAsync(request, BodyHandlers.discarding()));
                }
            }

            // The spool for responses can be full.
            assertThat(responses)
                    .extracting(each -> each.join().statusCode())
                    .contains(200)
                    .isSubsetOf(200, 503);
            assertThat(send(node, "GET", "partitions/3/records/0").join().body().length())
                    .isGreaterThan(FITTING_BYTES);
            assertThat(node.output()).doesNotContain("OutOfMemoryError", "waits in");
        }
    }

    @Test
    void readersOfCommittedRecordsPassAnAbortedBatch(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            write(node, "before".getBytes(UTF_8));
            try (var producer = begin(node, record(0, new byte[LARGE_BYTES]))) {
                producer.abortTransaction();
            }
            produce(node, List.of(record(0, "after".getBytes(UTF_8))));

            await().untilAsserted(() ->
                    assertThat(send(node, "GET", "records?from=videos:0=1").join().body())
                            .contains("after"));
            assertThat(send(node, "GET", "sse?from=earliest&limit=2").join().body())
                    .contains("before", "after");
            assertThat(receive(node, "") + receive(node, "")).contains("before", "after");
            assertRejected(node, "GET", "records?from=videos:0=1&isolation=uncommitted");
        }
    }

    /**
     * A broker with a larger heap than the gateway's can accept such a batch in a compacted topic.
     */
    @Test
    @Tag("swarm")
    @Tag("load")
    void aScheduleNamesTheBatchThatStopsIt(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.environment().put("TAFFRAIL_HEAP", "768m");
            node.start();
            createSchedules(node);
            try (var producer =
                    begin(node, scheduled("a", "large", Long.MAX_VALUE / 2_000_000, LARGE_BYTES))) {
                producer.abortTransaction();
            }
            produce(
                    node,
                    List.of(scheduled("b", "large", Long.MAX_VALUE / 2_000_000, LARGE_BYTES)));
            node.stop();
            node.environment().remove("TAFFRAIL_HEAP");
            node.start();

            produce(node, List.of(scheduled("a", "small", System.currentTimeMillis(), 1)));

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> {
                        assertThat(
                                        http.send(
                                                        get(node, "a/partitions/0/records/0"),
                                                        BodyHandlers.ofString())
                                                .statusCode())
                                .isEqualTo(200);
                        assertThat(
                                        http.send(get(node, "b/scheduled"), BodyHandlers.ofString())
                                                .body())
                                .contains("has stopped", REMEDY);
                    });
        }
    }

    private static KafkaProducer<byte[], byte[]> begin(
            NodeProcess node, ProducerRecord<byte[], byte[]> record) throws Exception {
        var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                node.bootstrapServers(),
                                "transactional.id",
                                "upload",
                                "max.request.size",
                                BATCH_BYTES_MAX,
                                "buffer.memory",
                                BATCH_BYTES_MAX),
                        new ByteArraySerializer(),
                        new ByteArraySerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(record).get();
        return producer;
    }

    @Test
    void aQueueDeliversALargeBatchBesideABacklog(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
            records.add(record(0, "x".repeat(3_000_000).getBytes(UTF_8)));
            IntStream.range(0, 150)
                    .forEach(each -> records.add(record(1 + each % 3, "small".getBytes(UTF_8))));
            write(node, records);

            // Each receive starts at a random one of the four partitions.
            assertThat(
                            Stream.generate(() -> receive(node, ""))
                                    .limit(100)
                                    .filter(each -> each.length() > 3_000_000)
                                    .findFirst())
                    .hasValueSatisfying(job ->
                            assertThat(job.replace("xxxx", "")).contains("\"delivery_count\":1,"));
        }
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void aKeyInEveryPartitionIsLookedUpWithinTheHeap(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            byte[] value = "x".repeat(3_000_000).getBytes(UTF_8);
            long nowMs = System.currentTimeMillis();
            write(
                    node,
                    IntStream.range(0, 100)
                            .mapToObj(each ->
                                    new ProducerRecord<>(
                                            TOPIC,
                                            each,
                                            nowMs - Math.abs(each - 42),
                                            "same".getBytes(UTF_8),
                                            value))
                            .toList());

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() ->
                            assertThat(
                                            send(node, "GET", "table/same")
                                                    .join()
                                                    .body()
                                                    .replace("xxxx", ""))
                                    .contains("\"partition\":42,"));
            assertThat(send(node, "DELETE", "table/same").join().statusCode()).isEqualTo(200);
            assertThat(send(node, "GET", "table/same").join().statusCode()).isEqualTo(404);
        }
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void largeRecordsThatAreDueTogetherAreDelivered(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            createSchedules(node);
            schedule(
                    node, "a", "later", System.currentTimeMillis() + Duration.ofDays(2).toMillis());
            var reads =
                    Stream.of(
                                    "a/scheduled/later",
                                    "a/scheduled/later",
                                    "a/scheduled/later",
                                    "a/scheduled")
                            .map(path -> http.sendAsync(get(node, path), BodyHandlers.discarding()))
                            .toList();
            assertThat(reads).extracting(each -> each.join().statusCode()).containsOnly(200);

            scheduleEverywhere(node, System.currentTimeMillis() + 8_000);

            SCHEDULED_TOPICS.forEach(topic -> awaitRecord(node, topic, 0));
        }
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void theCopiesOfManyLargeDeadLettersAreWritten(@TempDir Path directory) throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();

            queue(node, "POST", "/reject", lockJobs(node));

            awaitRecord(node, "dlq.videos", JOBS - 1);
            assertThat(queue(node, "POST", "/redrive", "{}")).contains("\"redriven\":" + JOBS);
        }
    }

    /** Each of these has a limit of its own. */
    @Test
    @Tag("swarm")
    @Tag("load")
    void deliveriesDeadLettersRedrivesAndReadersFitIntoTheHeapTogether(@TempDir Path directory)
            throws Exception {
        try (http;
                var node = new NodeProcess(directory)) {
            node.start();
            createSchedules(node);
            String receipts = lockJobs(node);
            long dueMs = System.currentTimeMillis() + 8_000;
            scheduleEverywhere(node, dueMs);
            await().atMost(Duration.ofSeconds(60)).until(() -> System.currentTimeMillis() >= dueMs);

            queue(node, "POST", "/reject", receipts);
            var reads =
                    IntStream.range(0, JOBS)
                            .mapToObj(
                                    each -> get(node, TOPIC + "/partitions/" + each + "/records/0"))
                            .map(request -> http.sendAsync(request, BodyHandlers.discarding()))
                            .toList();
            int[] redriven = {0};
            await().atMost(Duration.ofSeconds(120))
                    .until(() -> {
                        REDRIVEN.matcher(queue(node, "POST", "/redrive", "{}"))
                                .results()
                                .forEach(each -> redriven[0] += Integer.parseInt(each.group(1)));
                        return redriven[0] == JOBS;
                    });

            SCHEDULED_TOPICS.forEach(topic -> awaitRecord(node, topic, 0));
            assertThat(reads).extracting(each -> each.join().statusCode()).isSubsetOf(200, 503);
            assertThat(node.output()).doesNotContain("OutOfMemoryError");
        }
    }

    /** Returns the receipts of a large job in each partition, whose dead letters get copies. */
    private String lockJobs(NodeProcess node) throws Exception {
        byte[] value = "x".repeat(FITTING_BYTES).getBytes(UTF_8);
        write(node, IntStream.range(0, JOBS).mapToObj(each -> record(each, value)).toList());
        create(node, "dlq.videos", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        queue(
                node,
                "PUT",
                "",
                "{\"configs\":{\"errors.deadletterqueue.topic.name\":\"dlq.videos\"}}");
        List<String> receipts = new ArrayList<>();
        await().atMost(Duration.ofSeconds(120))
                .until(() -> {
                    RECEIPT.matcher(receive(node, ""))
                            .results()
                            .forEach(each -> receipts.add(each.group(1)));
                    return receipts.size() == JOBS;
                });
        return "{\"receipts\":[" + String.join(",", receipts) + "]}";
    }

    private void awaitRecord(NodeProcess node, String topic, int offset) {
        HttpRequest request = get(node, topic + "/partitions/0/records/" + offset);
        await().atMost(Duration.ofSeconds(120))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(http.send(request, BodyHandlers.ofString()).body().length())
                                .isGreaterThan(FITTING_BYTES));
    }

    private static void createSchedules(NodeProcess node) throws Exception {
        for (String topic : SCHEDULED_TOPICS) {
            create(node, topic, 1, Map.of());
            assertThat(
                            Program.shell(
                                            "curl -s -o /dev/null -w %%{http_code} -H 'Deliver-After: 1d' -d x %s/topics/%s/records"
                                                    .formatted(node.httpUrl(), topic))
                                    .output())
                    .isEqualTo("202");
        }
    }

    private static void scheduleEverywhere(NodeProcess node, long dueMs) throws Exception {
        for (String topic : SCHEDULED_TOPICS) {
            schedule(node, topic, "soon", dueMs);
        }
    }

    private static void schedule(NodeProcess node, String topic, String id, long dueMs)
            throws Exception {
        produce(node, List.of(scheduled(topic, id, dueMs, FITTING_BYTES)));
    }

    private static ProducerRecord<byte[], byte[]> scheduled(
            String topic, String id, long dueMs, int bytes) {
        var record =
                new ProducerRecord<>(
                        "__scheduled." + topic,
                        0,
                        id.getBytes(UTF_8),
                        "x".repeat(bytes).getBytes(UTF_8));
        record.headers().add("deliver-at", Long.toString(dueMs).getBytes(UTF_8));
        return record;
    }

    private String queue(NodeProcess node, String method, String action, String json)
            throws Exception {
        var response =
                http.send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                node.httpUrl()
                                                        + "/topics/videos/queues/workers"
                                                        + action))
                                .header("Content-Type", "application/json")
                                .method(method, BodyPublishers.ofString(json))
                                .build(),
                        BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return response.body();
    }

    private static HttpRequest get(NodeProcess node, String path) {
        return HttpRequest.newBuilder(URI.create(node.httpUrl() + "/topics/" + path)).build();
    }

    private String receive(NodeProcess node, String parameters) {
        return send(node, "POST", RECEIVE + "&wait=20s" + parameters).join().body();
    }

    private static String lags(NodeProcess node) {
        return Program.shell(
                        "curl -s %s/v3/clusters/local/consumer-groups/billing/lags"
                                .formatted(node.httpUrl()))
                .output();
    }

    private void assertRejected(NodeProcess node, String method, String path) {
        var together = Stream.generate(() -> send(node, method, path)).limit(4).toList();
        assertThat(together)
                .extracting(CompletableFuture::join)
                .allSatisfy(response -> {
                    assertThat(response.statusCode()).as(path).isEqualTo(413);
                    assertThat(response.body()).contains("the batch at offset 1", REMEDY);
                });
    }

    private static void assertRestConsumerIsRejected(NodeProcess node) {
        Program polls =
                Program.shell(
                        """
                        post() { curl -s -H 'Content-Type: application/vnd.kafka.v2+json' -d "$2" "$1"; }
                        group=%s/consumers/players
                        post $group '{"name":"a","format":"binary","auto.offset.reset":"earliest"}'
                        post $group/instances/a/assignments '{"partitions":[{"topic":"videos","partition":0}]}'
                        for poll in 1 2; do curl -s "$group/instances/a/records?timeout=10000"; done
                        """
                                .formatted(node.httpUrl()));
        assertThat(polls.output()).contains("\"offset\":0", REMEDY).doesNotContain("\"offset\":2");
    }

    private CompletableFuture<HttpResponse<String>> send(
            NodeProcess node, String method, String path) {
        return http.sendAsync(request(node, method, path), BodyHandlers.ofString());
    }

    private static HttpRequest request(NodeProcess node, String method, String path) {
        return HttpRequest.newBuilder(URI.create(node.httpUrl() + "/topics/" + TOPIC + "/" + path))
                .method(method, BodyPublishers.noBody())
                .build();
    }

    private static ProducerRecord<byte[], byte[]> record(int partition, byte[] value) {
        return new ProducerRecord<>(TOPIC, partition, null, value);
    }

    private static void write(NodeProcess node, byte[]... values) throws Exception {
        write(node, Stream.of(values).map(each -> record(0, each)).toList());
    }

    private static void write(NodeProcess node, List<ProducerRecord<byte[], byte[]>> records)
            throws Exception {
        int partitions =
                records.stream().mapToInt(ProducerRecord::partition).max().orElseThrow() + 1;
        create(
                node,
                TOPIC,
                partitions,
                Map.of("cleanup.policy", records.getFirst().key() == null ? "delete" : "compact"));
        produce(node, records);
    }

    private static void create(
            NodeProcess node, String topic, int partitions, Map<String, String> settings)
            throws Exception {
        var configs = new HashMap<>(settings);
        configs.put("max.message.bytes", "" + BATCH_BYTES_MAX);
        try (var admin =
                Admin.create(
                        Map.<String, Object>of("bootstrap.servers", node.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    private static void produce(NodeProcess node, List<ProducerRecord<byte[], byte[]>> records)
            throws Exception {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers", node.bootstrapServers(),
                        "max.request.size", BATCH_BYTES_MAX,
                        "buffer.memory", BATCH_BYTES_MAX);
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var record : records) {
                producer.send(record).get();
            }
        }
    }

    /** Leaves the group at that offset. */
    private static int consumedBytes(NodeProcess node, long offset) {
        try (var consumer =
                new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                node.bootstrapServers(),
                                "group.id",
                                "billing",
                                "enable.auto.commit",
                                false),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            var partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
            consumer.seek(partition, offset);
            return consumer.poll(Duration.ofSeconds(60)).iterator().next().value().length;
        }
    }
}
