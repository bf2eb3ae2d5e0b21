package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.faults.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser has the overview open while a disk fills up, a broker dies, and the gateway stops. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("monitoring")
class DashboardProblemsTest {

    private static final int WALK_S_MAX = 180;
    private static final String TOPIC = "orders";
    private static final int SMALL = 3;
    private static final int KILLED = 2;

    @TempDir private Path directory;

    @Test
    void eachProblemHasItsOwnLineAndALostConnectionShowsABanner() throws Exception {
        Installed.assumeChromium();
        Path home = Files.createDirectories(directory.resolve("broker-" + SMALL));
        try (var disk = SmallDisk.mount(home, "data");
                var cluster =
                        LocalCluster.besideTheOther(
                                directory, "--controllers", "1", "--gateways", "1")) {
            cluster.createTopic(TOPIC, 6);
            Path filler = disk.path().resolve("filler");
            Program walk =
                    Program.runWithin(
                            WALK_S_MAX,
                            "node",
                            SourceTree.resolve("web-ui", "dev", "problems.mjs").toString(),
                            "--url",
                            cluster.httpUrl(1),
                            "--topic",
                            TOPIC,
                            "--full",
                            Integer.toString(SMALL),
                            "--fill",
                            "fallocate -l $(($(df --output=avail -B1 %s | tail -1) - 3000000)) %s"
                                    .formatted(disk.path(), filler),
                            "--free",
                            "rm " + filler,
                            "--broker",
                            Integer.toString(KILLED),
                            "--kill",
                            command("kill", "broker-" + KILLED),
                            "--gateway-pid",
                            Long.toString(cluster.pid("gateway-1")),
                            "--start-gateway",
                            command("start", "gateway-1"));
            System.out.println(walk.output());
            assertThat(walk.exitCode()).as(walk.output()).isZero();
        }
    }

    private String command(String verb, String node) {
        return "%s cluster %s %s --data %s".formatted(SourceTree.LAUNCHER, verb, node, directory);
    }
}
