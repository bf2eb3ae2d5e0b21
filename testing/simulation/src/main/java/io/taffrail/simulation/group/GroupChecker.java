package io.taffrail.simulation.group;

import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.offsets.OffsetCommitted;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry;
import io.taffrail.simulation.cluster.Violation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Observes the log and the members, and reports a partition with two owners, an offset that
 * decreases, a batch from a gateway that is not the owner, or an incorrect response.
 */
final class GroupChecker {

    private static final long NOTHING = -1;

    private final Map<Integer, Integer> ownerOfEpoch = new HashMap<>();
    private final Map<String, CurrentAssignment> assigned = new TreeMap<>();
    private final Map<Integer, List<Long>> history = new HashMap<>();
    private final EnumMap<CoveredGroupPath, Integer> marks = new EnumMap<>(CoveredGroupPath.class);
    private final TaskChecker tasks = new TaskChecker();
    private @Nullable Throwable violation;
    private final GenerationChecker generations = new GenerationChecker(this::mark);

    /** Captures an exception from a callback, which the future would otherwise swallow. */
    CompletableFuture<?> watch(CompletableFuture<?> done) {
        return done.whenComplete((_, failure) -> {
            if (failure != null && violation == null) {
                violation = failure instanceof CompletionException ? failure.getCause() : failure;
            }
        });
    }

    /** Rethrows a failure from a member's callback. */
    void check() {
        if (violation instanceof Error error) {
            throw error;
        }
        if (violation != null) {
            throw new IllegalStateException("a member failed", violation);
        }
    }

    void mark(CoveredGroupPath mark) {
        marks.merge(mark, 1, Integer::sum);
    }

    Map<CoveredGroupPath, Integer> marks() {
        return marks;
    }

    /** Records that the controller assigned the coordinator partition to the gateway. */
    void onOwnerAssigned(int gateway, int epoch) {
        ownerOfEpoch.put(epoch, gateway);
    }

    void onAppended(int gateway, int epoch, List<GroupEntry> entries) {
        Integer owner = ownerOfEpoch.get(epoch);
        if (owner == null || owner != gateway) {
            throw new Violation(
                    "gateway %d wrote in epoch %d, which is that of %s", gateway, epoch, owner);
        }
        for (GroupEntry entry : entries) {
            generations.onAppended(entry);
            switch (entry) {
                case OffsetCommitted committed -> onCommitted(committed);
                case MemberAssigned member -> onAssigned(member);
                case StreamsEntry streams -> tasks.onAppended(streams);
                default -> {}
            }
        }
    }

    private void onCommitted(OffsetCommitted entry) {
        CommittedOffset value = entry.value();
        List<Long> offsets = offsets(entry.partition().partition());
        long now = value == null ? NOTHING : value.offset();
        if (now < offsets.getLast()) {
            throw new Violation(
                    "the offset of partition %d goes back from %d to %d",
                    entry.partition().partition(), offsets.getLast(), now);
        }
        offsets.add(now);
    }

    private List<Long> offsets(int partition) {
        return history.computeIfAbsent(partition, _ -> new ArrayList<>(List.of(NOTHING)));
    }

    private void onAssigned(MemberAssigned entry) {
        CurrentAssignment now = entry.assignment();
        if (now == null) {
            assigned.remove(entry.memberId());
            return;
        }
        assigned.put(entry.memberId(), now);
        assigned.forEach((other, theirs) -> {
            boolean isShared =
                    !other.equals(entry.memberId())
                            && (theirs.assigned().partitions().overlaps(now.assigned().partitions())
                                    || theirs.pendingRevocation()
                                            .partitions()
                                            .overlaps(now.assigned().partitions()));
            if (isShared) {
                throw new Violation(
                        "%s has %s while %s has %s", entry.memberId(), now, other, theirs);
            }
        });
    }

    /**
     * The current position in the partition's commit history, which marks when a request is sent.
     */
    int historyPosition(int partition) {
        return offsets(partition).size();
    }

    /** Checks an acknowledged commit that was sent at the given position in the history. */
    void onCommitAcknowledged(int partition, long offset, int sentAt) {
        List<Long> offsets = offsets(partition);
        if (!offsets.subList(sentAt - 1, offsets.size()).contains(offset)) {
            throw new Violation(
                    "the commit of %d in partition %d was acknowledged and is not in the log: %s",
                    offset, partition, offsets.subList(sentAt - 1, offsets.size()));
        }
        mark(CoveredGroupPath.COMMITTED);
    }

    /** Checks a fetched offset that was requested at the given position in the history. */
    void onFetched(int partition, @Nullable Long offset, int requestedAt) {
        List<Long> offsets = offsets(partition);
        long fetched = offset == null ? NOTHING : offset;
        if (!offsets.subList(requestedAt - 1, offsets.size()).contains(fetched)) {
            throw new Violation(
                    "partition %d was told to be at %d, and was at %s since the question",
                    partition, fetched, offsets.subList(requestedAt - 1, offsets.size()));
        }
        mark(CoveredGroupPath.FETCHED);
    }

    @Override
    public String toString() {
        return "assigned " + assigned + ", committed " + history;
    }
}
