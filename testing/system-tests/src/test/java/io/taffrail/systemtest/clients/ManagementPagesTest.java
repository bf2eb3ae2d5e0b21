package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A browser manages topics, queues, webhooks, inbound endpoints and broker settings, and axe checks
 * the accessibility of each new page.
 */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
class ManagementPagesTest {

    private static final int SCRIPT_S_MAX = 280;

    private static final String ONE_REPLICA = "[offsets.topic.replication.factor]=1";

    private static final String FOR_KEYS = "[transaction.state.log.replication.factor]=1";

    @TempDir Path directory;

    @Test
    void topicsAreCreatedCopiedPurgedExportedAndImportedAndSettingsChangedInTheBrowser()
            throws Exception {
        Installed.assumeChromium();
        try (var services =
                new ServicesInProcess(
                                directory,
                                "--taffrail.controller.broker-defaults" + ONE_REPLICA,
                                "--taffrail.controller.broker-defaults" + FOR_KEYS)
                        .broker(
                                "--taffrail.broker.kafka" + ONE_REPLICA,
                                "--taffrail.broker.kafka" + FOR_KEYS)) {
            Program script =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "node",
                            SourceTree.resolve("web-ui", "dev", "manage.mjs").toString(),
                            "--url",
                            "http://"
                                    + services.gateway(
                                                    "--taffrail.gateway.broker-properties"
                                                            + ONE_REPLICA,
                                                    "--taffrail.gateway.broker-properties"
                                                            + FOR_KEYS,
                                                    "--taffrail.gateway.webhook-targets=http://127.0.0.1:*")
                                            .httpAddresses()
                                            .getLast());

            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }
}
