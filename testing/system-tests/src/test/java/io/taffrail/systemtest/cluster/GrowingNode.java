package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A {@code taffrail up} process on its own loopback address. */
final class GrowingNode implements AutoCloseable {

    static final Path LAUNCHER = SourceTree.LAUNCHER;

    final String host;
    final Path data;
    final String kafka;
    final String http;
    final Map<String, String> environment = new HashMap<>();
    private final int kafkaPort = FreePorts.next();
    private final int httpPort = FreePorts.next();
    private final int controllerPort = FreePorts.nextPair();
    private final Path log;
    private Process process;

    GrowingNode(Path directory, int number, boolean isSecured) {
        host = "127.0.0." + number;
        data = directory.resolve("node-" + number);
        log = directory.resolve("node-" + number + ".log");
        kafka = host + ":" + kafkaPort;
        http = (isSecured ? "https://" : "http://") + host + ":" + httpPort;
    }

    void launch(Path launcher, String... options) throws IOException {
        // The long session timeout keeps nodes alive while others start on the same CPUs.
        var command =
                new ArrayList<>(
                        List.of(
                                launcher.toString(),
                                "up",
                                "--data",
                                data.toString(),
                                "--host",
                                host,
                                "--kafka-port",
                                "" + kafkaPort,
                                "--http-port",
                                "" + httpPort,
                                "--set",
                                "broker.session.timeout.ms=6000"));
        command.addAll(List.of(options));
        if (command.contains("--cluster") || command.contains("--join")) {
            command.addAll(List.of("--controller-port", "" + controllerPort));
        }
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    void up(String... options) throws IOException {
        up(LAUNCHER, options);
    }

    void up(Path launcher, String... options) throws IOException {
        launch(launcher, options);
        awaitOutput("taffrail is up");
    }

    void awaitOutput(String text) throws IOException {
        await().atMost(Duration.ofMinutes(5))
                .until(() -> !process.isAlive() || output().contains(text));
        assertThat(output()).contains(text);
    }

    String output() throws IOException {
        return Files.exists(log) ? Files.readString(log) : "";
    }

    void signal(String name) {
        assertThat(Program.shell("kill -" + name + " " + process.pid()).exitCode()).isZero();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void stop() {
        process.destroy();
        process.onExit().join();
    }

    void awaitExit() {
        await().atMost(Duration.ofMinutes(1)).until(() -> !process.isAlive());
    }

    /** Kills the process. */
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
