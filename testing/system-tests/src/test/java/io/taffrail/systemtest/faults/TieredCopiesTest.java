package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies of a node's disks, and of its metadata, that share the bucket with the original. */
@Tag("system")
@Timeout(300)
@Tag("swarm")
@Tag("tiering")
class TieredCopiesTest {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final TopicPartition EMPTY_IN_THE_COPY = new TopicPartition("events", 1);
    private static final TopicPartition PURGED_LATER = new TopicPartition("events", 2);

    @TempDir Path directory;

    private NodeProcess node;
    private NodeProcess copy;

    /**
     * Leaves a copy of a node with uploaded records. The original then uploads more, and purges
     * some.
     */
    @BeforeEach
    void prepare() throws Exception {
        Files.createDirectory(directory.resolve("bucket"));
        node = new NodeProcess(Files.createDirectory(directory.resolve("original")));
        copy = new NodeProcess(Files.createDirectory(directory.resolve("copy")));
        start(node);
        try (Admin admin = Admin.create(client(node))) {
            var settings = Map.of("remote.storage.enable", "true", "local.retention.bytes", "0");
            admin.createTopics(List.of(new NewTopic("events", 3, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
        upload(node, EVENTS, 0, 10);
        upload(node, PURGED_LATER, 0, 10);
        node.stop();
        copy(node.data(), copy.data());
        start(node);
        upload(node, EVENTS, 10, 20);
        upload(node, EMPTY_IN_THE_COPY, 0, 10);
        upload(node, PURGED_LATER, 10, 20);
        upload(node, PURGED_LATER, 20, 30);
        try (Admin admin = Admin.create(client(node))) {
            admin.deleteRecords(Map.of(PURGED_LATER, RecordsToDelete.beforeOffset(20))).all().get();
        }
        awaitSweeps();
        patiently().until(() -> objects("records-00000000000000000020-*").size() == 1);
    }

    @AfterEach
    void close() {
        node.close();
        copy.close();
    }

    @Test
    void olderMetadataFindsTheRecordsThatWereUploadedSince() throws Exception {
        node.stop();
        Node.deleteAll(node.data().resolve("controller"));
        copy(copy.data().resolve("controller"), node.data().resolve("controller"));
        assertThatThrownBy(() -> start(node)).hasMessageContaining("older copy");
        String token =
                Pattern.compile("accept-loss=(\\S+)")
                        .matcher(node.output())
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);

        start(node, "taffrail.broker.accept-loss=" + token);

        awaitRecovery(node, EVENTS, values(0, 20));
        awaitRecovery(node, EMPTY_IN_THE_COPY, values(0, 10));
        awaitRecovery(node, PURGED_LATER, values(20, 30));
        upload(node, EVENTS, 20, 30);
        patiently().until(() -> node.output().contains("delete everything in"));
        // A broker records the copy again if it sees the old mark after the record was deleted.
        patiently()
                .until(() -> {
                    if (!objects("copy-detected_*").isEmpty()) {
                        for (String mark : objects("*_*_*_*_*")) {
                            if (mark.contains("/brokers/") && Files.isRegularFile(Path.of(mark))) {
                                Files.deleteIfExists(Path.of(mark));
                            }
                        }
                    }
                    return objects("index-*").size() == 3;
                });
        assertThat(read(node, EVENTS)).isEqualTo(values(0, 30));
        assertThat(read(node, EMPTY_IN_THE_COPY)).isEqualTo(values(0, 10));
        assertThat(read(node, PURGED_LATER)).isEqualTo(values(20, 30));
    }

    @Test
    void aCopyOfTheDisksReadsItsOwnRecordsAndDeletesNothingOfTheOriginal() throws Exception {
        start(copy);
        awaitRecovery(copy, EVENTS, values(0, 10));
        upload(copy, EVENTS, 10, 15);
        assertThat(read(copy, EVENTS)).isEqualTo(values(0, 15));
        List<String> before = objects("records-*");

        try (Admin admin = Admin.create(client(copy))) {
            admin.deleteTopics(List.of("events")).all().get();
        }

        patiently().until(() -> copy.output().contains("a copy of this cluster"));
        patiently().until(() -> node.output().contains("a copy of this cluster"));
        upload(node, EVENTS, 20, 30);
        assertThat(objects("records-*")).containsAll(before);
        assertThat(read(node, EVENTS)).isEqualTo(values(0, 30));
    }

    /** Until then, readers are told that the index is missing. */
    private static void awaitRecovery(
            NodeProcess process, TopicPartition partition, List<String> values) {
        patiently()
                .ignoreException(KafkaException.class)
                .untilAsserted(() -> assertThat(read(process, partition)).isEqualTo(values));
    }

    private void awaitSweeps() {
        patiently().until(() -> objects("index-*").size() == 3);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60));
    }

    private void start(NodeProcess process, String... more) throws Exception {
        var settings = new ArrayList<>(List.of(more));
        settings.add("taffrail.storage.url=file://" + directory.resolve("bucket"));
        settings.add("taffrail.broker.maintenance-ms=200");
        settings.add("remote.log.manager.task.interval.ms=200");
        process.startAs(Standalone.class, List.of(), settings.toArray(String[]::new));
    }

    private static void copy(Path from, Path to) {
        assertThat(Program.run("cp", "-a", from.toString(), to.toString()).exitCode()).isZero();
    }

    private List<String> objects(String pattern) {
        return Program.run(
                        "find",
                        directory.resolve("bucket").toString(),
                        "-ignore_readdir_race",
                        "-name",
                        pattern)
                .output()
                .lines()
                .toList();
    }

    private static Map<String, Object> client(NodeProcess process) {
        return Map.of("bootstrap.servers", process.bootstrapServers());
    }

    private static List<String> values(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    /** Returns when the records are no longer local. */
    private static void upload(NodeProcess process, TopicPartition partition, int from, int to)
            throws Exception {
        try (var producer =
                        new KafkaProducer<>(
                                client(process), new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(client(process))) {
            for (String value : values(from, to)) {
                producer.send(new ProducerRecord<>("events", partition.partition(), null, value))
                        .get();
            }
            patiently()
                    .until(() ->
                            admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                                            .partitionResult(partition)
                                            .get()
                                            .offset()
                                    == to);
        }
    }

    private static List<String> read(NodeProcess process, TopicPartition partition) {
        try (var consumer =
                new KafkaConsumer<>(
                        client(process), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            var values = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> values.add(each.value()));
            }
            return values;
        }
    }
}
