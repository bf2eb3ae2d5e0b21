package io.taffrail.broker.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.ThreadLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.FileSystemUtils;

class LogDirectoryTest {

    private static final PartitionName ORDERS = new PartitionName("orders", 0);
    private static final UUID TOPIC_ID = UUID.randomUUID();

    @TempDir Path root;

    private LogDirectory open() throws IOException {
        return open(Disk.real());
    }

    private LogDirectory open(Disk disk) throws IOException {
        return LogDirectory.open(disk, root, 1, "cluster", UUID::randomUUID, failed -> {});
    }

    private static PartitionLog openLog(LogDirectory directory) throws IOException {
        return directory.openLog(ORDERS, TOPIC_ID, LogConfig.DEFAULT, new BatchValidator());
    }

    private static void append(PartitionLog log, int records) {
        log.append(
                new AppendRequest(LogFixture.batch(records), AppendOrigin.CLIENT),
                0,
                LogFixture.NOW_MS);
    }

    @Test
    void aCleanShutdownIsRecordedWithRecordsAndHighWatermark() throws IOException {
        LogDirectory first = open();
        append(openLog(first), 3);
        first.closeLog(ORDERS);
        first.close(name -> 3);

        LogDirectory second = open();
        assertThat(second.wasClean()).isTrue();
        assertThat(second.partitions()).containsEntry(ORDERS, TOPIC_ID);
        assertThat(second.openLogs()).as("nothing is opened by a start").isEmpty();
        assertThat(second.checkpointedHighWatermark(ORDERS)).isEqualTo(3);
        PartitionLog log = openLog(second);
        assertThat(log.view().endOffset()).isEqualTo(3);
        assertThat(log.view().syncedOffset()).isEqualTo(3);
        assertThat(log.recoveryReport().wasClean()).isTrue();
        second.close(name -> -1);

        LogDirectory third = open();
        assertThat(third.wasClean()).as("a log was left open").isFalse();
        assertThat(openLog(third).view().endOffset()).isEqualTo(3);
        third.close(name -> -1);
    }

    @Test
    void aGracefulStopBeforeALogWasRecoveredIsNotACleanShutdown() throws IOException {
        LogDirectory crashed = open();
        append(openLog(crashed), 3);
        crashed.close(name -> -1);

        LogDirectory stoppedEarly = open();
        assertThat(stoppedEarly.wasClean()).isFalse();
        stoppedEarly.close(name -> -1);

        LogDirectory next = open();
        assertThat(next.wasClean()).as("nobody has looked at the log since the crash").isFalse();
        openLog(next);
        next.closeLog(ORDERS);
        next.close(name -> -1);
        LogDirectory last = open();
        assertThat(last.wasClean()).isTrue();
        last.close(name -> -1);
    }

    @Test
    void aDirectoryIsLockedAndBelongsToOneNodeAndCluster() throws IOException {
        LogDirectory held = open();
        assertThatThrownBy(this::open).hasMessageContaining("locked by another node");
        held.close(name -> -1);
        assertThatThrownBy(() ->
                        LogDirectory.open(
                                Disk.real(), root, 2, "cluster", UUID::randomUUID, failed -> {}))
                .hasMessageContaining("belongs to node 1");
        assertThatThrownBy(() ->
                        LogDirectory.open(
                                Disk.real(), root, 1, "other", UUID::randomUUID, failed -> {}))
                .hasMessageContaining("belongs to cluster cluster");
    }

    @Test
    void aDirectoryOfANewerVersionIsLeftUntouched() throws IOException {
        open().close(name -> -1);
        Path identity = root.resolve("meta.properties");
        Files.writeString(identity, Files.readString(identity).replace("version=1", "version=2"));
        assertThatThrownBy(this::open)
                .hasMessage(
                        "%s has format version 2, but this version of Taffrail reads 1: start the version that wrote it",
                        identity);
    }

    @Test
    void aDirectoryKeepsItsIdUntilItIsWiped() throws IOException {
        LogDirectory first = open();
        first.close(name -> -1);
        LogDirectory second = open();
        second.close(name -> -1);
        assertThat(second.directoryId()).isEqualTo(first.directoryId());

        Files.delete(root.resolve("meta.properties"));
        LogDirectory wiped = open();
        wiped.close(name -> -1);
        assertThat(wiped.directoryId()).isNotEqualTo(first.directoryId());
    }

    @Test
    void aRecreatedTopicDoesNotGetTheOldRecords() throws IOException {
        LogDirectory directory = open();
        append(openLog(directory), 3);
        directory.closeLog(ORDERS);
        UUID again = UUID.randomUUID();

        assertThatThrownBy(() ->
                        directory.openLog(ORDERS, again, LogConfig.DEFAULT, new BatchValidator()))
                .hasMessageContaining(TOPIC_ID.toString());

        directory.deleteLog(ORDERS);
        PartitionLog fresh =
                directory.openLog(ORDERS, again, LogConfig.DEFAULT, new BatchValidator());
        assertThat(fresh.view().endOffset()).isZero();
        directory.close(name -> -1);
    }

    @Test
    void aDirectoryThatCannotBeOpenedLeavesTheOthersServing() throws IOException {
        Path file = Files.createFile(root.resolve("not-a-directory"));
        LogDirs dirs =
                LogDirs.open(
                        Disk.real(),
                        List.of(file, root.resolve("good")),
                        1,
                        "c",
                        UUID::randomUUID,
                        failed -> {});

        assertThat(dirs.unopened()).containsOnlyKeys(file);
        assertThat(dirs.leastUsed()).isNotNull();
        dirs.close(name -> -1);
    }

    @Test
    void groupCommitMakesEverythingDurableWithoutBlockingTheLoop() throws Exception {
        var failure = new AtomicReference<Throwable>();
        var loop = new ThreadLoop("log", 1000, Clock.system(), failure::set);
        LogDirectory directory = open();
        PartitionLog log = openLog(directory);
        try (var commit = new ThreadedCommit(directory, Clock.system(), DiskObserver.NONE)) {
            for (int i = 0; i < 500; i++) {
                loop.execute(() -> {
                    append(log, 1);
                    requestUntilClean(commit, log, loop);
                });
            }
            await().untilAsserted(() -> assertThat(log.view().syncedOffset()).isEqualTo(500));
        }
        assertThat(failure.get()).isNull();
        loop.close();
        directory.close(name -> -1);
    }

    /** The frames move to other memory when the first file is full. */
    @Test
    void aJournalThatHasFilledItsFilesIsReplayed(@TempDir Path real, @TempDir Path crashed)
            throws Exception {
        var loop = new ThreadLoop("log", 1000, Clock.system(), _ -> {});
        var size = new Journal.Size(3, 32 << 10, 16 << 10);
        LogDirectory directory =
                LogDirectory.open(
                        Disk.real(),
                        real,
                        1,
                        "cluster",
                        UUID::randomUUID,
                        _ -> {},
                        size,
                        VolumeLimits.none());
        PartitionLog log = openLog(directory);
        try (var commit = new ThreadedCommit(directory, Clock.system(), DiskObserver.NONE)) {
            for (int i = 0; i < 100; i++) {
                var synced = new CompletableFuture<Void>();
                loop.execute(() -> {
                    append(log, 1);
                    commit.request(log, loop, () -> synced.complete(null));
                });
                synced.join();
                if (directory.journal().needsCheckpoint()) {
                    await().until(() -> !directory.journal().needsCheckpoint());
                }
            }
        }
        loop.close();
        FileSystemUtils.copyRecursively(real, crashed);
        directory.close(_ -> -1);
        Path segment =
                crashed.resolve(real.relativize(log.directory())).resolve("0".repeat(20) + ".log");
        byte[] whole = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOf(whole, whole.length - 1));

        LogDirectory recovered =
                LogDirectory.open(Disk.real(), crashed, 1, "cluster", UUID::randomUUID, _ -> {});

        assertThat(openLog(recovered).view().endOffset()).isEqualTo(100);
        recovered.close(_ -> -1);
    }

    @Test
    void aSlowSyncOfOneLogDelaysNeitherTheJournalNorTheLoop() throws Exception {
        var failure = new AtomicReference<Throwable>();
        var loop = new ThreadLoop("log", 1000, Clock.system(), failure::set);
        LogDirectory directory = open();
        PartitionLog slow = openLog(directory);
        PartitionLog other = openMany(directory, 0).getFirst();
        var isStuck = new CompletableFuture<Void>();
        var release = new CompletableFuture<Void>();
        DiskObserver firstSyncHangs =
                new DiskObserver() {
                    @Override
                    public void onAppended(long tookNs) {}

                    @Override
                    public void onSynced(long tookNs) {
                        if (isStuck.complete(null)) {
                            release.join();
                        }
                    }
                };
        try (var commit = new ThreadedCommit(directory, Clock.system(), firstSyncHangs)) {
            loop.execute(() -> {
                append(slow, 1);
                requestUntilClean(commit, slow, loop);
            });
            isStuck.join();
            try {
                for (int i = 1; i <= 3; i++) {
                    long end = i;
                    loop.execute(() -> {
                        append(other, 1);
                        requestUntilClean(commit, other, loop);
                    });
                    await().until(() -> other.view().syncedOffset() == end);
                }
                assertThat(slow.view().syncedOffset()).isZero();
            } finally {
                release.complete(null);
            }
            await().until(() -> slow.view().syncedOffset() == 1);
        }
        assertThat(failure.get()).isNull();
        loop.close();
    }

    /** Records appended during a sync need another sync. */
    private static void requestUntilClean(GroupCommit commit, PartitionLog log, Loop loop) {
        commit.request(log, loop, () -> requestUntilClean(commit, log, loop));
    }

    static Stream<Throwable> bugs() {
        return Stream.of(new IllegalStateException("planted"), new OutOfMemoryError("planted"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void anUnexpectedExceptionDuringASyncIsReportedToTheLoop(Throwable bug) throws Exception {
        var failures = new LinkedBlockingQueue<Throwable>();
        var loop = new ThreadLoop("log", 1000, Clock.system(), failures::add);
        LogDirectory directory = open();
        PartitionLog log = openLog(directory);
        DiskObserver faulty =
                new DiskObserver() {
                    @Override
                    public void onAppended(long tookNs) {}

                    @Override
                    public void onSynced(long tookNs) {
                        if (bug instanceof Error error) {
                            throw error;
                        }
                        throw (RuntimeException) bug;
                    }
                };
        try (var commit = new ThreadedCommit(directory, Clock.system(), faulty)) {
            loop.execute(() -> {
                append(log, 1);
                commit.request(log, loop, () -> {});
            });
            assertThat(failures.poll(10, TimeUnit.SECONDS)).isSameAs(bug);
        }
        loop.close();
    }

    @Test
    void everyStartedSyncCompletesBeforeTheThreadExits() throws Exception {
        var failure = new AtomicReference<Throwable>();
        var loop = new ThreadLoop("logs", 1000, Clock.system(), failure::set);
        LogDirectory directory = open();
        var commit = new ThreadedCommit(directory, Clock.system(), DiskObserver.NONE);
        for (int i = 0; i < 20; i++) {
            PartitionLog log =
                    directory.openLog(
                            new PartitionName("many", i),
                            TOPIC_ID,
                            LogConfig.DEFAULT,
                            new BatchValidator());
            loop.execute(() -> {
                append(log, 1);
                commit.request(log, loop, () -> {});
            });
        }
        var requested = new CompletableFuture<Void>();
        loop.execute(() -> requested.complete(null));
        requested.join();
        commit.close();

        var closed = new CompletableFuture<Void>();
        loop.execute(() -> {
            for (int i = 0; i < 20; i++) {
                assertThatCode(closing(directory, new PartitionName("many", i)))
                        .doesNotThrowAnyException();
            }
            closed.complete(null);
        });
        await().until(() -> closed.isDone() || failure.get() != null);
        assertThat(failure.get()).isNull();
        loop.close();
        directory.close(name -> -1);
    }

    @Test
    void aSyncRequestedDuringShutdownCompletesOrNeverStarts() throws Exception {
        var failure = new AtomicReference<Throwable>();
        var loop = new ThreadLoop("logs", 1000, Clock.system(), failure::set);
        LogDirectory directory = open();
        for (int round = 0; round < 30; round++) {
            List<PartitionLog> logs = openMany(directory, round);
            var commit = new ThreadedCommit(directory, Clock.system(), DiskObserver.NONE);
            var asking = new CountDownLatch(1);
            var requested = new CompletableFuture<Void>();
            loop.execute(() -> {
                logs.forEach(log -> append(log, 1));
                asking.countDown();
                logs.forEach(log -> commit.request(log, loop, () -> {}));
                requested.complete(null);
            });
            asking.await();
            commit.close();
            requested.join();

            var stuck = new CompletableFuture<Long>();
            loop.execute(
                    () -> stuck.complete(logs.stream().filter(PartitionLog::isSyncing).count()));
            assertThat(stuck.join()).as("logs that no thread will ever sync").isZero();
        }
        assertThat(failure.get()).isNull();
        loop.close();
        directory.close(name -> -1);
    }

    private static List<PartitionLog> openMany(LogDirectory directory, int round)
            throws IOException {
        List<PartitionLog> logs = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            var name = new PartitionName("round-" + round, i);
            logs.add(directory.openLog(name, TOPIC_ID, LogConfig.DEFAULT, new BatchValidator()));
        }
        return logs;
    }

    @Test
    void aLogThatCouldNotBeClosedIsRecoveredAtTheNextStart() throws IOException {
        var disk = new WatchedDisk();
        LogDirectory first = open(disk);
        append(openLog(first), 3);
        disk.fillUp();
        assertThatThrownBy(closing(first, ORDERS)).isInstanceOf(DiskFullException.class);
        disk.makeRoom();
        first.close(name -> -1);

        LogDirectory second = open();
        assertThat(second.wasClean()).isFalse();
        second.close(name -> -1);
    }

    private static ThrowingCallable closing(LogDirectory directory, PartitionName name) {
        return () -> directory.closeLog(name);
    }
}
