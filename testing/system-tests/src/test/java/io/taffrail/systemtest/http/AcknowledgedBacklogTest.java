package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code web-ui/dev/backlog.mjs} against a node with default settings. */
@Tag("system")
@Tag("swarm")
@Tag("load")
class AcknowledgedBacklogTest {

    private static final int SCRIPT_S_MAX = 900;

    @Test
    void aBrowserAndWsAcknowledgeEachRecordBesideStalledSockets(@TempDir Path directory)
            throws Exception {
        Installed.assumeChromium();
        try (var node = new NodeProcess(directory)) {
            node.start();
            String file = SourceTree.resolve("web-ui", "dev", "backlog.mjs").toString();
            Program script = Program.runWithin(SCRIPT_S_MAX, "node", file, "--url", node.httpUrl());
            assertThat(script.output()).contains("✓ ws: 200000", "✓ chromium: 200000");
            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }
}
