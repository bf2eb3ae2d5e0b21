package io.taffrail.systemtest.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** One OpenSearch node on loopback. It runs from a copy, because it cannot run as root. */
final class OpenSearch implements AutoCloseable {

    final int port = FreePorts.next();

    private final Path directory;
    private final ProcessBuilder builder;
    private Process process;

    OpenSearch() throws IOException {
        Program found = Program.shell("command -v opensearch");
        Assumptions.assumeTrue(found.exitCode() == 0, "Missing program opensearch");
        directory = Files.createTempDirectory("opensearch");
        Path home = directory.resolve("home");
        run(
                "cp",
                "-RL",
                Path.of(found.output().strip()).toRealPath().getParent().getParent().toString(),
                home.toString());
        Files.createDirectories(home.resolve("plugins"));
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            run("chown", "-R", "nobody", directory.toString());
            command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
        }
        command.addAll(
                List.of(
                        home.resolve("bin/opensearch").toString(),
                        "-Ediscovery.type=single-node",
                        "-Enetwork.host=127.0.0.1",
                        "-Ehttp.port=" + port,
                        "-Etransport.port=" + FreePorts.next(),
                        "-Ecluster.routing.allocation.disk.threshold_enabled=false"));
        builder =
                new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve("log").toFile()));
        builder.environment().put("OPENSEARCH_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("OPENSEARCH_JAVA_OPTS", "-Xms512m -Xmx512m");
        builder.environment().put("OPENSEARCH_TMPDIR", directory.toString());
        start();
    }

    private static void run(String... command) {
        Program program = Program.run(command);
        assertThat(program.exitCode()).as(program.output()).isZero();
    }

    /** Starts it with its data and its ports. */
    void start() throws IOException {
        process = builder.start();
        try {
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofMillis(500))
                    .failFast(() -> !process.isAlive())
                    .until(() -> get("/_cluster/health?wait_for_status=yellow").exitCode() == 0);
        } catch (RuntimeException e) {
            String log = Files.readString(directory.resolve("log"));
            close();
            throw new AssertionError("OpenSearch did not start: " + log, e);
        }
    }

    Program get(String path) {
        return Program.run("curl", "-sf", "http://127.0.0.1:" + port + path);
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
        Node.deleteAll(directory);
    }
}
