package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that has not been read or written since its broker started. */
class IdleLogTest {

    private static final PartitionId ID = new PartitionId("orders", new UUID(0, 1), 0);

    @TempDir Path root;

    @Test
    void retentionStillAppliesToIt() throws IOException {
        var store = new SyncedAtOnce(root, 1);
        Partition before = partition(store, LogConfig.DEFAULT.withRetention(-1, -1));
        before.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(3), AppendOrigin.CLIENT),
                        Acks.ALL,
                        Long.MAX_VALUE,
                        () -> {},
                        response -> {}));
        before.maintain(Long.MAX_VALUE);
        assertThat(startOffset(before)).isZero();
        store.close(ID);

        Partition idle = partition(store, LogConfig.DEFAULT);
        idle.maintain(Long.MAX_VALUE);
        idle.maintain(Long.MAX_VALUE);
        assertThat(startOffset(idle)).isEqualTo(3);
    }

    @Test
    void itIsNotOpenedIfThereIsNothingToDo() throws IOException {
        var store = new SyncedAtOnce(root, 1);
        Partition before = partition(store, LogConfig.DEFAULT.withRetention(-1, -1));
        before.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(3), AppendOrigin.CLIENT),
                        Acks.ALL,
                        Long.MAX_VALUE,
                        () -> {},
                        response -> {}));
        store.close(ID);

        Partition idle = partition(store, LogConfig.DEFAULT.withRetention(-1, 1 << 20));
        idle.maintain(Long.MAX_VALUE);
        assertThat(idle.isOpen()).isFalse();
    }

    @Test
    void retentionDoesNotCreateALogThatWasNeverWritten() throws IOException {
        Partition unused = partition(new SyncedAtOnce(root, 1), LogConfig.DEFAULT);
        unused.maintain(Long.MAX_VALUE);
        assertThat(unused.isOpen()).isFalse();
    }

    @Test
    void itsSizeIsKnownAndDeletedRecordsFreeTheirSpace() throws IOException {
        LogConfig config = LogConfig.DEFAULT.withRetention(-1, -1).withSegmentBytes(1_024);
        LogDirStore first = store();
        PartitionLog log = first.open(ID, true, config, new HandLoop());
        for (int i = 0; i < 5; i++) {
            log.append(new AppendRequest(TestLog.batch(40), AppendOrigin.CLIENT), 0, 0);
        }
        log.deleteRecordsBefore(170);
        long sizeBytes = log.view().sizeInBytes();
        stop(first);

        LogDirStore second = store();
        Partition idle = partition(second, config);
        assertThat(idle.sizeBytes()).isEqualTo(sizeBytes);
        assertThat(second.directories().join().getFirst().logs())
                .containsExactly(new LogStore.LogSize(ID, sizeBytes));
        assertThat(idle.isOpen()).isFalse();
        idle.maintain(Long.MAX_VALUE);
        assertThat(idle.sizeBytes()).isEqualTo(sizeBytes / 5);
        stop(second);

        LogDirStore third = store();
        partition(third, config).maintain(Long.MAX_VALUE);
        assertThat(root.resolve("orders-0").toFile().list())
                .noneMatch(name -> name.endsWith(".deleted"));
        stop(third);
    }

    private LogDirStore store() throws IOException {
        var dirs = LogDirs.open(Disk.real(), List.of(root), 1, "c", UUID::randomUUID, _ -> {});
        var store = TestStores.of(dirs);
        // The test's thread is the only loop; closing a log makes it durable.
        store.stopSyncing();
        return store;
    }

    private static void stop(LogDirStore store) throws IOException {
        store.close(ID);
        store.close(name -> -1);
    }

    private static long startOffset(Partition partition) {
        return Objects.requireNonNull(partition.view()).log().logStartOffset();
    }

    private static Partition partition(LogStore store, LogConfig config) {
        var image = PartitionImage.created(0, List.of(1), List.of(1));
        var ports = QuietPorts.of(1, store, () -> 5);
        return new Partition(ID, ports, new HandLoop(), image, false, config, 1);
    }
}
