package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.faults.FaultRunner;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code bench/faults} with its whole workload. {@code -Dseed=} selects other rounds. */
@Tag("system")
@Tag("alone")
@EnabledOnOs(value = OS.LINUX, disabledReason = "The fault runner needs setsid and /proc")
@Timeout(value = 6, unit = TimeUnit.HOURS)
public class FaultRunTest {

    /** The runner reports every round and week, so a slow machine does not fail a run. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(8);

    private static final int WEEKS = Integer.getInteger("life.weeks", 7);

    private static final String MIRRORED = "compared [1-9]\\d* records of the standby";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void everyFeatureKeepsItsGuaranteesThroughAShortMixOfFaults() {
        mix("--rate 4 --mix kill-leader,pause-3-controller,restart-gateway");
    }

    @Test
    @Tag("swarm")
    @Tag("standby")
    void theStoreAndTheStandbyFollowAPurgeAndANewPartitionDuringFaults() {
        mix(
                "--rate 10 --mix kill-leader,pause-3-controller,restart-gateway,vanish-many-workers,add-partition,purge");
    }

    private void mix(String options) {
        assertThat(run(1, "--tls on --seconds 1 " + options))
                .containsPattern("uploaded objects of records: [1-9]")
                .containsPattern(MIRRORED);
    }

    @Test
    @Tag("swarm")
    @Tag("aging")
    void aClusterThatIsLeftAloneStaysUpForWeeks() {
        live("--mix power-loss-both,clock-back-gateway --quiet elections --life " + WEEKS);
    }

    @Test
    @Tag("swarm")
    @Tag("aging")
    void joinedNodesThatAreLeftAloneStayUpForWeeks() {
        live("--layout joined --mix none --quiet none --life " + WEEKS);
    }

    @Test
    @Tag("swarm")
    @Tag("joined")
    void joinedNodesSurviveEveryOrdinaryFaultUnderLoadAndAtRest() {
        live("--layout joined --life 0");
    }

    @Test
    @Tag("swarm")
    @Tag("failover")
    void joinedNodesKeepTheirGuaranteesWhenOneIsKilledFrozenOrCutOff() {
        run(
                1,
                "--layout joined --workload transactions,keyed,inbound,table,group,queue,webhook,schedule --rate 5 --seconds 1 --mix lost-node");
    }

    @Test
    @Tag("swarm")
    @Tag("separate")
    void separateServicesSurviveEveryOrdinaryFaultUnderLoadAndAtRest() {
        live("--layout separate --life 0");
    }

    private void live(String options) {
        assumeLifeCanRun();
        assertThat(run(System.currentTimeMillis(), "--rate 10 " + options))
                .containsPattern(MIRRORED);
    }

    /** Without root, the runner skips the faults of disks and addresses. */
    private static void assumeLifeCanRun() {
        assumeTrue(
                Program.shell("command -v faketime").exitCode() == 0, "Missing program faketime");
        assumeTrue(
                Program.shell("\"${PYTHON:-python3}\" -c 'import confluent_kafka'").exitCode() == 0,
                "Missing program Python with confluent-kafka");
    }

    @Test
    @Tag("swarm")
    @Tag("faults")
    void everyFeatureKeepsItsGuaranteesThroughALongMixOfFaults() {
        run(
                System.currentTimeMillis(),
                "--tls on --rate 4 --mix features --runs " + Integer.getInteger("mix.runs", 1));
    }

    @Test
    @Tag("swarm")
    @Tag("transactions")
    void transactionalProgramsSurviveTwentyPausesAndIsolationsOfGateways() {
        assumeTrue("root".equals(System.getProperty("user.name")), "Network faults need root");
        run(
                1,
                "--workload librdkafka --rate 10 --seconds 1 --runs 5 --mix pause-coordinators,isolate-coordinators");
    }

    @Test
    @Tag("swarm")
    @Tag("transactions")
    void groupsAndTransactionsResumeAfterEveryOrdinaryFault() {
        assumeLifeCanRun();
        run(
                System.currentTimeMillis(),
                "--layout joined --workload librdkafka --rate 10 --seconds 1 --mix life");
    }

    @Test
    @Tag("swarm")
    @Tag("monitoring")
    void theOverviewAgreesWithRealWritesAndReads() {
        run(1, "--workload log --rate 10 --seconds 1 --mix diagnoses");
    }

    @Test
    @Tag("swarm")
    @Tag("faults")
    void healthyGatewaysKeepSlowReadersConnected() {
        run(1, "--tls on --seconds 180 --mix add-partition,purge");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs", "btrfs"})
    @Tag("swarm")
    @Tag("disks")
    void theClusterRecoversFromFullDisks(String fileSystem) {
        assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && Files.exists(Path.of("/dev/loop-control")),
                "Mounting a file system needs root and loop devices");
        assumeTrue(
                Program.shell("command -v mkfs." + fileSystem).exitCode() == 0,
                "Missing program mkfs." + fileSystem);

        run(
                System.currentTimeMillis(),
                "--rate 4 --mix fill-disks,fill-disks-retention,fill-disks-external --file-system "
                        + fileSystem);
    }

    private String run(long defaultSeed, String options) {
        return run(directory, List.of(), defaultSeed, options);
    }

    /**
     * @param variables each as NAME=VALUE
     */
    public static String run(
            Path directory, List<String> variables, long defaultSeed, String options) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "env",
                                "TAFFRAIL_JAVA_OPTS=-XX:TieredStopAtLevel=1",
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx1g",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-Dlogback.configurationFile=logback-faults.xml",
                                "-Dclients.log=" + directory.resolve("clients.log"),
                                "-cp",
                                System.getProperty("java.class.path"),
                                FaultRunner.class.getName(),
                                "--home",
                                SourceTree.ROOT.toString(),
                                "--data",
                                directory.toString(),
                                "--seed",
                                Long.getLong("seed", defaultSeed).toString()));
        command.addAll(command.indexOf("env") + 1, variables);
        command.addAll(List.of(options.split(" ")));

        Program run = Program.runWhilePrinting(SILENCE_MAX, command);

        System.out.println(run.output());
        assertThat(run.exitCode()).as("%s", run.output()).isZero();
        assertThat(run.output()).contains(": clean, ");
        return run.output();
    }
}
