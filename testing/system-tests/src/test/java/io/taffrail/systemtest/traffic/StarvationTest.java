package io.taffrail.systemtest.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Background work finishes while a producer writes as fast as the brokers accept. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("load")
class StarvationTest {
    private static final int RECORDS = 4_000;
    private static final byte[] VALUE = new byte[16_000];

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aFollowerRejoinsAndCleanupsAdvance() throws Exception {
        String[] settings = {
            "log.cleaner.backoff.ms=100",
            "log.retention.check.interval.ms=500",
            "taffrail.broker.maintenance-ms=500",
            "taffrail.storage.url=file://" + directory.resolve("store")
        };
        try (var first = node("a", "--cluster");
                var second = node("b", "--join", first.httpUrl());
                var third = node("c", "--join", first.httpUrl())) {
            for (NodeProcess each : List.of(first, second, third)) {
                each.start(settings);
            }
            Map<String, Object> client = Map.of("bootstrap.servers", first.bootstrapServers());
            try (Admin admin = Admin.create(client);
                    var producer =
                            new KafkaProducer<>(
                                    client, new StringSerializer(), new ByteArraySerializer())) {
                eventually(
                        "three brokers", () -> admin.describeCluster().nodes().get().size() == 3);
                admin.createTopics(
                                List.of(
                                        topic("flood", 6),
                                        topic("compacted", 1),
                                        topic("tiered", 1),
                                        topic("expired", 1)))
                        .all()
                        .get();
                third.stop();
                for (String topic : List.of("compacted", "tiered", "expired")) {
                    send(producer, topic);
                }
                producer.flush();
                var isOver = new AtomicBoolean();
                var flood =
                        CompletableFuture.runAsync(
                                () -> {
                                    while (!isOver.get()) {
                                        send(producer, "flood");
                                    }
                                },
                                task -> Thread.ofPlatform().daemon().start(task));
                try {
                    third.start(settings);
                    awaitBackgroundWork(admin, first.data());
                    assertThat(flood).isNotDone();
                    assertThat(offset(admin, "flood", OffsetSpec.latest())).isPositive();
                } finally {
                    isOver.set(true);
                }
                flood.get();
            }
        }
    }

    private static void awaitBackgroundWork(Admin admin, Path data) throws Exception {
        ColdTopic.set(admin, "compacted", "cleanup.policy", "compact");
        ColdTopic.set(admin, "tiered", "remote.storage.enable", "true");
        ColdTopic.set(admin, "tiered", "local.retention.ms", "1");
        ColdTopic.set(admin, "expired", "retention.ms", "1");
        eventually(
                "the follower",
                () ->
                        admin
                                .describeTopics(List.of("flood", "compacted"))
                                .allTopicNames()
                                .get()
                                .values()
                                .stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .allMatch(partition -> partition.isr().size() == 3));
        eventually(
                "compaction",
                () -> offset(admin, "compacted", OffsetSpec.forTimestamp(1)) > RECORDS / 2);
        eventually("uploads", () -> offset(admin, "tiered", OffsetSpec.earliestLocal()) == RECORDS);
        eventually(
                "retention",
                () -> {
                    try (Stream<Path> files = Files.walk(data)) {
                        return files.filter(file -> file.getParent().endsWith("expired-0"))
                                        .mapToLong(file -> file.toFile().length())
                                        .max()
                                        .orElseThrow()
                                < VALUE.length;
                    }
                });
    }

    private NodeProcess node(String name, String... options) throws IOException {
        var node = new NodeProcess(Files.createDirectory(directory.resolve(name)));
        node.options().addAll(List.of(options));
        node.options().addAll(List.of("--controller-port", "" + FreePorts.nextPair()));
        // The threads of a large machine.
        node.environment()
                .put("TAFFRAIL_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=8");
        return node;
    }

    /** The size limit bounds the flood. */
    private static NewTopic topic(String name, int partitions) {
        return new NewTopic(name, partitions, (short) 3)
                .configs(
                        Map.of(
                                "segment.bytes",
                                "8000000",
                                "retention.bytes",
                                "200000000",
                                "file.delete.delay.ms",
                                "1000"));
    }

    private static void send(KafkaProducer<String, byte[]> producer, String topic) {
        for (int i = 0; i < RECORDS; i++) {
            var _ = producer.send(new ProducerRecord<>(topic, "key-" + i % 100, VALUE));
        }
    }

    private static long offset(Admin admin, String topic, OffsetSpec spec) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
    }

    private static void eventually(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(condition);
    }
}
