package io.taffrail.systemtest.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;

/** Apache Kafka from the class path of the tests. Each node is a process, and has both roles. */
final class StockKafka implements AutoCloseable {

    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();
    private final Map<Integer, Process> processes = new HashMap<>();
    private final int saslPort = FreePorts.next();

    /**
     * @param isSecured whether it has ACLs, and a second listener for the user {@code mirror}
     */
    StockKafka(Path directory, int nodes, boolean isSecured) throws Exception {
        this.directory = Files.createDirectories(directory);
        List<Integer> quorumPorts = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            ports.add(FreePorts.next());
            quorumPorts.add(FreePorts.next());
        }
        String voters =
                IntStream.range(0, nodes)
                        .mapToObj(node -> node + "@127.0.0.1:" + quorumPorts.get(node))
                        .collect(Collectors.joining(","));
        String clusterId = Uuid.randomUuid().toString();
        for (int node = 0; node < nodes; node++) {
            Path data = Files.createDirectories(directory.resolve("data-" + node));
            String settings =
                    """
                    process.roles=broker,controller
                    node.id=%d
                    controller.quorum.voters=%s
                    listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d%s
                    controller.listener.names=CONTROLLER
                    log.dirs=%s
                    default.replication.factor=%7$d
                    offsets.topic.replication.factor=%7$d
                    transaction.state.log.replication.factor=%7$d
                    min.insync.replicas=%8$d
                    transaction.state.log.min.isr=%8$d
                    offsets.topic.num.partitions=3
                    transaction.state.log.num.partitions=3
                    group.initial.rebalance.delay.ms=0
                    share.coordinator.state.topic.num.partitions=1
                    share.coordinator.state.topic.replication.factor=%7$d
                    share.coordinator.state.topic.min.isr=%8$d
                    log.retention.hours=1000
                    log.cleaner.backoff.ms=200
                    log.cleaner.dedupe.buffer.size=4000000
                    """
                            .formatted(
                                    node,
                                    voters,
                                    ports.get(node),
                                    quorumPorts.get(node),
                                    isSecured ? ",SASL_PLAINTEXT://127.0.0.1:" + saslPort : "",
                                    data,
                                    nodes,
                                    Math.min(2, nodes));
            String security =
                    """
                    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                    super.users=User:ANONYMOUS
                    sasl.enabled.mechanisms=PLAIN
                    listener.name.sasl_plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_mirror="secret";
                    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
                    """;
            Path file = Files.writeString(settingsOf(node), settings + (isSecured ? security : ""));
            var output = new ByteArrayOutputStream();
            int status =
                    kafka.tools.StorageTool.execute(
                            new String[] {
                                "format", "--cluster-id=" + clusterId, "-c", file.toString()
                            },
                            new PrintStream(output));
            assertThat(status).as(output.toString()).isZero();
            start(node);
        }
    }

    private Path settingsOf(int node) {
        return directory.resolve("node-" + node + ".properties");
    }

    void start(int node) throws IOException {
        processes.put(
                node,
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-Xmx384m",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "kafka.Kafka",
                                settingsOf(node).toString())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve("node-" + node + ".log").toFile()))
                        .start());
    }

    void awaitNodes() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            await().atMost(Clients.TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> {
                        for (var node : processes.entrySet()) {
                            if (!node.getValue().isAlive()) {
                                throw new AssertionError(
                                        Files.readString(
                                                directory.resolve(
                                                        "node-" + node.getKey() + ".log")));
                            }
                        }
                        return admin.describeCluster().nodes().get(5, TimeUnit.SECONDS).size()
                                == ports.size();
                    });
        }
    }

    void kill(int node) {
        processes.get(node).destroyForcibly().onExit().join();
    }

    String bootstrapServers() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    /** The client configuration of the user {@code mirror}. */
    Path userConfig() throws IOException {
        return Files.writeString(
                directory.resolve("mirror.properties"),
                """
                bootstrap.servers=127.0.0.1:%d
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="mirror" password="secret";
                """
                        .formatted(saslPort));
    }

    @Override
    public void close() {
        processes.keySet().forEach(this::kill);
    }
}
