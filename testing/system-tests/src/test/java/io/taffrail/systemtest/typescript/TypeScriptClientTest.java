package io.taffrail.systemtest.typescript;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of {@code clients/typescript} that need a gateway. */
@Tag("system")
class TypeScriptClientTest {
    private static final int SCRIPT_S_MAX = 240;
    private static final String TARGETS = "taffrail.gateway.webhook-targets";

    @Test
    void theClientWorksAgainstASecuredNode(@TempDir Path data) throws Exception {
        Map<String, String> quickGroups =
                Map.of(
                        "offsets.topic.num.partitions", "1",
                        "transaction.state.log.num.partitions", "1",
                        "share.coordinator.state.topic.num.partitions", "1",
                        "group.consumer.min.heartbeat.interval.ms", "500",
                        "group.consumer.heartbeat.interval.ms", "500");
        System.setProperty(TARGETS, "http://127.0.0.1:*");
        try (var node = SecuredNode.start(data, quickGroups, _ -> {})) {
            Program tests =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "env",
                            "TAFFRAIL_URL=" + node.httpUrl(),
                            "TAFFRAIL_ADMIN=" + SecuredNode.ADMIN + ":" + SecuredNode.PASSWORD,
                            "node",
                            "--test-reporter=spec",
                            SourceTree.resolve("clients/typescript/test/gateway.test.mjs")
                                    .toString());

            assertThat(tests.exitCode()).as(tests.output()).isZero();
        } finally {
            System.clearProperty(TARGETS);
        }
    }
}
