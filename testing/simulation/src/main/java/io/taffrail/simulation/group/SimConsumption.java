package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.simulation.cluster.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A member's consumption: it resumes each partition at the committed offset, advances and commits.
 */
final class SimConsumption {

    private static final long MS = 1_000_000;

    private final GroupCalls calls;
    private final SimProcess process;
    private final Random random;
    private final GroupChecker checker;
    private final Supplier<String> memberId;
    private final IntSupplier epoch;
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Set<TopicPartition> owned = new HashSet<>();

    /**
     * @param memberId the member id to commit with
     * @param epoch the member epoch or generation to commit with
     */
    SimConsumption(
            GroupCalls calls,
            SimProcess process,
            Random random,
            GroupChecker checker,
            Supplier<String> memberId,
            IntSupplier epoch) {
        this.calls = calls;
        this.process = process;
        this.random = random;
        this.checker = checker;
        this.memberId = memberId;
        this.epoch = epoch;
    }

    void start() {
        process.after(random.nextLong(100 * MS), this::consumePeriodically);
    }

    Set<TopicPartition> owned() {
        return owned;
    }

    private void consumePeriodically() {
        for (TopicPartition partition : new ArrayList<>(positions.keySet())) {
            positions.merge(partition, 1L + random.nextInt(3), Long::sum);
            if (random.nextInt(4) == 0) {
                commit(partition);
            }
        }
        process.after(1 + random.nextLong(200 * MS), this::consumePeriodically);
    }

    private CompletableFuture<?> commit(TopicPartition partition) {
        Long next = positions.get(partition);
        if (next == null) {
            return CompletableFuture.completedFuture(null);
        }
        int moment = checker.historyPosition(partition.partition());
        return checker.watch(
                calls.commit(
                                SimMember.GROUP,
                                memberId.get(),
                                epoch.getAsInt(),
                                Map.of(partition, next))
                        .thenAccept(response -> {
                            if (response instanceof CallResult.Success<Committed>) {
                                checker.onCommitAcknowledged(partition.partition(), next, moment);
                            } else {
                                checker.mark(CoveredGroupPath.COMMIT_REJECTED);
                            }
                        }));
    }

    /** Starts reading the partitions. */
    void assign(Set<TopicPartition> partitions) {
        checker.mark(CoveredGroupPath.ASSIGNED);
        owned.addAll(partitions);
        partitions.forEach(this::findPosition);
    }

    private void findPosition(TopicPartition partition) {
        if (!owned.contains(partition) || positions.containsKey(partition)) {
            return;
        }
        int moment = checker.historyPosition(partition.partition());
        checker.watch(
                calls.committed(SimMember.GROUP, List.of(partition))
                        .thenAccept(response -> onPosition(partition, response, moment)));
    }

    private void onPosition(
            TopicPartition partition, CallResult<Map<TopicPartition, Long>> response, int moment) {
        switch (response) {
            case CallResult.Success<Map<TopicPartition, Long>> given -> {
                Long known = given.value().get(partition);
                checker.onFetched(partition.partition(), known, moment);
                if (owned.contains(partition)) {
                    positions.putIfAbsent(partition, known == null ? 0 : known);
                }
            }
            case CallResult.Failure<Map<TopicPartition, Long>> _ ->
                    process.after(100 * MS, () -> findPosition(partition));
        }
    }

    /** Stops reading the partitions. Completes when their commits have succeeded or failed. */
    CompletableFuture<?> revoke(Set<TopicPartition> partitions) {
        checker.mark(CoveredGroupPath.REVOKED);
        var committed = new ArrayList<CompletableFuture<?>>();
        new ArrayList<>(partitions)
                .forEach(partition -> {
                    committed.add(commit(partition));
                    owned.remove(partition);
                    positions.remove(partition);
                });
        return CompletableFuture.allOf(committed.toArray(CompletableFuture<?>[]::new));
    }

    /** Drops the partitions without committing, because another member may already own them. */
    void lose(Set<TopicPartition> partitions) {
        checker.mark(CoveredGroupPath.LOST);
        new ArrayList<>(partitions)
                .forEach(partition -> {
                    owned.remove(partition);
                    positions.remove(partition);
                });
    }
}
