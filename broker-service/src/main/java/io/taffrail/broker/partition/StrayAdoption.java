package io.taffrail.broker.partition;

import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.LogReport;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Makes a stray log the log of a partition, provided that this cannot replace any record. */
public final class StrayAdoption {

    private StrayAdoption() {}

    /**
     * Thread-safe.
     *
     * @return completes on the partition's loop; fails with an {@link IOException} that names the
     *     remedy
     */
    public static CompletableFuture<Void> adopt(Partition partition, StrayLog stray) {
        var done = new CompletableFuture<Void>();
        partition.loop().execute(() -> adoptOnLoop(partition, stray, done));
        return done;
    }

    private static void adoptOnLoop(
            Partition partition, StrayLog stray, CompletableFuture<Void> done) {
        ReplicaCheck check = partition.check();
        if (check.defersInspection(() -> adoptOnLoop(partition, stray, done))) {
            return;
        }
        try {
            require(partition, check.inspect());
            partition.forgetLog();
            partition.ports().store().adopt(partition.id(), stray);
            done.complete(null);
        } catch (IOException e) {
            done.completeExceptionally(e);
        }
        check.restart();
    }

    private static void require(Partition partition, LogReport current) throws IOException {
        PartitionId id = partition.id();
        List<Integer> replicas = partition.assigned().replicas();
        PartitionLog open = partition.log();
        if (replicas.size() > 1) {
            throw new IOException(
                    "%s has the replicas %s. Adopt the log into a partition whose only replica is on broker %d, then add replicas."
                            .formatted(id, replicas, partition.ports().localId()));
        }
        if (current.endOffset() > 0) {
            throw new IOException(
                    "%s has records up to offset %d. Adopt the log into a new topic."
                            .formatted(id, current.endOffset()));
        }
        if (current.condition() == LogReport.Condition.UNAVAILABLE
                || (open != null && open.isSyncing())) {
            throw new IOException(
                    "The log of "
                            + id
                            + " is being synced or cannot be read. Retry, or see the broker's log.");
        }
    }
}
