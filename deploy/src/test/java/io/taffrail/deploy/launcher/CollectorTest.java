package io.taffrail.deploy.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.deploy.containers.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorTest {

    @ParameterizedTest
    @CsvSource({
        "'', '', Serial",
        "1023m, '', Serial",
        "1024M, '', G1",
        "4g, '', G1",
        "2147483648, '', G1",
        "524288k, '', Serial",
        "4g, -XX:+UseZGC, Z",
        "'', -Xmx4g, G1",
        "4g, -Xmx8g -XX:MaxHeapSize=300m, Serial",
        "'', -Xlog:gc -XX:+UseG1GC, G1"
    })
    void aNodeGetsOneCollectorThatSuitsItsHeap(
            String heap, String options, String collector, @TempDir Path directory)
            throws Exception {
        Files.writeString(directory.resolve("node.jars"), "a.jar\n");
        Shell started =
                Shell.run(
                        Map.of(
                                "JAVA_HOME",
                                FakeJava.make(directory.resolve("jre"), "25.0.1").home().toString(),
                                "lib",
                                directory.toString(),
                                "scripts",
                                "deploy/launcher",
                                "TAFFRAIL_HEAP",
                                heap,
                                "TAFFRAIL_JAVA_OPTS",
                                options),
                        Duration.ofSeconds(20),
                        "sh",
                        "-c",
                        ". deploy/launcher/taffrail.sh; launch up");

        assertThat(started.output().lines().filter(line -> line.matches("-XX:\\+Use.*GC")))
                .containsExactly("-XX:+Use" + collector + "GC");
    }

    @ParameterizedTest
    @CsvSource({
        "128m, ''",
        "256m, ''",
        "256m, -Xmx128m",
        "256m, -Xms64m",
        "1g, ''",
        "256m, -XX:+UseZGC"
    })
    void theJvmAcceptsTheOptionsWithoutAWarning(
            String heap, String options, @TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("node.jars"), "a.jar\n");

        Shell started =
                Shell.run(
                        Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "lib",
                                directory.toString(),
                                "scripts",
                                "deploy/launcher",
                                "TAFFRAIL_HEAP",
                                heap,
                                "TAFFRAIL_JAVA_OPTS",
                                options),
                        Duration.ofSeconds(60),
                        "sh",
                        "-c",
                        ". deploy/launcher/taffrail.sh; run_node -version 2>&1");

        assertThat(started.exitCode()).as(started.output()).isZero();
        assertThat(started.output()).doesNotContainIgnoringCase("warning");
    }

    @ParameterizedTest
    @CsvSource({
        "launch up, _JAVA_OPTIONS",
        "launch topic list, JAVA_TOOL_OPTIONS",
        "launch sql, JDK_JAVA_OPTIONS",
        "launch backup, JAVA_TOOL_OPTIONS",
        "launch mirror, JAVA_TOOL_OPTIONS",
        "make_start_cache \"$lib/cache.aot\", JAVA_TOOL_OPTIONS"
    })
    void anInheritedCollectorStaysTheOnlyOne(
            String command, String variable, @TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("node.jars"), "a.jar\n");
        Files.writeString(directory.resolve("cli.jars"), "a.jar\n");
        Shell started =
                Shell.run(
                        Map.of(
                                "JAVA_HOME",
                                FakeJava.make(directory.resolve("jre"), "25.0.1").home().toString(),
                                "lib",
                                directory.toString(),
                                "scripts",
                                "deploy/launcher",
                                variable,
                                "-XX:+UseG1GC"),
                        Duration.ofSeconds(20),
                        "sh",
                        "-c",
                        ". deploy/launcher/taffrail.sh; " + command);

        assertThat(started.output()).contains("a.jar").doesNotContain("UseSerialGC");
    }
}
