package io.taffrail.simulation.cluster;

import io.taffrail.broker.compactor.CompactionRunner;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionCompaction;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import java.io.IOException;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a broker's logs as the compactor threads do: one step at a time, interleaved with other
 * events.
 */
final class SimCompactor implements CompactionRunner {

    private static final Logger LOG = LoggerFactory.getLogger(SimCompactor.class);
    private static final CompactionLimits LIMITS = new CompactionLimits(1 << 14, 0.9, 2_000);
    private static final long CHECK_INTERVAL_NS = 150_000_000;
    private static final long STEP_NS_MAX = 3_000_000;

    private final Partitions partitions;
    private final SimProcess process;
    private final ClusterChecker checker;
    private final Random random;
    private boolean isBusy;
    private boolean isClosed;
    private @Nullable LogCompaction running;

    SimCompactor(Partitions partitions, SimProcess process, ClusterChecker checker, Random random) {
        this.partitions = partitions;
        this.process = process;
        this.checker = checker;
        this.random = random;
    }

    /** Checks periodically for partitions to compact, until this is closed. */
    void begin() {
        process.after(
                CHECK_INTERVAL_NS,
                () -> {
                    if (isClosed) {
                        return;
                    }
                    if (!isBusy) {
                        partitions.all().stream()
                                .map(Partition::compacting)
                                .forEach(this::beginIfDue);
                    }
                    begin();
                });
    }

    private void beginIfDue(PartitionCompaction partition) {
        partition
                .due()
                .thenAccept(due -> {
                    if (due != null && !isBusy && !isClosed) {
                        isBusy = true;
                        partition
                                .begin(LIMITS)
                                .whenComplete((begun, failure) -> {
                                    if (begun == null) {
                                        isBusy = false;
                                    } else {
                                        running = begun;
                                        later(partition, begun);
                                    }
                                });
                    }
                });
    }

    private void later(PartitionCompaction partition, LogCompaction compaction) {
        process.after(1 + random.nextLong(STEP_NS_MAX), () -> step(partition, compaction));
    }

    private void step(PartitionCompaction partition, LogCompaction compaction) {
        if (isClosed) {
            close(compaction);
            return;
        }
        try {
            Next next = compaction.step();
            switch (next) {
                case STEP -> later(partition, compaction);
                case REPLACE ->
                        partition
                                .replace(compaction)
                                .whenComplete((isDone, failure) -> {
                                    if (Boolean.TRUE.equals(isDone)) {
                                        checker.mark(CoveredPath.COMPACTED);
                                        later(partition, compaction);
                                    } else {
                                        close(compaction);
                                    }
                                });
                case END ->
                        partition
                                .end(compaction)
                                .whenComplete((done, failure) -> close(compaction));
            }
        } catch (IOException e) {
            partition.failed(e);
            close(compaction);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        if (running != null) {
            close(running);
        }
    }

    private void close(LogCompaction compaction) {
        if (running != compaction) {
            return;
        }
        running = null;
        isBusy = false;
        try {
            compaction.close();
        } catch (IOException e) {
            LOG.info("the disk fails: {}", e.toString());
        }
    }
}
