package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A browser watches three joined nodes lose one node, and then their quorum. {@code
 * web-ui/dev/cluster.mjs} contains the checks.
 */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("monitoring")
class ClusterPagesTest {

    private static final int SCRIPT_S_MAX = 300;

    @TempDir private Path directory;

    @Test
    @Timeout(SCRIPT_S_MAX + 200)
    void noPageClaimsMoreThanItKnows() throws Exception {
        Installed.assumeChromium();
        try (var first = node("a");
                var second = node("b");
                var third = node("c")) {
            first.options().add("--cluster");
            first.start();
            for (NodeProcess each : List.of(second, third)) {
                each.options().add("--join=" + first.httpUrl());
                each.start();
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            TaffrailCommand.run("controller", "list", "--http", first.httpUrl())
                                            .output()
                                            .lines()
                                            .count()
                                    == 4);
            List<String> command = new ArrayList<>();
            command.addAll(
                    List.of("node", SourceTree.resolve("web-ui", "dev", "cluster.mjs").toString()));
            command.addAll(List.of("--url", first.httpUrl()));
            command.addAll(List.of("--second", "" + second.pid(), "--third", "" + third.pid()));
            if (System.getProperty("shots") instanceof String shots) {
                command.addAll(List.of("--shots", shots));
            }

            Program script = Program.runWithin(SCRIPT_S_MAX, command.toArray(String[]::new));

            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }

    private NodeProcess node(String name) throws IOException {
        var node = new NodeProcess(Files.createDirectory(directory.resolve(name)));
        node.options().add("--controller-port=" + FreePorts.nextPair());
        return node;
    }
}
