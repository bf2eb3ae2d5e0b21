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
class TieredCopiesTest {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);

    @TempDir Path directory;

    private NodeProcess node;
    private NodeProcess copy;

    /** Leaves a copy of a node with 10 uploaded records. The original then uploads 10 more. */
    @BeforeEach
    void prepare() throws Exception {
        Files.createDirectory(directory.resolve("bucket"));
        node = new NodeProcess(Files.createDirectory(directory.resolve("original")));
        copy = new NodeProcess(Files.createDirectory(directory.resolve("copy")));
        start(node);
        try (Admin admin = Admin.create(client(node))) {
            var settings = Map.of("remote.storage.enable", "true", "local.retention.bytes", "0");
            admin.createTopics(List.of(new NewTopic("events", 1, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
        upload(node, 0, 10);
        node.stop();
        copy(node.data(), copy.data());
        start(node);
        upload(node, 10, 20);
        patiently().until(() -> objects("index-*").size() == 1);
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

        awaitRecovery(node, values(0, 20));
        upload(node, 20, 30);
        patiently().until(() -> node.output().contains("delete its mark"));
        String mark =
                Pattern.compile("delete its mark file://(\\S+)")
                        .matcher(node.output())
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        Files.delete(Path.of(mark));
        patiently().until(() -> objects("index-*").size() == 1);
        assertThat(read(node)).isEqualTo(values(0, 30));
    }

    @Test
    @Tag("swarm")
    void aCopyOfTheDisksReadsItsOwnRecordsAndDeletesNothingOfTheOriginal() throws Exception {
        start(copy);
        awaitRecovery(copy, values(0, 10));
        upload(copy, 10, 15);
        assertThat(read(copy)).isEqualTo(values(0, 15));
        List<String> before = objects("records-*");

        try (Admin admin = Admin.create(client(copy))) {
            admin.deleteTopics(List.of("events")).all().get();
        }

        patiently().until(() -> copy.output().contains("a copy of this cluster"));
        patiently().until(() -> node.output().contains("a copy of this cluster"));
        upload(node, 20, 30);
        assertThat(objects("records-*")).containsAll(before);
        assertThat(read(node)).isEqualTo(values(0, 30));
    }

    /** Until then, readers are told that the index is missing. */
    private static void awaitRecovery(NodeProcess process, List<String> values) {
        patiently()
                .ignoreException(KafkaException.class)
                .untilAsserted(() -> assertThat(read(process)).isEqualTo(values));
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
    private static void upload(NodeProcess process, int from, int to) throws Exception {
        try (var producer =
                        new KafkaProducer<>(
                                client(process), new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(client(process))) {
            for (String value : values(from, to)) {
                producer.send(new ProducerRecord<>("events", value)).get();
            }
            patiently()
                    .until(() ->
                            admin.listOffsets(Map.of(EVENTS, OffsetSpec.earliestLocal()))
                                            .partitionResult(EVENTS)
                                            .get()
                                            .offset()
                                    == to);
        }
    }

    private static List<String> read(NodeProcess process) {
        try (var consumer =
                new KafkaConsumer<>(
                        client(process), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(EVENTS));
            consumer.seekToBeginning(List.of(EVENTS));
            long end = consumer.endOffsets(List.of(EVENTS)).get(EVENTS);
            var values = new ArrayList<String>();
            while (consumer.position(EVENTS) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> values.add(each.value()));
            }
            return values;
        }
    }
}
