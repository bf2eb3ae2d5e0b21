package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher as a user does: all services in one process, and each service separately. */
@Tag("system")
class LauncherTest {

    private static final String LAUNCHER = SourceTree.LAUNCHER.toString();
    private static final Duration START = Duration.ofSeconds(120);

    private final List<Process> started = new ArrayList<>();

    @TempDir Path directory;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void upPrintsItsAddressesAndKeepsItsRecordsAfterCtrlC() throws Exception {
        int http = FreePorts.next();
        int kafka = FreePorts.next();
        String data = directory.resolve("data").toString();
        String[] options = {"--data", data, "--http-port", "" + http, "--kafka-port", "" + kafka};
        Process first = up("first.log", options);
        assertThat(post(http, "kept")).contains("\"offset\":0");
        assertThat(rejected(options)).contains("another node is using the data in " + data);
        first.destroy();
        assertThat(first.waitFor(30, TimeUnit.SECONDS)).isTrue();

        Path file =
                Files.writeString(
                        directory.resolve("server.properties"),
                        """
                        log.dirs=%s
                        listeners=PLAINTEXT://127.0.0.1:%d
                        server.port=%d
                        log.retention.hours=24
                        num.partitons=3
                        taffrail.gateway.socket-max=5
                        """
                                .formatted(data, kafka, http));
        up("second.log", "--config", file.toString());
        assertThat(Files.readString(directory.resolve("second.log")))
                .doesNotContain("unclean")
                .contains("server.properties, line 5: num.partitons is not a known")
                .contains("line 6: taffrail.gateway.socket-max", "taffrail.gateway.sockets-max?")
                .containsOnlyOnce("taffrail is up");
        assertThat(brokerSetting(http, "log.retention.hours"))
                .contains("\"value\":\"24\"", "\"source\":\"STATIC_BROKER_CONFIG\"");
        assertThat(
                        Program.shell(
                                        "curl -s 'localhost:"
                                                + http
                                                + "/topics/launched/records?from=earliest'")
                                .output())
                .contains("kept");
    }

    @Test
    void aPortInUseIsReported() throws Exception {
        try (var taken = new ServerSocket(0)) {
            assertThat(
                            rejected(
                                    "--data",
                                    directory.resolve("d").toString(),
                                    "--http-port",
                                    "" + taken.getLocalPort(),
                                    "--kafka-port",
                                    "0"))
                    .contains("port " + taken.getLocalPort(), "--http-port");
        }
    }

    /** The error message of a start that must fail. */
    private static String rejected(String... options) {
        Program failed =
                Program.run(
                        Stream.concat(Stream.of(LAUNCHER, "up"), Stream.of(options))
                                .toArray(String[]::new));
        assertThat(failed.exitCode()).as(failed.output()).isEqualTo(1);
        assertThat(failed.output().lines())
                .as("a line, after that of a build")
                .hasSizeLessThan(3)
                .last()
                .asString()
                .startsWith("taffrail: cannot start: ");
        return failed.output();
    }

    @Test
    void threeServicesInThreeProcessesDoTheSameJob() throws Exception {
        int controller = FreePorts.next();
        int kafka = FreePorts.next();
        int http = FreePorts.next();
        service(
                "controller",
                """
                taffrail.controller.kafka-port=%d
                taffrail.controller.data-dir=%s
                server.port=0
                """
                        .formatted(controller, directory.resolve("c")));
        service(
                "broker",
                """
                taffrail.broker.controllers=127.0.0.1:%d
                taffrail.broker.port=%d
                taffrail.broker.log-directories=%s
                server.port=0
                """
                        .formatted(controller, kafka, directory.resolve("b")));
        service(
                "gateway",
                """
                taffrail.gateway.controllers=127.0.0.1:%d
                server.port=%d
                """
                        .formatted(controller, http));
        await().atMost(START).until(() -> post(http, "apart").contains("\"offset\""));
        assertThat(
                        Program.run(
                                        "kcat",
                                        "-b",
                                        "127.0.0.1:" + kafka,
                                        "-C",
                                        "-t",
                                        "launched",
                                        "-e",
                                        "-q",
                                        "-o",
                                        "-1")
                                .output())
                .isEqualTo("apart\n");
    }

    private static String post(int http, String value) {
        return Program.shell(
                        "curl -s -d " + value + " localhost:" + http + "/topics/launched/records")
                .output();
    }

    private static String brokerSetting(int http, String name) {
        String clusters = "localhost:" + http + "/v3/clusters";
        return Program.shell(
                        "curl -s %s/$(curl -s %s | grep -o '\"cluster_id\":\"[^\"]*' | head -1 | cut -d'\"' -f4)/brokers/1/configs/%s"
                                .formatted(clusters, clusters, name))
                .output();
    }

    private Process up(String log, String... options) throws IOException {
        Process process =
                start(
                        log,
                        Stream.concat(Stream.of(LAUNCHER, "up"), Stream.of(options))
                                .toArray(String[]::new));
        await().atMost(START)
                .until(() -> Files.readString(directory.resolve(log)).contains("taffrail is up"));
        return process;
    }

    private void service(String name, String properties) throws IOException {
        Path config = Files.writeString(directory.resolve(name + ".properties"), properties);
        start(name + ".log", LAUNCHER, name, "--config", config.toString());
    }

    private Process start(String log, String... command) throws IOException {
        Process process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(log).toFile())
                        .start();
        started.add(process);
        return process;
    }
}
