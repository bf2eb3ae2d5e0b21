package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskReserve;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller that cannot write its log must not continue as a leader that no node can follow. */
@Tag("system")
class UnwritableLogTest {

    private static final int DISK_MB = 5;
    private static final String MANY_BYTES = "x".repeat(1_900_000);

    @TempDir Path directory;

    /**
     * Ratis threads that still read a failed log exit with an exception, some of them after this
     * test. That must not fail whichever test is waiting then.
     */
    @BeforeAll
    static void lookPastDyingThreads() {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @BeforeEach
    void givesEachASmallDisk() throws Exception {
        for (int id = 1; id <= 2; id++) {
            Path disk = Files.createDirectories(directory.resolve("c" + id));
            boolean isMounted =
                    run("mount", "-t", "tmpfs", "-o", "size=" + DISK_MB + "m", "tmpfs", disk);
            assumeTrue(isMounted, "skipped: a file system can only be mounted by root");
        }
    }

    @AfterEach
    void takesTheDisksAway() throws Exception {
        for (int id = 1; id <= 2; id++) {
            run("umount", "--lazy", directory.resolve("c" + id));
        }
    }

    private static boolean run(Object... command) throws IOException, InterruptedException {
        List<String> words = List.of(command).stream().map(Object::toString).toList();
        return new ProcessBuilder(words).redirectErrorStream(true).start().waitFor() == 0;
    }

    @Test
    void aControllerThatCannotWriteItsLogStops() throws Exception {
        var told = new CopyOnWriteArrayList<Throwable>();
        var peers = List.of(peer(1), peer(2));
        RatisMetadataLog one = start(1, peers, told);
        RatisMetadataLog other = start(2, peers, told);
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> {
                        write(one);
                        write(other);
                        assertThat(told).first().isInstanceOf(IOException.class);
                    });
        } finally {
            end(one);
            end(other);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void controllersResumeWhenTheirDisksHaveSpaceAgain(int count) throws Exception {
        var failures = new CopyOnWriteArrayList<Throwable>();
        var peers = IntStream.rangeClosed(1, count).mapToObj(UnwritableLogTest::peer).toList();
        var logs = new ArrayList<RatisMetadataLog>();
        var soon = await().atMost(Duration.ofSeconds(60));
        try {
            for (var peer : peers) {
                Path disk = directory.resolve("c" + peer.id());
                var log =
                        new RatisMetadataLog(
                                new QuorumConfig(
                                        peer.id(), peers, disk.resolve("metadata"), 500, 10_000),
                                Clock.system(),
                                peer.id(),
                                failures::add);
                log.useReserve(DiskReserve.ofController(Disk.real(), disk));
                logs.add(log);
                log.start();
            }
            soon.until(() -> advances(logs, 3));
            for (var peer : peers) {
                run(
                        "dd",
                        "if=/dev/zero",
                        "bs=64k",
                        "of=" + directory.resolve("c" + peer.id() + "/filler"));
            }
            soon.until(() -> {
                logs.forEach(UnwritableLogTest::write);
                return logs.stream().noneMatch(RatisMetadataLog::isLeader);
            });
            long applied = logs.getFirst().image().appliedIndex();
            assertThat(applied).isGreaterThan(3);

            for (var peer : peers) {
                run("mount", "-o", "remount,size=100m", directory.resolve("c" + peer.id()));
            }

            soon.until(() -> advances(logs, applied + 10));
            assertThat(failures).isEmpty();
        } finally {
            logs.forEach(UnwritableLogTest::end);
        }
    }

    @Test
    void aControllerWithoutInodesResumesWhenItHasSome() throws Exception {
        var failures = new CopyOnWriteArrayList<Throwable>();
        Path disk = directory.resolve("c1");
        run("mount", "-o", "remount,size=200m,nr_inodes=64", disk);
        var log =
                new RatisMetadataLog(
                        new QuorumConfig(
                                1, List.of(peer(1)), disk.resolve("metadata"), 500, 10_000),
                        Clock.system(),
                        1,
                        failures::add);
        // An exhausted reserve.
        Files.createDirectory(disk.resolve(DiskReserve.DIRECTORY));
        log.useReserve(new DiskReserve(Disk.real(), disk, 0));
        var soon = await().atMost(Duration.ofSeconds(60));
        log.start();
        try {
            soon.until(() -> advances(List.of(log), 3));
            run("sh", "-c", "cd " + disk + " && touch $(seq 64)");
            soon.until(() -> {
                write(log);
                return !log.isLeader();
            });
            soon.during(Duration.ofSeconds(3)).untilAsserted(() -> assertThat(failures).isEmpty());
            long applied = log.image().appliedIndex();

            run("mount", "-o", "remount,nr_inodes=1000", disk);

            soon.until(() -> advances(List.of(log), applied + 10));
            assertThat(failures).isEmpty();
        } finally {
            end(log);
        }
    }

    private static boolean advances(List<RatisMetadataLog> logs, long pastIndex) {
        logs.forEach(log ->
                log.propose(new CreateTopic("small", 1, 1, List.of(), Map.of()), "User:test"));
        return logs.stream().allMatch(log -> log.image().appliedIndex() > pastIndex);
    }

    /** A real node exits without closing the log, and a failed log cannot be closed cleanly. */
    private static void end(RatisMetadataLog log) {
        try {
            log.close();
        } catch (IOException expected) {
            assertThat(expected).hasMessageContaining("failed to close");
        }
    }

    private static void write(RatisMetadataLog log) {
        log.propose(
                new CreateTopic("orders", 1, 1, List.of(), Map.of("none", MANY_BYTES)),
                "User:test");
    }

    private RatisMetadataLog start(int id, List<QuorumConfig.Peer> peers, List<Throwable> told)
            throws IOException {
        var log =
                new RatisMetadataLog(
                        new QuorumConfig(id, peers, directory.resolve("c" + id), 1_000, 10_000),
                        Clock.system(),
                        id,
                        told::add);
        log.start();
        return log;
    }

    private static QuorumConfig.Peer peer(int id) {
        return new QuorumConfig.Peer(id, "127.0.0.1", PeerPorts.next());
    }
}
