package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.cli.command.CommandConfig;
import io.taffrail.kernel.metadata.RulesLevels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/upgrade.md with three secured nodes under load. */
@Tag("system")
@Tag("swarm")
@Tag("resizing")
@Tag("alone")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SecuredUpgradeTest {

    @AfterEach
    void forgetCredentials() {
        CommandConfig.read(Optional.empty());
    }

    @Test
    void nodesAreUpgradedRolledBackAndFinalizedWithoutLoss(@TempDir Path directory)
            throws Exception {
        String release = System.getProperty("previous");
        assumeTrue(release != null, "-Dprevious=DIR must name the built previous release");
        Path previous = Path.of(release, "taffrail");
        try (var cluster = new SecuredCluster(directory, 3, Map.of(), previous)) {
            cluster.run("topic create %s --partitions 6".formatted(GrowingLoad.TOPIC));
            try (var load = new GrowingLoad(cluster.nodes)) {
                load.awaitProgress();
                for (GrowingNode node : cluster.nodes) {
                    restart(cluster, node, GrowingNode.LAUNCHER, load);
                }
                boolean addsLevel =
                        cluster.run("cluster finalize-upgrade --dry-run").contains("would raise");
                restart(cluster, cluster.nodes.getLast(), previous, load);
                assertThat(cluster.attempt("cluster finalize-upgrade").exitCode() != 0)
                        .as("an earlier node keeps the level from being raised")
                        .isEqualTo(addsLevel);
                restart(cluster, cluster.nodes.getLast(), GrowingNode.LAUNCHER, load);

                assertThat(cluster.run("cluster finalize-upgrade"))
                        .contains("" + RulesLevels.SUPPORTED.max());
                load.awaitProgress();
                System.out.println(load.stopAndCheck());
            }
        }
    }

    private static void restart(
            SecuredCluster cluster, GrowingNode node, Path launcher, GrowingLoad load)
            throws Exception {
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() ->
                        assertThat(cluster.attempt("cluster health").output())
                                .contains("survives the loss of a node: yes"));
        node.stop();
        node.up(launcher);
        load.awaitProgress();
    }
}
