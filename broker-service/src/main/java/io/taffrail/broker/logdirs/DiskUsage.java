package io.taffrail.broker.logdirs;

import io.taffrail.broker.partition.LogStore.DirectoryUse;
import io.taffrail.broker.partition.LogStore.LogSize;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.log.PartitionLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How much space logs and log directories use, without opening a log. Safe on any thread. */
final class DiskUsage {

    private static final Logger LOG = LoggerFactory.getLogger(DiskUsage.class);

    private final LogDirs dirs;

    /** A log that is not open does not change, so its files are measured once. */
    private final Map<PartitionId, Long> closedSizes = new ConcurrentHashMap<>();

    DiskUsage(LogDirs dirs) {
        this.dirs = dirs;
    }

    /** The log's files may have changed. */
    void forget(PartitionId id) {
        closedSizes.remove(id);
    }

    long closedSizeBytes(PartitionId id) {
        Long known = closedSizes.computeIfAbsent(id, this::measure);
        return known == null ? 0 : known;
    }

    private @Nullable Long measure(PartitionId id) {
        var name = id.name();
        LogDirectory holder = dirs.holderOf(name);
        try {
            return holder != null && id.topicId().equals(holder.topicId(name))
                    ? holder.closedSizeBytes(name)
                    : null;
        } catch (IOException e) {
            LOG.debug("cannot read the size of {}", id, e);
            return null;
        }
    }

    /** A raised limit counts as used space, so that warnings come before producers are rejected. */
    private static long usableBytes(LogDirectory directory) {
        long withheldBytes = directory.volume().space().withheldBytes();
        try {
            return Math.max(0, directory.volume().usableBytes(directory.path()) - withheldBytes);
        } catch (IOException e) {
            return -1;
        }
    }

    private static long totalBytes(LogDirectory directory) {
        try {
            return directory.volume().totalBytes(directory.path());
        } catch (IOException e) {
            return -1;
        }
    }

    /** The disk usage of each directory, without reading any log; for metrics. */
    List<DirectoryUse> disks() {
        var disks = new ArrayList<DirectoryUse>();
        for (LogDirectory directory : dirs.directories()) {

            disks.add(
                    new DirectoryUse(
                            directory.path().toString(),
                            directory.isOffline(),
                            totalBytes(directory),
                            usableBytes(directory),
                            List.of()));
        }
        dirs.unopened()
                .forEach((path, why) ->
                        disks.add(new DirectoryUse(path.toString(), true, -1, -1, List.of())));
        return disks;
    }

    CompletableFuture<List<DirectoryUse>> directories() {
        var uses = new ArrayList<DirectoryUse>();
        for (LogDirectory directory : dirs.directories()) {
            var logs = new ArrayList<LogSize>();
            Map<PartitionName, PartitionLog> open = directory.openLogs();
            for (PartitionId id : LogDirStore.partitionsOf(directory)) {
                PartitionLog log = open.get(id.name());
                long sizeBytes = log == null ? closedSizeBytes(id) : log.view().sizeInBytes();
                logs.add(new LogSize(id, sizeBytes));
            }
            uses.add(
                    new DirectoryUse(
                            directory.path().toString(),
                            directory.isOffline(),
                            totalBytes(directory),
                            usableBytes(directory),
                            logs));
        }
        dirs.unopened()
                .forEach((path, why) ->
                        uses.add(new DirectoryUse(path.toString(), true, -1, -1, List.of())));
        return CompletableFuture.completedFuture(uses);
    }
}
