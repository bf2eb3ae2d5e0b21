package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The steps of docs/guides/recovery.md on a single node, with real processes and Kafka's client.
 */
@Tag("system")
@Timeout(600)
class RecoveryPageTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir Path directory;

    private NodeProcess node;

    @BeforeEach
    void prepare() {
        node = new NodeProcess(directory);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    @Tag("swarm")
    @Tag("storage")
    void aBackupRestoresRecordsAndCommittedOffsets() throws Exception {
        start();
        create("orders", 1);
        send(ORDERS, "a", "b");
        commit(1);
        node.stop();
        copy(node.data(), directory.resolve("backup"));
        start();
        send(ORDERS, "c");
        commit(3);
        node.stop();

        Node.deleteAll(node.data());
        copy(directory.resolve("backup"), node.data());
        start();

        send(ORDERS, "d");
        assertThat(read(ORDERS)).containsExactly("a", "b", "d");
        try (Admin admin = Admin.create(client())) {
            var offsets = admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata();
            assertThat(offsets.get().get(ORDERS).offset()).isEqualTo(1);
        }
    }

    @Test
    @Tag("swarm")
    @Tag("storage")
    void aMissingLogIsOfflineUntilItsCopyIsRestored() throws Exception {
        start();
        create("orders", 1);
        send(ORDERS, "a", "b");
        node.stop();
        Path log = node.data().resolve("broker/orders-0");
        Files.move(log, directory.resolve("copy"));
        start();
        awaitOffline();
        node.stop();

        copy(directory.resolve("copy"), log);
        start();

        assertThat(read(ORDERS)).containsExactly("a", "b");
        awaitHealth("ok: ");
    }

    @Test
    void aTruncatedLogIsOfflineUntilAnUncleanElection() throws Exception {
        start();
        create("orders", 1);
        send(ORDERS, "a", "b", "c");
        node.stop();
        Path segment = node.data().resolve("broker/orders-0/00000000000000000000.log");
        try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 3);
        }
        start();
        try (Admin admin = Admin.create(client())) {
            // The broker checks a log when it is first used.
            var end = admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest())).all();
            awaitOffline();
            assertThat(end.isDone() && !end.isCompletedExceptionally()).isFalse();
            admin.close(Duration.ZERO);
        }

        Program election =
                Program.kafkaTool(
                        "org.apache.kafka.tools.LeaderElectionCommand",
                        ("--bootstrap-server "
                                        + node.bootstrapServers()
                                        + " --election-type unclean --topic orders --partition 0")
                                .split(" "));

        assertThat(election.exitCode()).as(election.output()).isZero();
        send(ORDERS, "d");
        assertThat(read(ORDERS)).containsExactly("a", "d");
    }

    @Test
    void anUnmountedDiskPreventsStartupUntilItIsAbandoned() throws Exception {
        Path second = directory.resolve("disk2");
        String disks =
                "taffrail.broker.log-directories=" + directory.resolve("disk1") + "," + second;
        start(disks);
        create("orders", 2);
        var other = new TopicPartition("orders", 1);
        send(ORDERS, "a");
        send(other, "a");
        node.stop();
        boolean isFirstLost = Files.exists(second.resolve("orders-0"));
        assertThat(Files.exists(second.resolve("orders-1"))).isNotEqualTo(isFirstLost);
        Files.move(second, directory.resolve("unmounted"));
        Files.createDirectory(second);

        node.environment()
                .put("TAFFRAIL_BROKER_ACCEPTLOSS", tokenOfFailedStart("Mount the disk", disks));
        start(disks);

        send(ORDERS, "b");
        send(other, "b");
        assertThat(read(isFirstLost ? ORDERS : other)).containsExactly("b");
        assertThat(read(isFirstLost ? other : ORDERS)).containsExactly("a", "b");
    }

    @Test
    @Tag("swarm")
    @Tag("storage")
    void aTopicThatOlderMetadataLacksIsAdopted() throws Exception {
        Path controller = node.data().resolve("controller");
        start();
        node.stop();
        copy(controller, directory.resolve("older"));
        start();
        create("orders", 2);
        var other = new TopicPartition("orders", 1);
        send(ORDERS, "a", "b");
        send(other, "x");
        node.stop();
        Node.deleteAll(controller);
        copy(directory.resolve("older"), controller);

        start("taffrail.broker.accept-loss=" + tokenOfFailedStart("older copy"));
        awaitHealth("broker 1 has 2 stray logs");
        assertThat(taffrail("stray", "list")).contains(" orders-0 ", " orders-1 ");
        assertThat(taffrail("stray", "adopt", "--topic", "orders"))
                .contains(
                        "created topic orders with 2 partitions",
                        "orders-0, which ends at offset 2");

        send(ORDERS, "c");
        assertThat(read(ORDERS)).containsExactly("a", "b", "c");
        awaitHealth("ok: ");
        node.stop();
        start();
        assertThat(read(ORDERS)).containsExactly("a", "b", "c");
        assertThat(read(other)).containsExactly("x");
    }

    /** The main class of {@code taffrail up}. */
    private void start(String... settings) throws Exception {
        node.startAs(Standalone.class, List.of(), settings);
    }

    private String tokenOfFailedStart(String reason, String... settings) throws Exception {
        assertThatThrownBy(() -> start(settings)).hasMessageContainingAll("cannot start", reason);
        return Pattern.compile("accept-loss=(\\S+)")
                .matcher(node.output())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private void awaitOffline() {
        awaitHealth(
                "orders-0: no replica has all committed records",
                "unclean election",
                "docs/guides/recovery.md");
    }

    private void awaitHealth(String... parts) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(taffrail("cluster", "health")).contains(parts));
    }

    private String taffrail(String... words) {
        return TaffrailCommand.run(
                        Stream.concat(Stream.of(words), Stream.of("--http", node.httpUrl()))
                                .toArray(String[]::new))
                .output();
    }

    private static void copy(Path from, Path to) {
        assertThat(Program.run("cp", "-a", from.toString(), to.toString()).exitCode()).isZero();
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", node.bootstrapServers());
    }

    private void create(String topic, int partitions) throws Exception {
        try (Admin admin = Admin.create(client())) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
        }
    }

    private void commit(long offset) throws Exception {
        try (Admin admin = Admin.create(client())) {
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(ORDERS, new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    /** With a new idempotent producer, one batch for each value. */
    private void send(TopicPartition to, String... values) throws Exception {
        try (var producer =
                new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value)).get();
            }
        }
    }

    private List<String> read(TopicPartition from) {
        try (var consumer =
                new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(from));
            consumer.seekToBeginning(List.of(from));
            long end = consumer.endOffsets(List.of(from)).get(from);
            var values = new ArrayList<String>();
            while (consumer.position(from) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> values.add(each.value()));
            }
            return values;
        }
    }
}
