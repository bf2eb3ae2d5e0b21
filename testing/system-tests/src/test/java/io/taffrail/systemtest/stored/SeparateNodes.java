package io.taffrail.systemtest.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The separate services of {@code taffrail cluster up}. */
record SeparateNodes(Path directory, Path home) implements SampleNodes {

    private static final int HTTP_PORT = FIRST_PORT + 100;
    private static final int KAFKA_PORT = FIRST_PORT + 110;
    private static final int PORT_BASE = FIRST_PORT + 200;

    @Override
    public void create() {
        run(
                "",
                "up --gateways 1 --http-port %d --kafka-port %d --port-base %d"
                        .formatted(HTTP_PORT, KAFKA_PORT, PORT_BASE));
    }

    @Override
    public void start() {
        run(
                "SPRING_APPLICATION_JSON='{\"taffrail.gateway.broker-properties[%s]\":%d}'"
                        .formatted(OFFSETS_RETENTION, CENTURY_MINUTES),
                "up");
    }

    @Override
    public void stop() {
        run("", "down");
    }

    private void run(String variables, String command) {
        Program program =
                Program.shell(
                        "%s '%s' cluster %s --data '%s'"
                                .formatted(
                                        variables, home.resolve("taffrail"), command, directory));
        assertThat(program.exitCode()).as(program.output()).isZero();
    }

    @Override
    public String bootstrapServers() {
        return "127.0.0.1:" + KAFKA_PORT;
    }

    @Override
    public String httpUrl() {
        return "http://127.0.0.1:" + HTTP_PORT;
    }

    @Override
    public void close() {
        List<ProcessHandle> running = new ArrayList<>();
        try (Stream<Path> nodes = Files.list(directory)) {
            for (Path pid : nodes.map(node -> node.resolve("pid")).filter(Files::exists).toList()) {
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                        .ifPresent(running::add);
                Files.delete(pid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        running.forEach(ProcessHandle::destroyForcibly);
        running.forEach(process -> process.onExit().join());
    }
}
