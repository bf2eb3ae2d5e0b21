package io.taffrail.broker;

import io.taffrail.broker.compactor.CompactionRunner;
import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.link.ControllerLink;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a broker without a pause for its clients. Before any connection is closed, leadership moves
 * to other brokers and clients with pending requests are notified. The logs are closed cleanly.
 */
final class ControlledShutdown {

    private static final Logger LOG = LoggerFactory.getLogger(ControlledShutdown.class);
    private static final long LEAVE_MS = 10_000;

    /**
     * Lets in-flight requests get their error response too; slightly longer than a request takes.
     */
    private static final long LINGER_MS = 100;

    private ControlledShutdown() {}

    /**
     * Completes when leadership has moved, or after a timeout.
     *
     * @param partitions null if not created yet
     * @param timers independent of the broker's loops, which a hung disk can block
     */
    static CompletableFuture<Void> handOver(
            ControllerLink link, @Nullable Partitions partitions, TimedExecutor timers) {
        CompletableFuture<Boolean> approved =
                link.leave()
                        .thenCompose(_ ->
                                partitions == null
                                        ? CompletableFuture.completedFuture(true)
                                        : partitions.settled().thenCompose(_ -> linger(timers)));
        return timers.completeOnTimeout(approved, false, LEAVE_MS)
                .exceptionally(_ -> false)
                .thenAccept(isApproved -> {
                    if (!isApproved) {
                        LOG.warn(
                                "the controller did not approve the controlled shutdown: shutting down anyway");
                    }
                });
    }

    private static CompletableFuture<Boolean> linger(TimedExecutor timers) {
        return timers.completeOnTimeout(new CompletableFuture<>(), true, LINGER_MS);
    }

    /**
     * Closes the logs cleanly so that the next start needs no recovery. Call on the worker.
     *
     * @param compactor stopped first, because it reads the logs
     * @param logs null if not opened yet
     * @param worker runs the steps that block
     */
    static CompletableFuture<Void> closeLogs(
            CompactionRunner compactor,
            @Nullable LogDirStore logs,
            @Nullable Partitions partitions,
            Executor worker) {
        compactor.close();
        if (logs == null || partitions == null) {
            return CompletableFuture.completedFuture(null);
        }
        logs.stopSyncing();
        var highWatermarks = new HashMap<PartitionName, Long>();
        for (Partition partition : partitions.all()) {
            PartitionName name = partition.id().name();
            highWatermarks.put(name, partitions.highWatermark(name));
        }
        return partitions
                .close()
                .thenRunAsync(() -> closeDirectories(logs, highWatermarks), worker);
    }

    private static void closeDirectories(
            LogDirStore logs, Map<PartitionName, Long> highWatermarks) {
        try {
            logs.close(name -> highWatermarks.getOrDefault(name, -1L));
        } catch (IOException e) {
            LOG.error("the log directories were not closed cleanly: the next start checks them", e);
        }
    }
}
