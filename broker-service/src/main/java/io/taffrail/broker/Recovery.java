package io.taffrail.broker;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.logdirs.LogWork;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.recovery.StartCheck;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the log directories at startup, and recovers the logs after a crash. */
final class Recovery {

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private Recovery() {}

    /**
     * @param image the metadata from before this process registered
     * @throws IOException with the reason and the remedy, if the broker must not start
     */
    static LogDirStore openLogs(
            BrokerConfig config,
            BrokerEnvironment environment,
            MetadataImage image,
            UUID incarnationId,
            DiskObserver observer,
            Consumer<LogDirectory> onOffline)
            throws IOException {
        Disk disk = environment.disk();
        List<Path> paths = config.logDirectories();
        var check = StartCheck.run(disk, paths, config.nodeId(), image, config.acceptedLosses());
        LogWork work = environment.newLogWork();
        BrokerEnvironment.StorageLimits storage = environment.storageLimits();
        var limits =
                new VolumeLimits(
                        config.diskFreeBytesMin(),
                        storage.reserveBytes(),
                        storage.openFiles(),
                        work.deletions(),
                        environment.newTailPool(),
                        environment.scheduling());
        LogDirs dirs =
                LogDirs.open(
                        disk,
                        paths,
                        config.nodeId(),
                        image.clusterId(),
                        environment::newId,
                        onOffline.andThen(observer::onOffline),
                        storage.journal(),
                        limits);
        dirs.unopened()
                .forEach((path, why) ->
                        LOG.error("log directory {} cannot be used: {}", path, why.toString()));
        return new LogDirStore(
                dirs,
                DoubtLedger.begin(dirs, check, incarnationId),
                directory -> environment.newSyncs(directory, observer),
                environment.pool(NodeMemory.Use.PRODUCER_STATE),
                work);
    }

    static void onOffline(LogDirectory directory, @Nullable Partitions local) {
        String why = directory.path() + " failed: " + directory.failure();
        LOG.error("log directory offline, its partitions are no longer served: {}", why);
        if (local != null) {
            local.goOffline(LogDirStore.partitionsOf(directory), why);
        }
    }

    /** Recovers the logs eagerly, so that the result is logged at startup. */
    static void begin(LogDirStore logs, Partitions local) {
        List<CompletableFuture<?>> opening = new ArrayList<>();
        for (Partition partition : local.all()) {
            if (logs.needsRecovery(partition.id())) {
                opening.add(partition.open());
            }
        }
        if (!opening.isEmpty()) {
            CompletableFuture.allOf(opening.toArray(CompletableFuture<?>[]::new))
                    .whenComplete((done, failure) ->
                            LOG.info("after an unclean shutdown: {}", logs.recovered().describe()));
        }
    }
}
