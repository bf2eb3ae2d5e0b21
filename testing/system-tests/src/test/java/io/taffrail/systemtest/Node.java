package io.taffrail.systemtest;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpArguments;
import io.taffrail.standalone.UpOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;

/** One node shared by all tests of this process, because startup dominates a test's time. */
public final class Node {

    private static final String LAG_INTERVAL = "taffrail.gateway.lag-interval";

    private static Standalone shared;

    private Node() {}

    public static synchronized Standalone shared() {
        if (shared == null) {
            try {
                Path data = Files.createTempDirectory("taffrail-test");
                // Measures consumer lag more often, so that its tests need not wait.
                System.setProperty(LAG_INTERVAL, "1s");
                shared = Standalone.start(options(data));
                System.clearProperty(LAG_INTERVAL);
                closeAtExit(shared::close, data);
            } catch (Exception e) {
                throw new IllegalStateException("the node for the tests did not start", e);
            }
        }
        return shared;
    }

    public static UpOptions options(Path data) {
        return new UpOptions(data, 0, 0, "127.0.0.1", Map.of());
    }

    /** Starts a node as {@code taffrail up} does, on free ports. */
    public static Standalone up(Path data) throws Exception {
        return UpArguments.start(
                "--data", data.toString(), "--http-port", "0", "--kafka-port", "0");
    }

    /** Stops a shared node and deletes its directory when the test process ends. */
    public static void closeAtExit(Runnable stop, Path directory) {
        // A hook of the JVM would delete the files while the node is still stopping.
        SpringApplication.getShutdownHandlers()
                .add(() -> {
                    stop.run();
                    deleteAll(directory);
                });
    }

    public static void deleteAll(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
