package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A browser manages webhooks with targets, filters and rate limits, and looks up and resends
 * records. {@code web-ui/dev/targets.mjs} contains the checks.
 */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
class TargetsPageTest {

    private static final int SCRIPT_S_MAX = 600;

    @Test
    @Timeout(SCRIPT_S_MAX + 100)
    void targetsAreCreatedRepairedPagedAndDeletedInTheBrowser(@TempDir Path directory)
            throws Exception {
        Installed.assumeChromium();
        try (var node = new NodeProcess(directory)) {
            node.environment().put("TAFFRAIL_GATEWAY_WEBHOOKTARGETS", "http://127.0.0.1:*");
            node.start();
            Program script =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "node",
                            SourceTree.resolve("web-ui", "dev", "targets.mjs").toString(),
                            "--url",
                            node.httpUrl());

            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }
}
