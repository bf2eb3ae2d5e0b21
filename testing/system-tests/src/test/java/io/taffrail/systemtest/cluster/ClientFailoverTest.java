package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packed TypeScript client in Node.js and Chromium, while a gateway is killed. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("failover")
class ClientFailoverTest {
    private static final int SCRIPT_S_MAX = 400;

    @Test
    void bothReceiveEveryRecordOnceAndInOrder(@TempDir Path directory) throws Exception {
        Installed.assumeChromium();
        List<String> environment =
                List.of(
                        "TAFFRAIL_GATEWAY_SIGNIN_MODE=required",
                        "TAFFRAIL_GATEWAY_ALLOWEDORIGINS=*");
        try (var cluster =
                LocalCluster.withEnvironment(
                        directory, environment, "--controllers", "1", "--brokers", "1")) {
            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            cluster.admin()
                    .alterUserScramCredentials(
                            List.of(new UserScramCredentialUpsertion("shop", scram, "secret")))
                    .all()
                    .get();

            Program tests =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "env",
                            "TAFFRAIL_URLS=" + cluster.httpUrl(1) + "," + cluster.httpUrl(2),
                            "TAFFRAIL_ADMIN=shop:secret",
                            "TAFFRAIL_KILL=kill -9 " + cluster.pid("gateway-1"),
                            "node",
                            "--test-reporter=spec",
                            SourceTree.resolve("clients/typescript/test/failover.test.mjs")
                                    .toString());

            System.out.println(tests.output());
            assertThat(tests.exitCode()).as(tests.output()).isZero();
            // Every JWT starts with these characters.
            assertThat(cluster.log("gateway-1") + cluster.log("gateway-2")).doesNotContain("eyJ");
        }
    }
}
