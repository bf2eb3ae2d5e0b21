package io.taffrail.systemtest.typescript;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the service of the guide to filtering and counting, while it and its node are killed. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("failover")
class CountingGuideTest {
    private static final int SCRIPT_S_MAX = 600;

    @Test
    @Timeout(SCRIPT_S_MAX + 100)
    void everyOrderIsCopiedAndCountedOnce(@TempDir Path directory) {
        Program tests =
                Program.runWithin(
                        SCRIPT_S_MAX,
                        "env",
                        "TAFFRAIL_DIRECTORY=" + directory,
                        "TAFFRAIL_HTTP_PORT=" + FreePorts.next(),
                        "TAFFRAIL_KAFKA_PORT=" + FreePorts.next(),
                        "node",
                        "--test-reporter=spec",
                        SourceTree.resolve("clients/typescript/test/counting.test.mjs").toString());

        assertThat(tests.exitCode()).as(tests.output()).isZero();
    }
}
