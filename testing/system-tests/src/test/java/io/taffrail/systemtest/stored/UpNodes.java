package io.taffrail.systemtest.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** One node of {@code taffrail up}, or several that have joined each other. */
final class UpNodes implements SampleNodes {

    private static final int PORTS_EACH = 10;

    private final Path home;
    private final List<NodeProcess> nodes = new ArrayList<>();

    UpNodes(Path directory, Path home, int count) {
        this.home = home;
        for (int number = 1; number <= count; number++) {
            Path own = directory.resolve("node-" + number);
            try {
                Files.createDirectories(own);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            nodes.add(count == 1 ? new NodeProcess(own) : new NodeProcess(own, kafkaPort(number)));
        }
    }

    private static int kafkaPort(int number) {
        return FIRST_PORT + PORTS_EACH * number;
    }

    @Override
    public void create() throws Exception {
        if (nodes.size() == 1) {
            nodes.getFirst().startFrom(home);
            return;
        }
        for (NodeProcess node : nodes) {
            node.options()
                    .addAll(
                            node == nodes.getFirst()
                                    ? List.of("--cluster")
                                    : List.of("--join", httpUrl()));
            node.options().addAll(List.of("--controller-port", "" + (node.kafkaPort() + 4)));
            node.startFrom(home);
        }
        run("cluster rebalance --replication-factor 3 --min-insync-replicas 2");
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(run("cluster health"))
                                .contains("survives the loss of a node: yes"));
    }

    private String run(String line) {
        Program program =
                Program.shell(
                        "%s %s --http %s".formatted(home.resolve("taffrail"), line, httpUrl()));
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }

    @Override
    public void start() throws Exception {
        onEach(node -> node.startFrom(home, OFFSETS_RETENTION + "=" + CENTURY_MINUTES));
    }

    @Override
    public void stop() throws Exception {
        for (NodeProcess node : nodes) {
            node.stop();
        }
    }

    private interface Step {
        void run(NodeProcess node) throws Exception;
    }

    private void onEach(Step step) throws Exception {
        var calls = new ArrayList<Callable<Void>>();
        for (NodeProcess node : nodes) {
            calls.add(() -> {
                step.run(node);
                return null;
            });
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> each : threads.invokeAll(calls)) {
                each.get();
            }
        }
    }

    @Override
    public String bootstrapServers() {
        return nodes.getFirst().bootstrapServers();
    }

    @Override
    public String httpUrl() {
        return nodes.getFirst().httpUrl();
    }

    @Override
    public void close() {
        nodes.parallelStream().forEach(NodeProcess::close);
    }
}
