package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.faults.SmallDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes whose entire data is on small real file systems, which fill up under load. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FullDisksTest {
    private static final String TOPIC = "bulk";
    private static final int PARTITIONS = 3;
    private static final int VALUE_BYTES = 50_000;
    private static final int ROUND_RECORDS = 60;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<SmallDisk> disks = new ArrayList<>();
    private final List<GrowingNode> nodes = new ArrayList<>();

    /** The number in each acknowledged record, by its partition and offset. */
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

    private int sent;

    enum Filler {
        PRODUCER,
        OTHER_PROGRAM
    }

    enum Remedy {
        DELETE,
        RETENTION
    }

    @Test
    void aNodeRecoversWhenAnotherProgramFillsTheDisk() throws Exception {
        fillAndRecover("ext4", 1, Filler.OTHER_PROGRAM, Remedy.DELETE);
    }

    @Tag("swarm")
    @Tag("disks")
    @Tag("alone")
    @ParameterizedTest
    @CsvSource({
        "ext4, PRODUCER, RETENTION",
        "xfs, PRODUCER, DELETE",
        "xfs, OTHER_PROGRAM, RETENTION",
        "btrfs, PRODUCER, RETENTION",
        "btrfs, OTHER_PROGRAM, DELETE"
    })
    void oneNodeRecovers(String kind, Filler filler, Remedy remedy) throws Exception {
        fillAndRecover(kind, 1, filler, remedy);
    }

    @Tag("swarm")
    @Tag("disks")
    @Tag("alone")
    @ParameterizedTest
    @CsvSource({
        "ext4, PRODUCER, RETENTION",
        "xfs, OTHER_PROGRAM, DELETE",
        "btrfs, OTHER_PROGRAM, RETENTION"
    })
    void threeNodesRecover(String kind, Filler filler, Remedy remedy) throws Exception {
        fillAndRecover(kind, 3, filler, remedy);
    }

    /** The commits write three times the space that producers leave. */
    @Tag("swarm")
    @Tag("disks")
    @Tag("alone")
    @ParameterizedTest
    @CsvSource({"100, 19", "8000, 192", "100000, 192"})
    void offsetCommitsContinueOnAFullDisk(int diskMb, int commitsMb) throws Exception {
        SmallDisk disk = SmallDisk.mount(directory, "node-1", "ext4", diskMb);
        disks.add(disk);
        Files.deleteIfExists(disk.path().resolve("lost+found"));
        var node = new GrowingNode(directory, 1, false);
        nodes.add(node);
        node.up("--set", "log.cleaner.backoff.ms=1000");
        long freeMb = disk.path().toFile().getUsableSpace() >> 20;
        disk.fill((int) freeMb - commitsMb / 3 - 10);
        try (Admin admin = Admin.create(settings());
                var producer = producer()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1))).all().get();
            commit(admin, 0);
            soon().until(() ->
                    write(producer, TOPIC).stream()
                            .anyMatch(KafkaStorageException.class::isInstance));
        }

        // About 50,000 commits, so that the rate is in proportion to the space.
        String metadata = "m".repeat(Math.min(4_000, commitsMb * 20));
        Map<String, Object> settings = settings();
        settings.putAll(Map.of("group.id", "readers", "default.api.timeout.ms", 20_000));
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partition = new TopicPartition(TOPIC, 0);
            long commits = ((long) commitsMb << 20) / metadata.length();
            for (long offset = 1; offset <= commits; offset++) {
                consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset, metadata)));
            }
            assertThat(consumer.committed(Set.of(partition)).get(partition).offset())
                    .isEqualTo(commits);
        }
        assertHealthy();
    }

    @AfterEach
    void stop() throws Exception {
        nodes.forEach(GrowingNode::close);
        for (SmallDisk disk : disks) {
            disk.close();
        }
    }

    private void fillAndRecover(String kind, int count, Filler filler, Remedy remedy)
            throws Exception {
        for (int number = 1; number <= count; number++) {
            start(kind, number, count);
        }
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(TOPIC, PARTITIONS, (short) count),
                                    new NewTopic("other", PARTITIONS, (short) count)))
                    .all()
                    .get();
            commit(admin, 1);
        }
        try (var producer = producer()) {
            soon().until(() ->
                    write(producer, TOPIC).stream()
                            .anyMatch(KafkaStorageException.class::isInstance));
        }
        assertThat(acknowledged).hasSizeGreaterThan(200);
        if (filler == Filler.OTHER_PROGRAM) {
            for (SmallDisk disk : disks) {
                disk.fillCompletely();
            }
        }
        soon().untilAsserted(() ->
                assertThat(
                                TaffrailCommand.run(
                                                "cluster",
                                                "health",
                                                "--http",
                                                nodes.getFirst().http)
                                        .output())
                        .contains("largest topics: " + TOPIC));

        restart(remedy == Remedy.DELETE);

        assertAllReadable();
        try (Admin admin = Admin.create(settings());
                var producer = producer()) {
            commit(admin, 2);
            if (remedy == Remedy.DELETE) {
                admin.deleteTopics(List.of(TOPIC)).all().get();
            } else {
                var shorter =
                        new AlterConfigOp(
                                new ConfigEntry("retention.ms", "1000"), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(
                                Map.of(
                                        new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                                        List.of(shorter)))
                        .all()
                        .get();
            }
            for (SmallDisk disk : disks) {
                soon().until(() ->
                        disk.path().toFile().getUsableSpace()
                                > acknowledged.size() * (long) VALUE_BYTES / 2);
            }
            soon().pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(write(producer, "other")).isEmpty());
        }
        assertHealthy();
    }

    private void start(String kind, int number, int count) throws Exception {
        SmallDisk disk = SmallDisk.mount(directory, "node-" + number, kind);
        disks.add(disk);
        Files.deleteIfExists(disk.path().resolve("lost+found"));
        var node = new GrowingNode(directory, number, false);
        nodes.add(node);
        if (count == 1) {
            node.up();
        } else if (number == 1) {
            node.up("--cluster");
        } else {
            node.up("--join", nodes.getFirst().http);
        }
    }

    private void restart(boolean isCrash) throws IOException {
        assertHealthy();
        nodes.forEach(isCrash ? GrowingNode::close : GrowingNode::stop);
        for (GrowingNode node : nodes) {
            node.launch(GrowingNode.LAUNCHER);
        }
        for (GrowingNode node : nodes) {
            node.awaitOutput("taffrail is up");
        }
    }

    private void assertHealthy() throws IOException {
        for (GrowingNode node : nodes) {
            assertThat(node.isAlive()).as(node.output()).isTrue();
            assertThat(node.output()).doesNotContain("directory offline", "-stray");
        }
    }

    private static void commit(Admin admin, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(
                        "readers",
                        Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    /** Returns the errors of one round of records. */
    private List<Exception> write(KafkaProducer<byte[], byte[]> producer, String topic) {
        var errors = new CopyOnWriteArrayList<Exception>();
        for (int i = 0; i < ROUND_RECORDS; i++) {
            int number = sent++;
            byte[] value = ByteBuffer.allocate(VALUE_BYTES).putInt(number).array();
            var unused =
                    producer.send(
                            new ProducerRecord<>(topic, i % PARTITIONS, null, value),
                            (at, error) -> {
                                if (error == null) {
                                    acknowledged.put(at.partition() + "@" + at.offset(), number);
                                } else {
                                    errors.add(error);
                                }
                            });
        }
        producer.flush();
        return errors;
    }

    private void assertAllReadable() {
        var missing = new HashMap<>(acknowledged);
        try (var consumer =
                new KafkaConsumer<>(
                        settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(
                    IntStream.range(0, PARTITIONS)
                            .mapToObj(each -> new TopicPartition(TOPIC, each))
                            .toList());
            consumer.seekToBeginning(List.of());
            soon().untilAsserted(() -> {
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(each ->
                                missing.remove(
                                        each.partition() + "@" + each.offset(),
                                        ByteBuffer.wrap(each.value()).getInt()));
                assertThat(missing.size()).as("acknowledged records that were not read").isZero();
            });
        }
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(90));
    }

    private KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> settings = settings();
        settings.putAll(Map.of("acks", "all", "retries", 0, "enable.idempotence", false));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Map<String, Object> settings() {
        return new HashMap<>(
                Map.of("bootstrap.servers", nodes.stream().map(node -> node.kafka).toList()));
    }
}
