package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;

/** A cluster of real processes, controlled with the same commands that a user would run. */
public final class LocalCluster implements AutoCloseable {

    /** Concurrent test forks have their own clusters. */
    private static final int FIRST_PORT = 25_000 + 500 * Integer.getInteger("test.fork", 0);

    /** The size of a cluster's port range. */
    private static final int PORTS_EACH = 200;

    private static final int HTTP = 0;
    private static final int KAFKA = 20;
    private static final int AMONG_NODES = 60;

    private static final Pattern LEADER = Pattern.compile("\"leader\":(\\d+)");

    private final Path directory;
    private final int firstPort;
    private final Admin admin;

    private LocalCluster(Path directory, int firstPort) {
        this.directory = directory;
        this.firstPort = firstPort;
        var properties = new Properties();
        properties.put("bootstrap.servers", bootstrapServers());
        // A paused node never responds, so try another one soon.
        properties.put("request.timeout.ms", "2000");
        this.admin = Admin.create(properties);
    }

    /** Three controllers, three brokers and two gateways. */
    static LocalCluster up(Path directory) {
        return up(directory, FIRST_PORT);
    }

    /**
     * A cluster that can run alongside that of {@link #up}.
     *
     * @param shape the number of nodes of a kind, such as {@code --controllers 1}
     */
    static LocalCluster besideTheOther(Path directory, String... shape) {
        return up(directory, FIRST_PORT + PORTS_EACH, shape);
    }

    /**
     * @param environment the nodes' environment variables, each as NAME=VALUE
     */
    public static LocalCluster withEnvironment(
            Path directory, List<String> environment, String... shape) {
        return up(directory, FIRST_PORT + PORTS_EACH, environment, shape);
    }

    private static LocalCluster up(Path directory, int firstPort, String... shape) {
        return up(directory, firstPort, List.of(), shape);
    }

    private static LocalCluster up(
            Path directory, int firstPort, List<String> environment, String... shape) {
        List<String> words = new ArrayList<>(List.of(shape));
        words.addAll(List.of("--kafka-port", Integer.toString(firstPort + KAFKA)));
        words.addAll(List.of("--http-port", Integer.toString(firstPort + HTTP)));
        words.addAll(List.of("--port-base", Integer.toString(firstPort + AMONG_NODES)));
        try {
            Program up = taffrail(directory, environment, "up", words.toArray(String[]::new));
            assertThat(up.output())
                    .contains("the cluster is up: http://127.0.0.1:" + (firstPort + HTTP));
            return new LocalCluster(directory, firstPort);
        } catch (AssertionError e) {
            // Nodes that did start would hold the ports during all later tests.
            taffrail(directory, "down");
            throw e;
        }
    }

    /**
     * The first command runs through the launcher, which builds anything that is missing. The
     * others run in this process.
     */
    private static Program taffrail(Path directory, String command, String... more) {
        return taffrail(directory, List.of(), command, more);
    }

    private static Program taffrail(
            Path directory, List<String> environment, String command, String... more) {
        List<String> words = new ArrayList<>();
        words.addAll(List.of("cluster", command, "--data", directory.toString()));
        words.addAll(List.of(more));
        if (environment.isEmpty() && Files.exists(directory.resolve("cluster.properties"))) {
            return TaffrailCommand.run(words.toArray(String[]::new));
        }
        words.addFirst(SourceTree.LAUNCHER.toString());
        words.addAll(0, environment);
        words.addFirst("env");
        return Program.run(words.toArray(String[]::new));
    }

    /** Resumes or restarts every node that an earlier test has paused or stopped. */
    void heal() {
        List<String> nodes = run("status").lines().skip(1).toList();
        nodes.stream()
                .filter(line -> line.contains(" paused "))
                .forEach(line -> run("resume", line.split("\\s+")[0]));
        if (nodes.stream().anyMatch(line -> line.contains(" stopped "))) {
            run("up");
        }
    }

    /** Runs a command of {@code taffrail cluster}, which must succeed. */
    public String run(String command, String... more) {
        Program run = taffrail(directory, command, more);
        boolean isOnlyRequested = command.equals("status");
        assertThat(run.exitCode() == 0 || isOnlyRequested)
                .as("%s: %s", command, run.output())
                .isTrue();
        return run.output();
    }

    /** Starts a stopped node with these variables, each as NAME=VALUE. */
    public void start(String node, List<String> environment) {
        Program started = taffrail(directory, environment, "start", node);
        assertThat(started.exitCode()).as(started.output()).isZero();
    }

    public String bootstrapServers() {
        return "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                .formatted(brokerPort(1), brokerPort(2), brokerPort(3));
    }

    /** Only the gateways, as bootstrap servers for a client that knows no broker. */
    public String gatewayServers() {
        return "127.0.0.1:%d,127.0.0.1:%d".formatted(brokerPort(4), brokerPort(5));
    }

    int brokerPort(int broker) {
        return firstPort + KAFKA + 2 * (broker - 1);
    }

    /** The base URL of a controller's metadata API. */
    public String controllerUrl(int controller) {
        return "http://127.0.0.1:" + (firstPort + AMONG_NODES + 40 + controller);
    }

    public String brokerUrl(int broker) {
        return "http://127.0.0.1:" + (firstPort + AMONG_NODES + 60 + broker);
    }

    public Admin admin() {
        return admin;
    }

    public String httpUrl(int gateway) {
        return "http://127.0.0.1:" + (firstPort + HTTP + gateway - 1);
    }

    /** The process id of a running node. */
    public long pid(String node) {
        try {
            return Long.parseLong(Files.readString(directory.resolve(node).resolve("pid")).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The node's output, across all restarts. */
    String log(String node) throws IOException {
        return Files.readString(directory.resolve(node).resolve("log"));
    }

    public String activeController() {
        return run("status")
                .lines()
                .filter(line -> line.contains("(active)"))
                .map(line -> line.split("\\s+")[0])
                .findFirst()
                .orElseThrow();
    }

    public void createTopic(String name, int partitions)
            throws InterruptedException, ExecutionException {
        var topic =
                new NewTopic(name, partitions, (short) 3)
                        .configs(Map.of("min.insync.replicas", "2"));
        admin.createTopics(List.of(topic)).all().get();
        awaitInSync(name);
    }

    TopicPartitionInfo partition(String topic, int partition) {
        try {
            return admin.describeTopics(List.of(topic))
                    .topicNameValues()
                    .get(topic)
                    .get()
                    .partitions()
                    .get(partition);
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("topic " + topic + " could not be described", e);
        }
    }

    /**
     * The leader of the topic's first partition according to a gateway, which does not query a
     * broker.
     */
    int leaderByHttp(String topic) {
        String response =
                Program.shell("curl -s -m 5 " + httpUrl(2) + "/topics/" + topic + "/partitions/0")
                        .output();
        Matcher leader = LEADER.matcher(response);
        return leader.find() ? Integer.parseInt(leader.group(1)) : -1;
    }

    /** Waits until every replica of the topic's first partition is in sync. */
    void awaitInSync(String topic) {
        // The queried node may not know the topic yet.
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(partition(topic, 0).isr()).hasSize(3));
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        taffrail(directory, "down");
    }
}
