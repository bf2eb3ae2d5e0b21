package io.taffrail.systemtest.compaction;

import io.taffrail.systemtest.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Like the Connect and Streams test of {@link CompactionTest}, but for minutes and with kill -9.
 */
@Tag("system")
@Tag("swarm")
@Tag("storage")
class LongCompactionTest {

    private static final Duration DURATION =
            Duration.ofMinutes(Integer.getInteger("compaction.minutes", 10));
    private static final Duration ROUND = Duration.ofSeconds(20);

    @TempDir Path directory;

    @Test
    void connectAndStreamsRestoreTheirStateAfterEachKill() throws Exception {
        try (var node = new NodeProcess(directory)) {
            node.start("log.cleaner.backoff.ms=100");
            var apps = new StatefulApps(node.bootstrapServers(), directory);
            long untilNs = System.nanoTime() + DURATION.toNanos();
            while (System.nanoTime() < untilNs) {
                apps.round(ROUND);
                node.kill();
                node.start("log.cleaner.backoff.ms=100");
            }
            apps.assertCounted();
        }
    }
}
