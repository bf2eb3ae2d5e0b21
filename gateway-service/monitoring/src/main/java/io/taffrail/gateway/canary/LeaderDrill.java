package io.taffrail.gateway.canary;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.ClusterOperations.Move;
import io.taffrail.gateway.clusterclient.ClusterOperations.Outcome;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tests a failover: moves the leader of the canary's partition to its next replica, and measures
 * for how long no record arrives. Other partitions are not affected.
 *
 * <p>Runs on the caller's thread.
 */
public final class LeaderDrill {

    private static final long TOPIC_NS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long ALL_NS_MAX = TimeUnit.SECONDS.toNanos(15);
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long TOPIC_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final CanaryRecords records;
    private final ClusterMetadata metadata;
    private final Clock clock;
    private final long steadyNs;
    private final int recordTimeoutMs;
    private final Semaphore permit = new Semaphore(1);

    /**
     * @param steadyMs for how long records are sent before and after the move
     * @param recordTimeoutMs the timeout of a record, after which the next one is sent
     */
    public LeaderDrill(
            CanaryRecords records,
            ClusterMetadata metadata,
            Clock clock,
            int steadyMs,
            int recordTimeoutMs) {
        this.records = records;
        this.metadata = metadata;
        this.clock = clock;
        this.steadyNs = TimeUnit.MILLISECONDS.toNanos(steadyMs);
        this.recordTimeoutMs = recordTimeoutMs;
    }

    /**
     * Runs the test. It is rejected with ELIGIBLE_LEADERS_NOT_AVAILABLE if no other replica can
     * lead, REASSIGNMENT_IN_PROGRESS during a reassignment, LEADER_NOT_AVAILABLE if no record
     * arrived before the move, REQUEST_TIMED_OUT if the new leader did not appear or no record
     * arrived through it, or any error of a leader election.
     *
     * @param operations authorized as the user who moves the leader
     */
    public CallResult<DrillReport> run(ClusterOperations operations) throws InterruptedException {
        return run(operations, (_, _) -> {});
    }

    /**
     * @param confirmation receives the current and the next leader before anything moves, and may
     *     throw to stop the test
     */
    public CallResult<DrillReport> run(
            ClusterOperations operations, BiConsumer<Integer, Integer> confirmation)
            throws InterruptedException {
        if (!permit.tryAcquire()) {
            return CallResult.failure(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "another failover test is running: retry in 2 s");
        }
        try {
            Rejection obstacle = awaitTopic();
            if (obstacle != null) {
                return CallResult.failure(obstacle);
            }
            PartitionImage partition = partition();
            if (partition.isReassigning()) {
                return CallResult.failure(
                        ErrorCode.REASSIGNMENT_IN_PROGRESS,
                        CanaryRecords.PARTITION
                                + " is being reassigned: wait for the reassignment, or cancel it");
            }
            List<Integer> order = withNextLeaderFirst(partition);
            if (order.isEmpty()) {
                return CallResult.failure(noOtherLeader(partition));
            }
            confirmation.accept(partition.leader(), order.getFirst());
            return measure(partition, order, operations);
        } finally {
            permit.release();
        }
    }

    private @Nullable Rejection awaitTopic() throws InterruptedException {
        long untilNs = clock.nanoTime() + TOPIC_NS_MAX;
        Rejection obstacle = records.unavailability();
        while (obstacle != null
                && obstacle.reason() == ErrorCode.LEADER_NOT_AVAILABLE
                && clock.nanoTime() - untilNs < 0) {
            pause(TOPIC_CHECK_NS);
            obstacle = records.unavailability();
        }
        return obstacle;
    }

    private PartitionImage partition() {
        MetadataImage image = metadata.image();
        PartitionImage found = image.partition(CanaryTopic.NAME, 0);
        if (found == null) {
            throw new IllegalStateException(CanaryRecords.PARTITION + " no longer exists");
        }
        return found;
    }

    /**
     * The replicas, rotated so that the next one that can lead comes first and is preferred. Empty
     * when no other replica can lead.
     */
    private List<Integer> withNextLeaderFirst(PartitionImage partition) {
        List<Integer> replicas = partition.replicas();
        int leads = Math.max(0, replicas.indexOf(partition.leader()));
        for (int step = 1; step < replicas.size(); step++) {
            int at = (leads + step) % replicas.size();
            if (canLead(partition, replicas.get(at))) {
                List<Integer> order = new ArrayList<>(replicas);
                Collections.rotate(order, -at);
                return order;
            }
        }
        return List.of();
    }

    /**
     * Repeats the controller's rule, because the controller would reject the election only after
     * the replicas have been reordered.
     */
    private boolean canLead(PartitionImage partition, int id) {
        MetadataImage image = metadata.image();
        NodeImage node = image.node(id);
        return node != null
                && node.isActive()
                && partition.isr().contains(id)
                && !BrokerConfigs.isDraining(image, id);
    }

    private static Rejection noOtherLeader(PartitionImage partition) {
        return new Rejection(
                ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                "%s has replicas %s, in-sync replicas %s and leader %d: the test needs another in-sync replica on a broker that is up and not drained. %s"
                        .formatted(
                                CanaryRecords.PARTITION,
                                partition.replicas(),
                                partition.isr(),
                                partition.leader(),
                                partition.replicas().size() == 1
                                        ? "With two or more brokers, add a replica with `taffrail cluster rebalance --replication-factor 2`"
                                        : "Start the other brokers or end their drain, and wait until they are in sync"));
    }

    private CallResult<DrillReport> measure(
            PartitionImage before, List<Integer> order, ClusterOperations operations)
            throws InterruptedException {
        int to = order.getFirst();
        var arrivals = new Arrivals();
        int sent = 0;
        long beganNs = clock.nanoTime();
        while (clock.nanoTime() - beganNs < steadyNs) {
            sendOne(++sent, arrivals);
        }
        long requestedNs = clock.nanoTime();
        // A gap is measured between two records, so one must have arrived before the move.
        if (arrivals.count() == 0) {
            return CallResult.failure(noRecordArrived(before, sent, requestedNs - beganNs));
        }
        CompletableFuture<Long> elected = awaitNewLeader(before, to);
        CompletableFuture<@Nullable Rejection> rejection = move(order, operations);
        while (!isOver(arrivals, elected.getNow(null))) {
            if (rejection.isDone() && rejection.join() != null) {
                return CallResult.failure(rejection.join());
            }
            if (clock.nanoTime() - requestedNs > ALL_NS_MAX) {
                return CallResult.failure(timedOut(before.leader(), to, elected.isDone()));
            }
            sendOne(++sent, arrivals);
        }
        return CallResult.of(
                new DrillReport(
                        before.leader(),
                        to,
                        Arrivals.toMs(elected.join() - requestedNs),
                        Arrivals.toMs(arrivals.longestAfterNs(requestedNs)),
                        Arrivals.toMs(arrivals.longestBeforeNs(requestedNs)),
                        arrivals.count(),
                        sent - arrivals.count(),
                        arrivals.fromMs(requestedNs)));
    }

    private static Rejection noRecordArrived(PartitionImage partition, int sent, long tookNs) {
        return new Rejection(
                ErrorCode.LEADER_NOT_AVAILABLE,
                ("none of %d records arrived through %s in %d ms (leader %d, in-sync replicas %s): the leader"
                                + " was not moved; check the brokers %s, then retry")
                        .formatted(
                                sent,
                                CanaryRecords.PARTITION,
                                TimeUnit.NANOSECONDS.toMillis(tookNs),
                                partition.leader(),
                                partition.isr(),
                                partition.replicas()));
    }

    private boolean isOver(Arrivals arrivals, @Nullable Long electedNs) {
        return electedNs != null
                && clock.nanoTime() - electedNs > steadyNs
                && arrivals.hasAnySince(electedNs);
    }

    /** Completes with the time at which this gateway saw the new leader. */
    private CompletableFuture<Long> awaitNewLeader(PartitionImage before, int to) {
        var elected = new CompletableFuture<Long>();
        metadata.await(
                        image -> leads(image.partition(CanaryTopic.NAME, 0), before, to),
                        TimeUnit.NANOSECONDS.toMillis(ALL_NS_MAX))
                .thenAccept(isElected -> {
                    if (isElected) {
                        elected.complete(clock.nanoTime());
                    }
                });
        return elected;
    }

    private static boolean leads(@Nullable PartitionImage now, PartitionImage before, int to) {
        return now != null && now.leader() == to && now.leaderEpoch() > before.leaderEpoch();
    }

    /** Makes the first replica the preferred leader, then elects it. */
    private static CompletableFuture<@Nullable Rejection> move(
            List<Integer> order, ClusterOperations operations) {
        return operations
                .reassign(List.of(new Move(CanaryRecords.PARTITION, order)), false)
                .thenCompose(ordered -> {
                    Rejection rejection = rejection(ordered);
                    return rejection != null
                            ? CompletableFuture.completedFuture(rejection)
                            : operations
                                    .electLeaders(false, List.of(CanaryRecords.PARTITION))
                                    .thenApply(LeaderDrill::rejection);
                });
    }

    private static @Nullable Rejection rejection(CallResult<List<Outcome>> response) {
        return switch (response) {
            case CallResult.Failure<List<Outcome>> rejected -> rejected.rejected();
            case CallResult.Success<List<Outcome>> given ->
                    given.value().stream()
                            .map(Outcome::error)
                            .filter(rejected -> rejected != null && isFailure(rejected))
                            .findFirst()
                            .orElse(null);
        };
    }

    /** The controller's automatic leader rebalance may already have elected the replica. */
    private static boolean isFailure(Rejection rejection) {
        return rejection.reason() != ErrorCode.ELECTION_NOT_NEEDED;
    }

    private static Rejection timedOut(int from, int to, boolean isElected) {
        return new Rejection(
                ErrorCode.REQUEST_TIMED_OUT,
                "the leader of %s did not move from broker %d to broker %d within %d s: %s; see the events"
                        .formatted(
                                CanaryRecords.PARTITION,
                                from,
                                to,
                                TimeUnit.NANOSECONDS.toSeconds(ALL_NS_MAX),
                                isElected
                                        ? "no record arrived through the new leader"
                                        : "this gateway has not seen the new leader"));
    }

    /**
     * A record that times out counts as failed, even if it arrives later. The following records
     * show when delivery resumes.
     */
    private void sendOne(int number, Arrivals arrivals) throws InterruptedException {
        long beganNs = clock.nanoTime();
        boolean hasArrived =
                records.roundTrip(number)
                        .completeOnTimeout(false, recordTimeoutMs, TimeUnit.MILLISECONDS)
                        .join();
        if (hasArrived) {
            arrivals.add(clock.nanoTime());
        }
        pause(PERIOD_NS - (clock.nanoTime() - beganNs));
    }

    private static void pause(long ns) throws InterruptedException {
        LockSupport.parkNanos(ns);
        if (Thread.interrupted()) {
            throw new InterruptedException("the failover test was interrupted");
        }
    }
}
