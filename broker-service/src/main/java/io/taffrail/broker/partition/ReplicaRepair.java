package io.taffrail.broker.partition;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.log.Compactions;
import io.taffrail.broker.storage.log.Inspection;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.log.RewritePlan;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a replica after a failed read. It scans the damaged segment from the start, a little per
 * loop iteration, and replaces damaged batches with those of another replica. The replica stays in
 * sync throughout and keeps its intact data: discarding and recopying it would lose records whose
 * other copies are damaged.
 */
final class ReplicaRepair {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    private static final int TURN_BYTES = 1 << 20;
    private static final long PAUSE_MS = 1_000;
    private static final int LOGGED_MAX = 20;

    private final Partition partition;
    private final PartitionId id;
    private final PartitionPorts ports;
    private final Loop loop;

    // Owned by the loop.
    private boolean isInProgress;
    private int begunInEpoch;
    private int batchesRepaired;

    /** The log start offset of an in-sync replica that has deleted what the repair needs, or 0. */
    private long deletedBefore;

    private final Set<String> logged = new HashSet<>();

    ReplicaRepair(Partition partition) {
        this.partition = partition;
        this.id = partition.id();
        this.ports = partition.ports();
        this.loop = partition.loop();
    }

    /**
     * Starts a repair if the read failed because of damage and none is in progress. Thread-safe.
     */
    void onUnreadable(IOException cause) {
        if (cause instanceof DamagedLogException damage && damage.segmentBaseOffset() >= 0) {
            loop.execute(() -> begin(damage));
        }
    }

    private void begin(DamagedLogException damage) {
        if (!isInProgress) {
            isInProgress = true;
            begunInEpoch = partition.assigned().leaderEpoch();
            batchesRepaired = 0;
            deletedBefore = 0;
            logOnce(String.valueOf(damage.getMessage()));
            advance(Inspection.of(damage.segmentBaseOffset()));
        }
    }

    /** Logs each location and reason once, because readers retry many times per second. */
    private void logOnce(String what) {
        if (logged.size() < LOGGED_MAX && logged.add(what)) {
            LOG.error("{}: {}", id, what);
        }
    }

    /** Null if the log is gone or may have been truncated since the repair began. */
    private @Nullable PartitionLog logOfThisEpoch() {
        return partition.assigned().leaderEpoch() == begunInEpoch ? partition.log() : null;
    }

    private void advance(Inspection at) {
        PartitionLog log = logOfThisEpoch();
        PartitionView view = partition.view();
        if (log == null || view == null) {
            isInProgress = false;
            return;
        }
        try {
            Inspection next = log.inspect(at, TURN_BYTES, view.highWatermark());
            switch (next.finding()) {
                case MORE -> loop.execute(() -> advance(next));
                case DAMAGE -> fetchFromPeers(next, peers(), false);
                case END -> end(log, next);
            }
        } catch (IOException e) {
            giveUp("cannot be read: " + e.getMessage());
        }
    }

    private void end(PartitionLog log, Inspection at) throws IOException {
        if (batchesRepaired > 0) {
            log.finishRepair(at);
            logged.clear();
            LOG.warn(
                    "{}: repaired {} batches of the segment that begins at offset {} from other replicas",
                    id,
                    batchesRepaired,
                    at.segmentBaseOffset());
        }
        isInProgress = false;
    }

    /** In-sync replicas come first, because they have all committed records. */
    private Deque<Integer> peers() {
        PartitionImage now = partition.assigned();
        var peers = new ArrayDeque<Integer>();
        for (int each : now.replicas()) {
            if (each != ports.localId()) {
                if (now.isr().contains(each)) {
                    peers.addFirst(each);
                } else {
                    peers.addLast(each);
                }
            }
        }
        return peers;
    }

    private void fetchFromPeers(Inspection at, Deque<Integer> left, boolean hasMismatch) {
        Integer peer = left.poll();
        if (peer == null) {
            rewrite(at, hasMismatch);
            return;
        }
        // The log may start inside the damaged batch.
        PartitionView view = partition.view();
        long offset = Math.max(at.offset(), view == null ? 0 : view.log().logStartOffset());
        noteDeleted(peer, ports.peers().read(peer, id, begunInEpoch, offset))
                .whenComplete((batches, failure) ->
                        loop.execute(() -> {
                            boolean hasBatch = batches != null && batches.hasRemaining();
                            if (batches == null || !repairWith(at, batches)) {
                                fetchFromPeers(at, left, hasMismatch || hasBatch);
                            }
                        }));
    }

    private CompletableFuture<ByteBuffer> noteDeleted(
            int peer, CompletableFuture<ByteBuffer> read) {
        return read.whenComplete((_, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof PeerRecords.Deleted deleted) {
                loop.execute(() -> {
                    if (partition.assigned().isr().contains(peer)) {
                        deletedBefore = deleted.logStartOffset;
                    }
                });
            }
        });
    }

    /**
     * Completes a deletion that only another replica has applied, as when its leader stopped during
     * DeleteRecords.
     */
    private void adoptDeletion() {
        PartitionLog log = logOfThisEpoch();
        PartitionView view = partition.view();
        if (log == null || view == null) {
            return;
        }
        long start = Math.min(deletedBefore, view.highWatermark());
        if (start > log.view().logStartOffset()) {
            LOG.warn(
                    "{}: deleting the records before offset {} to match an in-sync replica",
                    id,
                    start);
            log.deleteRecordsBefore(start);
            partition.onSegmentsChanged();
        }
    }

    /**
     * Rewrites the segment when no batch fits in place, because the log is compacted or the segment
     * is too short.
     */
    private void rewrite(Inspection at, boolean hasMismatch) {
        Compactions compactions = compactionsOfThisEpoch();
        RewritePlan plan;
        try {
            plan =
                    compactions == null || peers().isEmpty()
                            ? null
                            : compactions.planRewrite(at, hasMismatch);
        } catch (IOException e) {
            giveUp("cannot be read: " + e.getMessage());
            return;
        }
        if (plan == null) {
            giveUp("no other reachable replica has an intact copy of offset " + at.offset());
        } else if (!partition.assigned().isr().contains(ports.localId())) {
            // It could copy a value whose tombstone the leader has dropped and will never send.
            giveUp("whole segments are repaired when the replica is in sync again");
        } else {
            new SegmentRecovery(
                            loop,
                            this::compactionsOfThisEpoch,
                            plan,
                            peers(),
                            (peer, offset) -> noteDeleted(peer, readFor(plan, peer, offset)),
                            ports.clock()::nowMs,
                            this::onRewritten)
                    .advance();
        }
    }

    /** A log that was never compacted keeps its aborted records, as the other replicas do. */
    private CompletableFuture<ByteBuffer> readFor(RewritePlan plan, int peer, long offset) {
        return plan.isForCompactedLog()
                ? ports.peers().readCommitted(peer, id, begunInEpoch, offset)
                : ports.peers().read(peer, id, begunInEpoch, offset);
    }

    private @Nullable Compactions compactionsOfThisEpoch() {
        PartitionLog log = logOfThisEpoch();
        return log == null ? null : log.compactions();
    }

    private void onRewritten(@Nullable String failure) {
        // A failed attempt may have rolled the log, too.
        partition.onSegmentsChanged();
        if (failure == null) {
            logged.clear();
            LOG.warn("{}: rebuilt a damaged segment from other replicas", id);
            isInProgress = false;
        } else {
            giveUp(failure);
        }
    }

    private boolean repairWith(Inspection at, ByteBuffer batches) {
        PartitionLog log = logOfThisEpoch();
        if (log == null) {
            isInProgress = false;
            return true;
        }
        try {
            Inspection next = log.repair(at, batches);
            if (next == null) {
                return false;
            }
            batchesRepaired++;
            advance(next);
        } catch (IOException e) {
            giveUp("cannot be written: " + e.getMessage());
        }
        return true;
    }

    /** After a pause, the next failed read restarts the repair. */
    private void giveUp(String why) {
        logOnce("could not be repaired: " + why);
        adoptDeletion();
        loop.schedule(PAUSE_MS, () -> isInProgress = false);
    }
}
