package io.taffrail.broker.storage.log;

import io.taffrail.broker.api.RejectedBatches;
import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.WorkTimer;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A log in its own directory, with the operations that all tests use. */
public final class LogFixture {

    public static final long NOW_MS = 1_700_000_000_000L;

    final Path directory;
    final List<IOException> failures = new ArrayList<>();
    public LogConfig config = LogConfig.DEFAULT;
    SharedPool producerMemory = SharedPool.unlimited();
    VolumeLimits limits = VolumeLimits.none();
    public long recoveryPoint;
    long logStartOffset;
    Compacted compacted = Compacted.NEVER;
    public PartitionLog log;
    final RejectedBatches rejectedBatches = new RejectedBatches(Clock.system());

    public LogFixture(Path directory) {
        this.directory = directory;
    }

    public PartitionLog open() throws IOException {
        return open(false);
    }

    PartitionLog open(boolean isClean) throws IOException {
        return openOn(Disk.real(), isClean);
    }

    public PartitionLog openOn(Disk disk, boolean isClean) throws IOException {
        var start =
                new LogRecovery.Start(
                        new Volume(disk, directory, limits),
                        directory,
                        config,
                        recoveryPoint,
                        logStartOffset,
                        compacted,
                        isClean,
                        new BeforeTruncation() {
                            @Override
                            public void eraseJournal() {}

                            @Override
                            public void lowerRecoveryPoint(long offset) {
                                recoveryPoint = Math.min(recoveryPoint, offset);
                            }

                            @Override
                            public void lowerCleanOffset(long offset) {
                                // The fixture has no checkpoint.
                            }

                            @Override
                            public void forgetLog() {
                                // The fixture has no journal.
                            }
                        });
        log =
                PartitionLog.open(
                        start,
                        new BatchValidator(producerMemory),
                        (at, cause) -> failures.add(cause));
        return log;
    }

    public static ByteBuffer batch(int records) {
        return batch(records, NOW_MS);
    }

    static ByteBuffer batch(int records, long timestampMs) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        for (int i = 0; i < records; i++) {
            writer.append(timestampMs + i, new byte[] {1}, new byte[100], List.of());
        }
        return writer.build();
    }

    public static ByteBuffer idempotent(long producerId, int epoch, int sequence, int records) {
        return build(
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(producerId, (short) epoch, sequence),
                records);
    }

    static ByteBuffer transactional(long producerId, int epoch, int sequence, int records) {
        return build(
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(producerId, (short) epoch, sequence)
                        .transactional(),
                records);
    }

    private static ByteBuffer build(BatchWriter writer, int records) {
        for (int i = 0; i < records; i++) {
            writer.append(NOW_MS, new byte[] {1}, new byte[20], List.of());
        }
        return writer.build();
    }

    public AppendResult append(ByteBuffer batch) {
        return append(batch, 0);
    }

    /** Appends the batches in one write, as if they had arrived on one connection. */
    List<AppendResult> produce(ByteBuffer... batches) {
        List<AppendRequest> requests =
                Stream.of(batches)
                        .map(each ->
                                new AppendRequest(
                                        each,
                                        AppendOrigin.CLIENT,
                                        this,
                                        WorkTimer.NONE,
                                        rejectedBatches.of(this, "orders", 0, each)))
                        .toList();
        AppendResult[] results = log.appendAll(requests, 0, NOW_MS);
        return IntStream.range(0, results.length)
                .mapToObj(i -> requests.get(i).order().report(results[i]))
                .toList();
    }

    public AppendResult append(ByteBuffer batch, int leaderEpoch) {
        return log.append(new AppendRequest(batch, AppendOrigin.CLIENT), leaderEpoch, NOW_MS);
    }

    /** Appends a batch whose coordinator has confirmed that the partition is in the transaction. */
    AppendResult appendConfirmed(ByteBuffer batch) {
        return log.append(new AppendRequest(batch, AppendOrigin.CONFIRMED_CLIENT), 0, NOW_MS);
    }

    /** Appends a marker of transaction version 1, which keeps the producer epoch. */
    AppendResult mark(long producerId, int epoch, TransactionMarker marker) {
        return mark(AppendOrigin.MARKER, producerId, epoch, marker);
    }

    /** Appends a marker of transaction version 2, with the producer's next epoch. */
    AppendResult markWithNextEpoch(long producerId, int epoch, TransactionMarker marker) {
        return mark(AppendOrigin.NEXT_EPOCH_MARKER, producerId, epoch, marker);
    }

    private AppendResult mark(
            AppendOrigin origin, long producerId, int epoch, TransactionMarker marker) {
        ByteBuffer batch = marker.batch(producerId, (short) epoch, NOW_MS);
        return log.append(new AppendRequest(batch, origin), 0, NOW_MS);
    }

    public void sync() throws IOException {
        SyncTask task = log.beginSync();
        if (task != null) {
            task.run();
            log.completeSync(task);
            recoveryPoint = log.view().syncedOffset();
        }
    }

    /** The base offsets of the batches that a read returns. */
    List<Long> read(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        var slice = (LogSlice) log.view().read(startOffset, maxBytes, upToOffset, minOneBatch);
        return baseOffsets(slice);
    }

    static List<Long> baseOffsets(LogSlice slice) throws IOException {
        var offsets = new ArrayList<Long>();
        if (slice.isEmpty()) {
            return offsets;
        }
        var bytes = ByteBuffer.allocate(slice.sizeInBytes());
        slice.file().read(bytes, slice.position());
        var header = new BatchHeader();
        for (int at = 0; at < bytes.limit(); at += header.sizeInBytes()) {
            header.wrap(bytes, at);
            offsets.add(header.baseOffset());
        }
        return offsets;
    }

    /** Every batch from the start to the end, read segment by segment. */
    public List<Long> readAll() throws IOException {
        var all = new ArrayList<Long>();
        long offset = log.view().logStartOffset();
        while (offset < log.view().endOffset()) {
            List<Long> some = read(offset, Integer.MAX_VALUE, Long.MAX_VALUE, true);
            all.addAll(some);
            var slice = (LogSlice) log.view().read(offset, Integer.MAX_VALUE, Long.MAX_VALUE, true);
            var bytes = ByteBuffer.allocate(slice.sizeInBytes());
            slice.file().read(bytes, slice.position());
            var header = new BatchHeader();
            for (int at = 0; at < bytes.limit(); at += header.sizeInBytes()) {
                offset = header.wrap(bytes, at).nextOffset();
            }
        }
        return all;
    }

    Path file(String name) {
        return directory.resolve(name);
    }
}
