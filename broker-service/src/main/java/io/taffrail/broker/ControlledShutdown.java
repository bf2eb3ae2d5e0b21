package io.taffrail.broker;

import io.taffrail.broker.compactor.Compactor;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.store.LogDirStore;
import io.taffrail.protocol.link.ControllerLink;
import java.io.IOException;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
     * Waits, with a timeout, until leadership has moved.
     *
     * @param partitions null if not created yet
     */
    static void run(ControllerLink link, @Nullable Partitions partitions) {
        try {
            link.leave()
                    .thenCompose(_ ->
                            partitions == null
                                    ? CompletableFuture.completedFuture(null)
                                    : partitions.settled().thenCompose(_ -> linger()))
                    .get(LEAVE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "the controller did not approve the controlled shutdown: shutting down anyway");
        }
    }

    private static CompletableFuture<Void> linger() {
        return new CompletableFuture<Void>()
                .completeOnTimeout(null, LINGER_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Closes the logs cleanly so that the next start needs no recovery.
     *
     * @param compactor stopped first, because it reads the logs
     * @param logs null if not opened yet
     */
    static void closeLogs(
            @Nullable Compactor compactor,
            @Nullable LogDirStore logs,
            @Nullable Partitions partitions) {
        if (compactor != null) {
            compactor.close();
        }
        if (logs == null || partitions == null) {
            return;
        }
        logs.stopSyncing();
        var highWatermarks = new HashMap<PartitionName, Long>();
        for (Partition partition : partitions.all()) {
            PartitionId id = partition.id();
            var name = new PartitionName(id.topic(), id.partition());
            highWatermarks.put(name, partitions.highWatermark(name));
        }
        partitions.close().join();
        try {
            logs.close(name -> highWatermarks.getOrDefault(name, -1L));
        } catch (IOException e) {
            LOG.error("the log directories were not closed cleanly: the next start checks them", e);
        }
    }
}
