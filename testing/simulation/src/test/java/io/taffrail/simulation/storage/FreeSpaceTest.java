package io.taffrail.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.api.RejectedBatches;
import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.WorkTimer;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log directory on a disk of 1 MB, with the default limit and reserve. */
class FreeSpaceTest {
    private static final Path ROOT = Path.of("/data");
    private static final Path FILLER = ROOT.resolve(".filler");
    private static final long NOW_MS = 1_700_000_000_000L;

    private final SimDisk disk = new SimDisk(new Random(1));
    private LogDirectory directory;
    private PartitionLog orders;
    private final RejectedBatches rejectedBatches = new RejectedBatches(Clock.system());

    @BeforeEach
    void start() throws IOException {
        disk.capacityBytes(1 << 20);
        var limits =
                new VolumeLimits(
                        VolumeLimits.BY_SIZE,
                        VolumeLimits.BY_SIZE,
                        new OpenFiles(8),
                        Runnable::run);
        directory =
                LogDirectory.open(
                        disk,
                        ROOT,
                        1,
                        "c",
                        UUID::randomUUID,
                        _ -> {},
                        Journal.Size.DEFAULT,
                        limits);
        directory.volume().refreshSpace();
        orders = open("orders");
    }

    @Test
    void producersAreRejectedWhileFollowersAndOffsetCommitsStillHaveSpace() throws IOException {
        fillWithOrders();

        assertThat(disk.usableBytes(ROOT)).isBetween(60L << 10, 64L << 10);
        assertThat(((Rejected) append(orders, batch())).rejected().message())
                .contains("is full", "disk-free-bytes-min is 65536");
        assertThat(open("copied").appendAsFollower(batch(), NOW_MS)).isInstanceOf(Appended.class);
        assertThat(append(open("__consumer_offsets"), batch())).isInstanceOf(Appended.class);
    }

    @Test
    void retentionFreesTheOnlySegmentAfterARestartBesideAProgramThatKeepsWriting()
            throws IOException {
        PartitionLog offsets = open("__consumer_offsets");
        append(offsets, batch());
        fillWithOrders();
        for (int i = 0; i < 30; i++) {
            fillWithOtherData();
            append(offsets, batch());
            fillWithOtherData();
            directory.checkpoint(_ -> -1);
        }
        start();
        fillWithOtherData();

        orders.configure(LogConfig.DEFAULT.withRetention(1, -1));
        applyRetention();

        assertThat(append(orders, batch())).isInstanceOf(Appended.class);
    }

    @Test
    void anErasureDoesNotTakeTheSpaceOfProducers() throws IOException {
        var space = directory.volume().space();
        space.requireBesideProducers(500 << 10);

        assertThatThrownBy(() -> space.requireBesideProducers(950 << 10))
                .hasMessageContaining("needs 972800 bytes");
    }

    @Test
    void retentionDoesNotDelayDeletionJustAboveTheLimit() throws IOException {
        fillWithOrders();
        disk.capacityBytes((1 << 20) + (64 << 10));
        directory.volume().refreshSpace();
        assertThat(directory.volume().space().isLow()).isFalse();

        orders.configure(LogConfig.DEFAULT.withRetention(1, -1));
        applyRetention();

        assertThat(disk.usedBytes()).isLessThan(100 << 10);
    }

    @Test
    void manyDirectoriesOnOneVolumeStopAtOneLimit() throws IOException {
        var limits = new VolumeLimits(256 << 10, 0, new OpenFiles(8), Runnable::run);
        List<Path> paths = IntStream.range(0, 20).mapToObj(i -> Path.of("/disk" + i)).toList();
        var dirs =
                LogDirs.open(
                        disk,
                        paths,
                        1,
                        "c",
                        UUID::randomUUID,
                        _ -> {},
                        Journal.Size.DEFAULT,
                        limits);
        List<PartitionLog> logs = new ArrayList<>();
        for (LogDirectory each : dirs.directories()) {
            directory = each;
            logs.add(open("orders"));
        }

        for (int i = 0; append(logs.get(i % logs.size()), batch()) instanceof Appended; i++) {
            assertThat(disk.usableBytes(ROOT)).isGreaterThan(250 << 10);
        }

        assertThat(dirs.directories()).allMatch(each -> each.volume().space().isLow());
    }

    @Test
    void deletingAllRecordsFreesTheActiveSegment() throws IOException {
        fillWithOrders();

        orders.deleteRecordsBefore(orders.view().endOffset());
        applyRetention();

        assertThat(append(orders, batch())).isInstanceOf(Appended.class);
    }

    @Test
    void aLogIsDeletedWhenNothingCanBeCreatedOrRenamed() throws IOException {
        fillWithOrders();
        disk.shortagePercent(100);

        directory.deleteLog(new PartitionName("orders", 0));

        assertThat(disk.usedBytes()).isLessThan(100 << 10);
    }

    @Test
    void aRejectedFirstRecordLeavesTheDirectoryOnline() {
        disk.shortagePercent(100);

        assertThat(append(orders, batch())).isInstanceOf(Rejected.class);
        assertThatThrownBy(this::sync).isInstanceOf(DiskFullException.class);

        assertThat(directory.isOffline()).isFalse();
    }

    @Test
    void aProducersSecondBatchDoesNotOvertakeItsRejectedFirst() throws IOException {
        fillWithOtherData();
        directory.volume().refreshSpace();
        assertThat(append(orders, sequenced(0))).isInstanceOf(Rejected.class);
        disk.delete(FILLER);
        directory.volume().refreshSpace();

        assertThat(append(orders, sequenced(1))).isInstanceOf(Rejected.class);
        append(orders, sequenced(0));
        append(orders, sequenced(1));
        assertThat(orders.view().endOffset()).isEqualTo(2);
    }

    @Test
    void aRejectedFirstBatchDelaysNothingOnceAnotherLeaderHasAcceptedIt() throws IOException {
        fillWithOtherData();
        directory.volume().refreshSpace();
        assertThat(append(orders, sequenced(0))).isInstanceOf(Rejected.class);
        disk.delete(FILLER);
        directory.volume().refreshSpace();
        orders.appendAsFollower(sequenced(0), NOW_MS);

        assertThat(append(orders, sequenced(1))).isInstanceOf(Appended.class);
    }

    @Test
    void theJournalDoesNotGrowIntoTheSpaceThatProducersLeave() throws IOException {
        PartitionLog offsets = open("__consumer_offsets");
        fillWithOrders();

        for (int i = 0; i < 40; i++) {
            assertThat(append(offsets, batch())).isInstanceOf(Appended.class);
            commit(offsets);
        }

        // Of 64 kB, the commits take 23 and the journal's first blocks 16. Frames would take 160.
        assertThat(disk.usableBytes(ROOT)).isGreaterThan(20L << 10);
    }

    @Test
    void offsetsBecomeCompactableOnAFullDisk() throws IOException {
        PartitionLog offsets = open("__consumer_offsets");
        offsets.configure(LogConfig.DEFAULT.toBuilder().isCompacted(true).build());
        for (int i = 0; i < 40; i++) {
            var writer = new BatchWriter(Compression.NONE, 1 << 20);
            writer.append(NOW_MS, new byte[1], new byte[500], List.of());
            append(offsets, writer.build());
        }
        long end = offsets.view().endOffset();
        offsets.maintain(end, Long.MAX_VALUE, NOW_MS);
        commit(offsets);
        assertThat(offsets.compactions().due(end, NOW_MS)).isNull();

        fillWithOrders();
        offsets.maintain(end, Long.MAX_VALUE, NOW_MS);
        commit(offsets);

        assertThat(offsets.compactions().due(end, NOW_MS).toOffset()).isEqualTo(40);
    }

    /** Syncs through the journal if it accepts the log's tail, as a broker does. */
    private void commit(PartitionLog log) throws IOException {
        SyncTask task = log.beginSync();
        if (task != null) {
            if (directory.journal().commit(List.of(task)) == 0) {
                task.run();
            }
            log.completeSync(task);
        }
    }

    @Test
    void aRepeatedTruncationWritesTheRecoveryPointThatTheFirstCouldNot() throws IOException {
        fillWithOrders();
        directory.checkpoint(_ -> -1);
        disk.shortagePercent(100);
        assertThatThrownBy(() -> orders.truncateTo(5, NOW_MS))
                .isInstanceOf(DiskFullException.class);
        disk.shortagePercent(0);

        orders.truncateTo(5, NOW_MS);

        assertThat(Checkpoint.read(disk, ROOT.resolve("recovery-point-offset-checkpoint")))
                .containsExactly("orders 0 5");
    }

    @Test
    void everyOffsetIsFoundThroughAnIndexOfSeveralPages() throws IOException {
        orders.configure(LogConfig.DEFAULT.withIndexIntervalBytes(0));
        fillWithOrders();

        assertThat(disk.size(LogFiles.path(orders.directory(), 0, LogFiles.OFFSET_INDEX)))
                .isGreaterThan(8192);
        for (long offset = 0; offset < orders.view().endOffset(); offset++) {
            var found = (ReadResult.LogSlice) orders.view().read(offset, 1, Long.MAX_VALUE, true);
            assertThat(found.firstBatchBaseOffset()).isEqualTo(offset);
        }
    }

    private PartitionLog open(String topic) throws IOException {
        return directory.openLog(
                new PartitionName(topic, 0),
                new UUID(1, 2),
                LogConfig.DEFAULT,
                new BatchValidator());
    }

    private void fillWithOrders() throws IOException {
        while (append(orders, batch()) instanceof Appended) {
            // Until the first rejection.
        }
        sync();
    }

    private void fillWithOtherData() throws IOException {
        try (var file = disk.open(FILLER)) {
            file.append(ByteBuffer.allocate((int) disk.usableBytes(ROOT)));
        }
    }

    private void applyRetention() throws IOException {
        orders.maintain(orders.view().endOffset(), Long.MAX_VALUE, NOW_MS + 10);
        sync();
        directory.volume().refreshSpace();
    }

    private void sync() throws IOException {
        SyncTask task = orders.beginSync();
        task.run();
        orders.completeSync(task);
    }

    private AppendResult append(PartitionLog log, ByteBuffer batch) {
        var order = rejectedBatches.of(this, log, 0, batch);
        return order.report(
                log.append(
                        new AppendRequest(batch, AppendOrigin.CLIENT, this, WorkTimer.NONE, order),
                        0,
                        NOW_MS));
    }

    private static ByteBuffer batch() {
        return build(new BatchWriter(Compression.NONE, 1 << 20));
    }

    private static ByteBuffer sequenced(int sequence) {
        return build(new BatchWriter(Compression.NONE, 1 << 20).producer(7, (short) 0, sequence));
    }

    private static ByteBuffer build(BatchWriter writer) {
        writer.append(NOW_MS, null, new byte[500], List.of());
        return writer.build();
    }
}
