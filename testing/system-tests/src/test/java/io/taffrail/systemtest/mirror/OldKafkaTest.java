package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates from Kafka 2.8 with ZooKeeper, whose jars Maven downloads. */
@Tag("system")
@Tag("swarm")
@Tag("copies")
class OldKafkaTest {

    private static final Path JARS = Path.of("target", "old-kafka").toAbsolutePath();

    @TempDir Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(each -> each.destroyForcibly().onExit().join());
    }

    @Test
    void itsRecordsGroupsAndTimestampLimitsAreCopied() throws Exception {
        String heartbeats = "__debezium-heartbeat.shop";
        long aheadMs = System.currentTimeMillis() + 2 * 3_600_000;
        try (var source = new Clients(startKafka());
                var node = Node.up(directory.resolve("target"));
                var target = new Clients(node.bootstrapServers())) {
            String from = "--source=" + source.servers;
            source.create("orders", 2);
            source.create(heartbeats, 1);
            source.write("orders", 10);
            source.write(heartbeats, 1);
            source.purge("orders", 3);
            source.commit("billing", "orders", 7);
            source.commit("", "orders", 4);
            try (var mirror = new MirrorProcess(directory, from, "-b", target.servers);
                    var producer = source.producer("transactional.id", "shop")) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", 1, aheadMs, "key", "ahead"));
                producer.commitTransaction();
                target.awaitCopyOf(source, "orders");
                await().atMost(TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(succeeds(target.mirror("status")))
                                        .containsPattern("group offsets +current"));
                assertThat(mirror.output()).contains("The group with the empty id is not copied");
            }

            assertThat(succeeds(target.mirror("promote", from))).contains("promoted 2 topics");
            succeeds(target.mirror("verify", from));
            for (String topic : List.of("orders", heartbeats)) {
                assertThat(target.describe(topic)).isNotEmpty().isEqualTo(source.describe(topic));
            }
            assertThat(target.committed("billing")).isEqualTo(source.committed("billing"));
            try (var producer = target.producer()) {
                producer.send(new ProducerRecord<>("orders", 1, aheadMs, "key", "ahead")).get();
            }
        }
    }

    private String startKafka() throws Exception {
        Program download =
                Program.runWithin(
                        600,
                        "mvn",
                        "-q",
                        "-B",
                        "-f",
                        "src/test/resources/old-kafka/dependencies.xml",
                        "dependency:copy-dependencies",
                        "-DoutputDirectory=" + JARS);
        assertThat(download.exitCode()).as(download.output()).isZero();
        int zooKeeperPort = FreePorts.next();
        int port = FreePorts.next();
        start(
                "org.apache.zookeeper.server.ZooKeeperServerMain",
                zooKeeperPort,
                """
                dataDir=%s
                clientPort=%d
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                """
                        .formatted(directory.resolve("zookeeper"), zooKeeperPort));
        start(
                "kafka.Kafka",
                port,
                """
                zookeeper.connect=127.0.0.1:%d
                listeners=PLAINTEXT://127.0.0.1:%d
                log.dirs=%s
                log.cleaner.enable=false
                offsets.topic.num.partitions=2
                offsets.topic.replication.factor=1
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                """
                        .formatted(zooKeeperPort, port, directory.resolve("kafka")));
        return "127.0.0.1:" + port;
    }

    private void start(String mainClass, int port, String settings) throws IOException {
        Path file = Files.writeString(directory.resolve(mainClass + ".properties"), settings);
        processes.add(
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-Xmx256m",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                JARS + "/*",
                                mainClass,
                                file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(mainClass + ".log").toFile())
                        .start());
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> new Socket("127.0.0.1", port).close());
    }
}
