package io.taffrail.systemtest.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compaction as clients see it. It retains the same records as Kafka 4.3.1, with the same offset,
 * timestamp, key, value and headers. Kafka's result is recorded in a file.
 *
 * <p>To record it again and compare with it, specify a script that starts a stock Kafka
 * (docs/reference/benchmarks.md describes what it must do):
 *
 * <pre>
 * mvn -o -Pquick -pl testing/system-tests -am test -Dexcluded.test.groups=swarm \
 *     -Dtest=CompactionTest -Dsurefire.failIfNoSpecifiedTests=false -Dkafka.peer=SCRIPT
 * </pre>
 */
@Tag("system")
class CompactionTest {

    private static final Path RECORDED = Path.of("src/test/resources/compaction/stays.txt");

    @TempDir private static Path directory;
    private static UpOptions options;
    private static Standalone node;

    /** Uses a fixed port, so that clients can reconnect after a restart. */
    @BeforeAll
    static void start() throws Exception {
        options =
                new UpOptions(
                        directory.resolve("node"),
                        0,
                        FreePorts.next(),
                        "127.0.0.1",
                        Map.of("log.cleaner.backoff.ms", "100"));
        node = Standalone.start(options);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void theSameRecordsAreRetainedAsInAStockKafka() throws Exception {
        String peer = System.getProperty("kafka.peer");
        if (peer != null) {
            record(peer);
        }
        assertThat(whatStays(node.bootstrapServers()))
                .containsExactlyElementsOf(Files.readAllLines(RECORDED));
    }

    private static void record(String peer) throws Exception {
        Program started = Program.shell(peer + " start 1");
        assertThat(started.exitCode()).as(started.output()).isZero();
        try {
            String address = Program.shell(peer + " bootstrap").output().strip();
            Files.write(RECORDED, whatStays(address));
        } finally {
            Program.shell(peer + " stop");
        }
    }

    private static List<String> whatStays(String address) throws Exception {
        List<String> lines = new ArrayList<>();
        try (var topic = new CompactedTopic(address, "tombstones-stay", 86_400_000)) {
            topic.write(0, 4);
            topic.compact();
            lines.addAll(topic.lines());
        }
        try (var topic = new CompactedTopic(address, "tombstones-go", 0)) {
            topic.write(4, 3);
            topic.compact();
            topic.write(7, 2);
            topic.compact();
            lines.addAll(topic.lines());
        }
        return lines;
    }

    @Test
    void connectAndStreamsRestoreTheirState() throws Exception {
        var apps = new StatefulApps(node.bootstrapServers(), directory);
        apps.round(Duration.ofSeconds(2));
        node.close();
        node = Standalone.start(options);
        apps.round(Duration.ZERO);
        apps.assertCounted();
    }
}
