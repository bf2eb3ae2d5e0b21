package io.taffrail.standalone.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;
import org.slf4j.LoggerFactory;

/**
 * The packaged cluster in a project that has an older Kafka client and none of the node's
 * libraries.
 */
@Tag("system")
@Tag("swarm")
@Tag("clients")
class OlderClientTest {

    private static final Path TARGET = Path.of("target").toAbsolutePath();

    @Test
    void theClusterRunsWithTheOlderClientAndExitsWithTheTests() throws IOException {
        Program tests =
                Program.run(
                        "env",
                        "XDG_CACHE_HOME=" + TARGET.resolve("cache-of-users"),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classPath().stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(File.pathSeparator)),
                        OlderClientProgram.class.getName());

        assertThat(tests.exitCode()).as(tests.output()).isZero();
        assertThat(tests.output()).contains("kafka-clients-3.9.1.jar");
        Path files = Path.of(value(tests, "files="));
        await().atMost(Duration.ofSeconds(30)).until(() -> Files.notExists(files));
    }

    private static List<Path> classPath() throws IOException {
        List<Path> classPath = new ArrayList<>();
        classPath.add(packed());
        classPath.add(TARGET.resolve("test-classes"));
        try (Stream<Path> older = Files.list(TARGET.resolve("older-kafka"))) {
            classPath.addAll(older.toList());
        }
        for (Class<?> each :
                List.of(
                        Test.class,
                        AnnotationSupport.class,
                        AssertionFailedError.class,
                        LoggerFactory.class)) {
            classPath.add(
                    Path.of(
                            URI.create(
                                    each.getProtectionDomain()
                                            .getCodeSource()
                                            .getLocation()
                                            .toString())));
        }
        return classPath;
    }

    private static Path packed() throws IOException {
        try (Stream<Path> files = Files.list(SourceTree.resolve("standalone/target"))) {
            return files.filter(file -> file.toString().endsWith("-embedded.jar"))
                    .max(Comparator.comparing(file -> file.toFile().lastModified()))
                    .orElseThrow(
                            () -> new AssertionError("`./taffrail build` packs the cluster first"));
        }
    }

    private static String value(Program program, String name) {
        return program.output()
                .lines()
                .filter(line -> line.startsWith(name))
                .findFirst()
                .orElseThrow()
                .substring(name.length());
    }
}
