package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.UUID;

/** One real directory, whose syncs complete synchronously. */
class SyncedAtOnce extends UnusedStore {

    private final LogDirectory directory;

    SyncedAtOnce(Path path, int nodeId) throws IOException {
        this(Disk.real(), path, nodeId);
    }

    SyncedAtOnce(Disk disk, Path path, int nodeId) throws IOException {
        directory = LogDirectory.open(disk, path, nodeId, "c", UUID::randomUUID, at -> {});
    }

    @Override
    public PartitionLog open(PartitionId id, boolean isNewHere, LogConfig config, Loop loop)
            throws IOException {
        return directory.openLog(nameOf(id), id.topicId(), config, new BatchValidator());
    }

    @Override
    public boolean exceedsRetention(PartitionId id, LogConfig config, long nowMs)
            throws IOException {
        return id.topicId().equals(directory.topicId(nameOf(id)))
                && directory.needsCleanup(nameOf(id), config, nowMs);
    }

    @Override
    public long checkpointedHighWatermark(PartitionId id) {
        return directory.checkpointedHighWatermark(nameOf(id));
    }

    @Override
    public void sync(PartitionLog log, Loop loop, Runnable onSynced) {
        SyncTask task = log.beginSync();
        if (task != null) {
            try {
                task.run();
            } catch (DiskFullException e) {
                log.abandonSync(task);
                return;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            log.completeSync(task);
            onSynced.run();
        }
    }

    @Override
    public void close(PartitionId id) {
        try {
            directory.closeLog(nameOf(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PartitionName nameOf(PartitionId id) {
        return new PartitionName(id.topic(), id.partition());
    }
}
