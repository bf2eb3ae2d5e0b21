package io.taffrail.systemtest.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads by offset, table lookups and jobs of single records from a producer's large batches. */
@Tag("system")
class SingleRecordsTest {

    private static final int RECORDS = 600;

    @TempDir private static Path data;
    private static Standalone node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        node = Standalone.start(new UpOptions(data, 0, 0, "127.0.0.1", Map.of()));
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void eachReaderGetsItsRecordAndNoneOfAnAbortedTransaction(String codec) throws Exception {
        try (var fixture = new QueueFixture(node, codec);
                var producer =
                        fixture.producer(
                                Map.of(
                                        "transactional.id",
                                        codec,
                                        "compression.type",
                                        codec,
                                        "batch.size",
                                        1_000_000,
                                        "linger.ms",
                                        20_000))) {
            var topic =
                    new NewTopic(codec, 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
            fixture.admin.createTopics(List.of(topic)).all().get();
            producer.initTransactions();
            producer.beginTransaction();
            IntStream.range(0, RECORDS)
                    .forEach(i -> producer.send(new ProducerRecord<>(codec, "k" + i, value(i))));
            producer.commitTransaction();
            producer.beginTransaction();
            IntStream.range(0, RECORDS)
                    .forEach(i ->
                            producer.send(new ProducerRecord<>(codec, "k" + i, value(-i - 1))));
            producer.flush();
            producer.abortTransaction();
        }
        String topic = "/topics/" + codec;

        for (int i = RECORDS - 1; i >= 0; i -= 7) {
            assertThat(
                            call("GET", topic + "/partitions/0/records/" + i, 200)
                                    .get("value")
                                    .asString())
                    .isEqualTo(value(i));
            assertThat(call("GET", topic + "/table/k" + i, 200).get("value").asString())
                    .isEqualTo(value(i));
            call("GET", topic + "/partitions/0/records/" + (RECORDS + 1 + i), 404);
        }

        List<String> jobs = new ArrayList<>();
        for (int limit = 1; jobs.size() < RECORDS; limit = limit % 40 + 1) {
            JsonNode records =
                    call(
                                    "POST",
                                    topic
                                            + "/queues/g-"
                                            + codec
                                            + "/receive?wait=20s&lock=5m&limit="
                                            + limit,
                                    200)
                            .get("records");
            assertThat(records).isNotEmpty();
            records.forEach(each -> jobs.add(each.get("value").asString()));
        }
        assertThat(jobs)
                .isEqualTo(IntStream.range(0, RECORDS).mapToObj(SingleRecordsTest::value).toList());
        assertThat(call("POST", topic + "/queues/g-" + codec + "/receive", 200).get("records"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "7, 10", "3, 200000"})
    void concurrentWorkersGetEachJobOnce(int limit, int valueBytes) throws Exception {
        String topic = "/topics/shared-" + limit;
        int count = valueBytes > 1_000 ? 60 : RECORDS;
        for (int i = 0; i < count; i++) {
            call("POST", topic + "/records", i + " " + "x".repeat(valueBytes), 201);
        }
        Queue<Long> offsets = new ConcurrentLinkedQueue<>();
        String receive = topic + "/queues/g-" + limit + "/receive?lock=5m&limit=" + limit;
        Callable<Void> worker =
                () -> {
                    List<String> receipts = List.of();
                    do {
                        String ack =
                                JsonMapper.shared().writeValueAsString(Map.of("ack", receipts));
                        JsonNode response = call("POST", receive, ack, 200);
                        assertThat(response.path("results").findValuesAsString("receipt"))
                                .isEqualTo(receipts);
                        assertThat(response.findValues("error")).isEmpty();
                        JsonNode records = response.get("records");
                        assertThat(records.size()).isLessThanOrEqualTo(limit);
                        for (JsonNode job : records) {
                            offsets.add(job.get("offset").asLong());
                            assertThat(job.get("value").asString())
                                    .startsWith(job.get("offset") + " ");
                            assertThat(job.get("delivery_count").asInt()).isEqualTo(1);
                        }
                        receipts = records.findValuesAsString("receipt");
                    } while (!receipts.isEmpty());
                    return null;
                };

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var done : threads.invokeAll(Collections.nCopies(24, worker))) {
                done.get();
            }
        }

        assertThat(offsets)
                .containsExactlyInAnyOrderElementsOf(LongStream.range(0, count).boxed().toList());
    }

    private static String value(int number) {
        return "job "
                + number
                + " "
                + UUID.nameUUIDFromBytes(new byte[] {(byte) number, (byte) (number >> 8)});
    }

    private static JsonNode call(String method, String path, int status) throws Exception {
        return call(method, path, "", status);
    }

    private static JsonNode call(String method, String path, String body, int status)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                        .method(method, BodyPublishers.ofString(body));
        var response = client.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }
}
