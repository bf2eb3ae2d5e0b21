package io.taffrail.broker.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

/** Many logs that get small appends, on a real file system. */
class SmallAppendsTest {
    private static final int LOGS = 20;

    @TempDir Path root;

    private final Random random = new Random(1);
    private final Map<PartitionLog, ByteArrayOutputStream> appended = new LinkedHashMap<>();

    @ParameterizedTest
    @CsvSource({"32000000, 200, 20", "32000000, 40, 2", "65536, 200, 1"})
    void theyShareWritesAndSurviveAKill(long poolBytes, int openFiles, int appendsPerWriteMin)
            throws IOException {
        assumeTrue(Disk.real().canPreallocate(root), "needs ext4 or XFS");
        var memory = new SharedPool(poolBytes);
        LogDirectory directory = open("live", memory, openFiles);
        for (int i = 0; i < LOGS; i++) {
            appended.put(
                    directory.openLog(
                            new PartitionName("orders", i),
                            new UUID(1, 2),
                            LogConfig.DEFAULT,
                            new BatchValidator()),
                    new ByteArrayOutputStream());
        }
        appendToAll(directory, 200);

        int writes = appendToAll(directory, 200);
        assertThat(writes).isLessThan(200 * LOGS).isLessThan(240 * LOGS / appendsPerWriteMin);
        assertThat(memory.takenBytes()).isBetween(1L, poolBytes);

        FileSystemUtils.copyRecursively(directory.path(), root.resolve("killed"));
        open("killed", memory, openFiles).close(_ -> -1);
        assertSegments("killed");

        for (int i = 0; i < 110; i++) {
            directory.volume().busyFiles().tick();
        }
        assertSegments("live");
        assertThat(directory.volume().busyFiles().isEmpty()).isTrue();
        assertThat(memory.takenBytes()).isZero();
        directory.close(_ -> -1);
    }

    private LogDirectory open(String name, SharedPool memory, int openFiles) throws IOException {
        var limits =
                new VolumeLimits(
                        0,
                        0,
                        new OpenFiles(openFiles),
                        Runnable::run,
                        TailPool.none().withSmall(TailPool.ofSmallChunks(memory)));
        return LogDirectory.open(
                Disk.real(),
                root.resolve(name),
                1,
                "c",
                UUID::randomUUID,
                _ -> {},
                new Journal.Size(8, 256 << 10, 64 << 10, 1 << 20),
                limits);
    }

    private Path segment(String directory, PartitionLog log) {
        return root.resolve(directory)
                .resolve(log.directory().getFileName())
                .resolve("0".repeat(20) + ".log");
    }

    private void assertSegments(String directory) {
        appended.forEach((log, bytes) ->
                assertThat(segment(directory, log)).hasBinaryContent(bytes.toByteArray()));
    }

    /** Returns how many appends have changed their file. */
    private int appendToAll(LogDirectory directory, int times) throws IOException {
        int writes = 0;
        for (int i = 0; i < times; i++) {
            Map<PartitionLog, SyncTask> tasks = new LinkedHashMap<>();
            for (PartitionLog log : appended.keySet()) {
                long before = segment("live", log).toFile().length();
                append(log);
                writes += Files.size(segment("live", log)) == before ? 0 : 1;
                tasks.put(log, log.beginSync());
            }
            if (directory.journal().commit(List.copyOf(tasks.values())) == 0) {
                for (SyncTask task : tasks.values()) {
                    task.run();
                }
            }
            tasks.forEach(PartitionLog::completeSync);
            directory.journal().syncOld();
        }
        return writes;
    }

    private void append(PartitionLog log) throws IOException {
        var value = new byte[random.nextInt(1_500)];
        random.nextBytes(value);
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(LogFixture.NOW_MS, null, value, List.of());
        ByteBuffer batch = writer.build();
        log.append(new AppendRequest(batch.duplicate(), AppendOrigin.CLIENT), 0, LogFixture.NOW_MS);
        Channels.newChannel(appended.get(log)).write(batch);
    }
}
