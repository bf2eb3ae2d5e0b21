package io.taffrail.systemtest.cluster;

import static io.taffrail.systemtest.cluster.SteadyLoads.awaitProgress;
import static io.taffrail.systemtest.cluster.SteadyLoads.startLoad;
import static io.taffrail.systemtest.cluster.SteadyLoads.stopAndCheck;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FullMemory;
import io.taffrail.systemtest.Program;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Nodes fail under load in a cluster of three controllers, three brokers and two gateways. */
@Tag("system")
@Tag("alone")
@ExtendWith(SharedCluster.class)
class FailoverTest {

    @TempDir private static Path directory;
    private static LocalCluster cluster;

    @BeforeAll
    static void up(LocalCluster shared) {
        cluster = shared;
    }

    @Test
    void aTopicSurvivesTheLossOfSuccessiveLeaders() throws Exception {
        killLeaders("brokers", 2);
    }

    @Test
    @Tag("swarm")
    @Tag("failover")
    void aTopicSurvivesTheLossOfNineLeaders() throws Exception {
        killLeaders("nine-leaders", 9);
    }

    private static void killLeaders(String topic, int kills) throws Exception {
        cluster.createTopic(topic, 1);
        try (var load = startLoad(cluster.bootstrapServers(), topic)) {
            load.forgetGaps();
            for (int i = 0; i < kills; i++) {
                String leader = "broker-" + cluster.partition(topic, 0).leader().id();
                cluster.run("kill", leader);
                awaitProgress(load);
                cluster.run("start", leader);
                cluster.awaitInSync(topic);
            }
            System.out.println("leaders killed: " + stopAndCheck(load));
        }
    }

    @Test
    void producersDoNotNoticeTheLossOfAControllerOrAGateway() throws Exception {
        cluster.createTopic("others", 1);
        try (var load = startLoad(cluster.bootstrapServers(), "others")) {
            load.forgetGaps();
            String active = cluster.activeController();
            cluster.run("kill", active, "gateway-1");
            awaitProgress(load);
            cluster.createTopic("made-by-the-next-controller", 1);
            assertThat(
                            Program.shell(
                                            "curl -s -d hello "
                                                    + cluster.httpUrl(2)
                                                    + "/topics/others-http/records")
                                    .output())
                    .contains("\"offset\":0");
            cluster.run("start", active, "gateway-1");
            awaitProgress(load);
            System.out.println("controller and gateway killed: " + stopAndCheck(load));
        }
    }

    @Test
    void aPausedLeaderIsReplacedAndDoesNoHarmWhenItResumes() throws Exception {
        cluster.createTopic("paused", 1);
        int leader = cluster.partition("paused", 0).leader().id();
        try (var load = startLoad(cluster.bootstrapServers(), "paused")) {
            cluster.run("pause", "broker-" + leader);
            // A request to the paused broker would block.
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> {
                        int now = cluster.leaderByHttp("paused");
                        return now >= 0 && now != leader;
                    });
            cluster.run("resume", "broker-" + leader);
            awaitProgress(load);
            cluster.awaitInSync("paused");
            System.out.println("leader paused: " + stopAndCheck(load));
        }
    }

    @Test
    @Tag("swarm")
    @Tag("failover")
    void aLeaderThatStaysSuspendedIsTerminatedSoThatItsClientsContinue() throws Exception {
        cluster.createTopic("stopped", 1);
        String leader = "broker-" + cluster.partition("stopped", 0).leader().id();
        try (var load = startLoad(cluster.bootstrapServers(), "stopped")) {
            load.forgetGaps();
            long pid = cluster.pid(leader);
            Program.shell("kill -STOP " + pid);
            awaitProgress(load);
            await().atMost(Duration.ofSeconds(10))
                    .until(() -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
            assertThat(load.longestGapMs())
                    .as("did not wait for the 30 s after which a client gives an answer up")
                    .isLessThan(20_000);
            cluster.run("start", leader);
            cluster.awaitInSync("stopped");
            System.out.println("leader stopped for good: " + stopAndCheck(load));
        }
    }

    @Test
    @Tag("swarm")
    @Tag("failover")
    void aLeaderWithAFullHeapExitsAndTheOthersContinue() throws Exception {
        cluster.createTopic("full", 1);
        String leader = "broker-" + cluster.partition("full", 0).leader().id();
        try (var load = startLoad(cluster.bootstrapServers(), "full")) {
            load.forgetGaps();
            long pid = cluster.pid(leader);
            FullMemory.ofHeap(pid, directory);
            await().atMost(Duration.ofSeconds(10))
                    .until(() -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
            awaitProgress(load);
            assertThat(cluster.log(leader))
                    .contains(
                            "its heap of 256m is full: increase it, for example with TAFFRAIL_HEAP");
            cluster.run("start", leader);
            cluster.awaitInSync("full");
            System.out.println("leader with a full heap: " + stopAndCheck(load));
        }
    }

    @Test
    void acknowledgedRecordsSurviveTheLossOfAllBrokersAtOnce() throws Exception {
        cluster.createTopic("all", 1);
        try (var load = startLoad(cluster.bootstrapServers(), "all")) {
            cluster.run("kill", "broker-1", "broker-2", "broker-3");
            cluster.run("start", "broker-1", "broker-2", "broker-3");
            awaitProgress(load);
            cluster.awaitInSync("all");
            System.out.println("all brokers killed: " + stopAndCheck(load));
        }
    }
}
