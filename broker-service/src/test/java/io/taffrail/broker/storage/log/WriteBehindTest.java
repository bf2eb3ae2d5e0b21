package io.taffrail.broker.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.SharedChannel;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** A busy log with the shipped sizes on a real file system, including its direct writes. */
class WriteBehindTest {
    private static final PartitionName ORDERS = new PartitionName("orders", 0);

    @TempDir Path root;

    private final Random random = new Random(1);
    private final SharedPool memory = new SharedPool(32 << 20);
    private final ByteArrayOutputStream appended = new ByteArrayOutputStream();
    private LogDirectory directory;
    private PartitionLog log;

    @BeforeEach
    void fillSeveralPieces() throws IOException {
        assumeTrue(Disk.real().canPreallocate(root), "needs ext4 or XFS");
        directory = open(root.resolve("live"));
        log = openLog(directory);
        while (appended.size() < 10_500_000) {
            appendAndCommit();
        }
        assertThat(Files.size(segment())).isBetween(9_000_000L, appended.size() - 1L);
    }

    @AfterEach
    void close() throws IOException {
        if (directory != null) {
            directory.close(_ -> -1);
            assertThat(memory.takenBytes()).isZero();
        }
    }

    private LogDirectory open(Path path) throws IOException {
        var limits =
                new VolumeLimits(
                        0, 0, new OpenFiles(16), Runnable::run, TailPool.ofDirectMemory(memory));
        return LogDirectory.open(
                Disk.real(), path, 1, "c", UUID::randomUUID, _ -> {}, Journal.Size.DEFAULT, limits);
    }

    @Test
    void spaceThatAnEarlierRunLeftIsReturnedEvenIfTheLogIsIdle() throws IOException {
        directory.closeLog(ORDERS);
        assertThat(directory.needsCleanup(ORDERS, LogConfig.DEFAULT, LogFixture.NOW_MS)).isFalse();
        assertThat(Disk.real().preallocate(segment(), Files.size(segment()), 20 << 20)).isTrue();

        assertThat(directory.needsCleanup(ORDERS, LogConfig.DEFAULT, LogFixture.NOW_MS)).isTrue();
        log = openLog(directory);
        for (int i = 0; i < 10; i++) {
            directory.volume().busyFiles().tick();
        }

        assertThat(Disk.real().hasSpareSpace(segment())).isFalse();
        assertThat(Files.readAllBytes(segment())).isEqualTo(appended.toByteArray());
    }

    private static PartitionLog openLog(LogDirectory in) throws IOException {
        return in.openLog(ORDERS, new UUID(1, 2), LogConfig.DEFAULT, new BatchValidator());
    }

    private Path segment() {
        return log.directory().resolve("0".repeat(20) + ".log");
    }

    private void appendAndCommit() throws IOException {
        var value = new byte[random.nextInt(100_000)];
        random.nextBytes(value);
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(LogFixture.NOW_MS, null, value, List.of());
        ByteBuffer batch = writer.build();
        log.append(new AppendRequest(batch.duplicate(), AppendOrigin.CLIENT), 0, LogFixture.NOW_MS);
        Channels.newChannel(appended).write(batch);
        SyncTask task = log.beginSync();
        if (directory.journal().commit(List.of(task)) == 0) {
            task.run();
        }
        log.completeSync(task);
        directory.journal().syncPiece();
    }

    private LogSlice everything() throws IOException {
        return (LogSlice) log.view().read(0, Integer.MAX_VALUE, Long.MAX_VALUE, true);
    }

    @Test
    void aReadJoinsTheFileAndMemory() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(appended.size() + 1);

        assertThat(everything().file().read(bytes, 0)).isEqualTo(appended.size());
        assertThat(bytes.flip()).isEqualTo(ByteBuffer.wrap(appended.toByteArray()));
    }

    @Test
    void aTransferContinuesWhileItsBytesMoveToTheFile() throws IOException {
        byte[] expected = appended.toByteArray();
        SharedChannel file = everything().file().channelOrNull();
        assertThat(file.tryPin(0, expected.length)).as("sendfile").isNull();
        var sent = new ByteArrayOutputStream();

        while (sent.size() < expected.length) {
            int bytes = Math.min(70_000, expected.length - sent.size());
            file.transferTo(sent.size(), bytes, Channels.newChannel(sent));
            appendAndCommit();
        }

        assertThat(sent.toByteArray()).isEqualTo(expected);
    }

    @Test
    void anIdleLogIsInItsFileWithoutPadding() throws IOException {
        directory.volume().busyFiles().tick();
        directory.volume().busyFiles().tick();

        assertThat(segment()).hasBinaryContent(appended.toByteArray());
        assertThat(memory.takenBytes()).isZero();
    }

    @Test
    void aReaderThatIsBehindSendsPiecesThroughThePageCache() throws IOException {
        assertThat(memory.takenBytes()).as("kept after direct writes").isGreaterThan(2 << 20);
        everything();
        directory.volume().busyFiles().tick();

        for (long before = Files.size(segment()); Files.size(segment()) == before; ) {
            appendAndCommit();
        }

        assertThat(memory.takenBytes()).isZero();
    }

    @Test
    void aLogThatIsNoLongerBusyKeepsOneDescriptor() throws IOException {
        assertThat(descriptors()).isEqualTo(2);

        for (int i = 0; i < 11; i++) {
            directory.volume().busyFiles().tick();
        }

        assertThat(descriptors()).isOne();
    }

    private long descriptors() throws IOException {
        Path file = segment().toRealPath();
        try (var all = Files.list(Path.of("/proc/self/fd"))) {
            return all.filter(each -> file.equals(targetOf(each))).count();
        }
    }

    private static Path targetOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor);
        } catch (IOException closedMeanwhile) {
            return descriptor;
        }
    }

    @Test
    void theJournalRestoresWhatAKillTakesFromMemory() throws IOException {
        FileSystemUtils.copyRecursively(directory.path(), root.resolve("killed"));

        LogDirectory recovered = open(root.resolve("killed"));

        assertThat(openLog(recovered).directory().resolve(segment().getFileName()))
                .hasBinaryContent(appended.toByteArray());
        recovered.close(_ -> -1);
    }
}
