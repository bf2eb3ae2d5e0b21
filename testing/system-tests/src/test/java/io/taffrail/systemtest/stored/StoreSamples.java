package io.taffrail.systemtest.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.stored.Sample.Ending;
import io.taffrail.systemtest.stored.Sample.Shape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Builds the commit of each {@link Sample} that has no archive yet, and stores its data. It runs
 * only when {@code -Dtest=StoreSamples} names it.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class StoreSamples {

    private static final int BUILD_TIMEOUT_S = 900;

    static Stream<Sample> missing() {
        return Stream.concat(Sample.ofNodes(), Sample.ofClusters())
                .filter(sample -> !sample.isStored());
    }

    @ParameterizedTest
    @MethodSource("missing")
    void store(Sample sample, @TempDir Path directory) throws Exception {
        List<String> contents;
        try (var nodes = SampleNodes.of(sample.shape(), directory, build(sample))) {
            nodes.create();
            try (var admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
                short replicas = (short) (sample.shape() == Shape.NODE ? 1 : 3);
                new Workload(sample.level(), nodes, admin, replicas).write();
                contents = Contents.of(nodes, admin, sample.level());
            }
            if (sample.ending() == Ending.STOPPED) {
                nodes.stop();
            } else if (sample.level() < Workload.LEVEL_OF_USERS) {
                awaitStoredPurge(directory);
            }
        }
        sample.store(directory, contents);
    }

    /** The first builds acknowledged a purge some seconds before they stored it. */
    private static void awaitStoredPurge(Path directory) {
        Path starts = directory.resolve("node-1/data/broker/log-start-offset-checkpoint");
        await().atMost(Duration.ofMinutes(2))
                .until(() ->
                        Files.exists(starts) && Files.readString(starts).contains("orders 0 2"));
    }

    private static Path build(Sample sample) {
        Program build =
                Program.runWithin(
                        BUILD_TIMEOUT_S,
                        SourceTree.ROOT.resolve("tools/earlier-release").toString(),
                        sample.commit());
        assertThat(build.exitCode()).as(build.output()).isZero();
        return Path.of(build.output().lines().toList().getLast());
    }
}
