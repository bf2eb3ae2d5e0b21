package io.taffrail.systemtest.backup;

import static io.taffrail.systemtest.backup.RestoringClient.batch;
import static io.taffrail.systemtest.backup.RestoringClient.joined;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.protocol.records.GapBatch;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.ScriptedMirror;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node with mirrored topics. The test takes the part of the mirror. */
abstract class MirroredNode {

    static final String TARGETS = "taffrail.gateway.webhook-targets";
    static final String V3 = "/v3/clusters/local";
    static final String JSON = "-HContent-Type:application/json";
    static final String READ_ONLY = "topic %s is mirrored and read-only";
    static final String REMEDY = "taffrail mirror promote";

    /** Records at the offsets 1,000 and 1,005, between offsets that have none. */
    static final ByteBuffer RECORDS =
            joined(
                    GapBatch.of(0, 999, -1, 5_000),
                    batch(1_000, 5_000, "a", "{\"n\":\"first\"}"),
                    GapBatch.of(1_001, 1_004, -1, 5_000),
                    batch(1_005, 7_000, "b", "{\"n\":\"second\"}"),
                    GapBatch.of(1_006, 1_006, -1, 7_000));

    @TempDir static Path directory;
    static Standalone node;
    static Admin admin;
    static ScriptedMirror mirror;
    static RestoringClient copier;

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

    static void mirrored(String topic, Map<String, String> settings) throws Exception {
        mirror.create(topic, 1, settings);
        copy(topic, RECORDS);
    }

    static void copy(String topic, ByteBuffer batches) {
        soon().untilAsserted(
                        () -> assertThat(copier.send(topic, batches)).containsExactly(Errors.NONE));
    }

    static void promote(String topic) throws Exception {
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

    static Map<String, Object> connection(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", node.bootstrapServers());
        return all;
    }

    static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(
                connection(settings), new StringSerializer(), new StringSerializer());
    }

    static long committed(String group, TopicPartition partition) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition)
                .offset();
    }

    static long offset(String topic, OffsetSpec spec) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
    }

    static List<String> read(String topic, int number) {
        return read(node.bootstrapServers(), new TopicPartition(topic, number));
    }

    /** The offset, timestamp and key of each committed record. */
    static List<String> read(String brokers, TopicPartition partition) {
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
    static String curl(String path, String... options) {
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

    static JsonNode json(String path, String... options) {
        String response = curl(path, options);
        assertThat(response).endsWith("200");
        return JsonMapper.shared().readTree(response.substring(0, response.length() - 3));
    }

    static void awaitFrames(String path, String sent, String... expected) {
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

    static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO).pollInSameThread().atMost(Duration.ofMinutes(1));
    }
}
