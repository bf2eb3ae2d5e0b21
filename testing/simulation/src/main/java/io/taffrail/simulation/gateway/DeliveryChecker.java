package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.simulation.cluster.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks the records sent on one connection: none was purged, and no partition is starved. */
final class DeliveryChecker {
    /** Long enough for the gateway to detect a backlog. */
    private static final long NOTICE_NS = 1_000 * SimDeployment.MS;

    private static final int CHUNKS_AHEAD_MAX = 4;

    private final MemberSimulation run;
    private final Map<Integer, Long> logStarts;
    private final Map<Subscription.Cursor, Backlog> backlogs = new HashMap<>();

    /**
     * @param chunksAhead the end offsets of the chunks that each other partition has sent in the
     *     meantime
     */
    private record Backlog(
            long position, long sinceNs, Map<TopicPartition, Set<Long>> chunksAhead) {}

    DeliveryChecker(MemberSimulation run) {
        this.run = run;
        this.logStarts = run.purges ? run.ledger.logStarts(run.topicId()) : Map.of();
    }

    void checkNotPurged(TopicPartition partition, long offset) {
        if (offset < logStarts.getOrDefault(partition.partition(), 0L)) {
            run.cluster.scheduler.fail(
                    new Violation(
                            "offset %d of %s was purged before its reader connected",
                            offset, partition));
        }
    }

    /**
     * Checked only in runs without faults, because a partition with an unreachable leader must be
     * skipped.
     */
    void checkTurns(FetchedChunk chunk, Subscription subscription) {
        if (run.hasFaults) {
            return;
        }
        long nowNs = run.cluster.scheduler.nowNs();
        for (Subscription.Cursor cursor : subscription.cursors()) {
            PartitionView log =
                    run.cluster.leader(MemberSimulation.TOPIC, cursor.partition().partition());
            Backlog known = backlogs.get(cursor);
            if (log == null
                    || cursor.position() >= log.lastStableOffset()
                    || cursor.partition().equals(chunk.partition())) {
                backlogs.remove(cursor);
            } else if (known == null || known.position() != cursor.position()) {
                backlogs.put(cursor, new Backlog(cursor.position(), nowNs, new HashMap<>()));
            } else if (nowNs - known.sinceNs() > NOTICE_NS) {
                Set<Long> chunks =
                        known.chunksAhead()
                                .computeIfAbsent(chunk.partition(), _ -> new HashSet<>());
                chunks.add(chunk.nextOffset());
                if (chunks.size() > CHUNKS_AHEAD_MAX) {
                    run.cluster.scheduler.fail(
                            new Violation(
                                    "%s is starved by %s", cursor.partition(), chunk.partition()));
                }
            }
        }
    }
}
