package io.taffrail.gateway.consume;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.Positions;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds where a consumer starts in its partitions. One lookup at a time. */
final class StartOffsets {
    private final GroupServices services;
    private final String group;
    private final Policy policy;
    private final Positions positions;

    /** Partitions whose position the client's cursor has set; it applies once. */
    private final Set<TopicPartition> resumed = new HashSet<>();

    private boolean prefersCursor;

    /**
     * @param from where to start without a committed offset; null when the client must choose
     * @param prefersCursor whether the offsets of {@code from} override committed ones
     * @param onReset where to start when {@code from} has offsets of a deleted topic
     * @param isNew whether a partition was created after the client subscribed
     */
    record Policy(
            @Nullable StartPosition from,
            boolean prefersCursor,
            OnReset onReset,
            Isolation isolation,
            Predicate<Lease> isNew) {
        /** Tells the partitions that are created later from those of the topics as they are now. */
        static Predicate<Lease> createdAfter(MetadataImage image, Predicate<String> isRead) {
            Map<UUID, Integer> counts = new HashMap<>();
            for (TopicImage topic : image.topics()) {
                if (isRead.test(topic.name())) {
                    counts.put(topic.id(), topic.partitions().size());
                }
            }
            boolean isKnown = !image.clusterId().isEmpty();
            return lease ->
                    isKnown && lease.partition.partition() >= counts.getOrDefault(lease.topicId, 0);
        }
    }

    /**
     * @param position {@link Lease#UNKNOWN} when the client must choose one
     * @param committed {@link Lease#UNKNOWN} when the group has no offset
     */
    record Start(Lease lease, long position, long committed) {}

    StartOffsets(GroupServices services, String group, Policy policy) {
        this.services = services;
        this.group = group;
        this.policy = policy;
        this.prefersCursor = policy.prefersCursor();
        this.positions = services.subscriptions().positions(policy.isolation());
    }

    /**
     * The result omits leases whose logs cannot be asked now.
     *
     * @param outOfRange those whose committed offset is to be ignored
     */
    CompletableFuture<Answer<List<Start>>> find(List<Lease> leases, List<Lease> outOfRange) {
        return services.calls()
                .committed(group, partitions(leases))
                .thenCompose(response ->
                        response.thenRequest(all -> {
                            Map<TopicPartition, Long> committed = new HashMap<>(all);
                            outOfRange.forEach(lease -> committed.remove(lease.partition));
                            return find(leases, committed);
                        }));
    }

    private CompletableFuture<Answer<List<Start>>> find(
            List<Lease> leases, Map<TopicPartition, Long> committed) {
        List<Start> starts = new ArrayList<>();
        Map<StartPosition, List<Lease>> open = new LinkedHashMap<>();
        for (Lease lease : leases) {
            long offset = committed.getOrDefault(lease.partition, Lease.UNKNOWN);
            Long cursor = cursor(lease);
            StartPosition from = from(lease);
            if (cursor != null && (offset == Lease.UNKNOWN || prefersCursor)) {
                starts.add(new Start(lease, cursor, offset));
            } else if (offset != Lease.UNKNOWN || from == null) {
                starts.add(new Start(lease, offset, offset));
            } else {
                open.computeIfAbsent(from, _ -> new ArrayList<>()).add(lease);
            }
        }
        var all = CompletableFuture.completedFuture(starts);
        for (var entry : open.entrySet()) {
            all =
                    all.thenCombine(
                            positions.ask(entry.getKey(), partitions(entry.getValue())),
                            (found, offsets) -> {
                                for (Lease lease : entry.getValue()) {
                                    if (offsets.get(lease.partition)
                                            instanceof Answer.Given<Long>(Long at)) {
                                        found.add(new Start(lease, at, Lease.UNKNOWN));
                                    }
                                }
                                return found;
                            });
        }
        return all.thenApply(Answer::of);
    }

    void preferCommitted() {
        prefersCursor = false;
    }

    /** The client reads the partition now, so its cursor is out of date. */
    void used(Lease lease) {
        if (policy.from() instanceof StartPosition.At) {
            resumed.add(lease.partition);
        }
    }

    private @Nullable Long cursor(Lease lease) {
        return policy.from() instanceof StartPosition.At at
                        && !resumed.contains(lease.partition)
                        && at.token().isOf(lease.partition.topic(), lease.topicId)
                ? at.nextOffsets().get(lease.partition)
                : null;
    }

    /** All records of a new partition were written after the client asked for the latest ones. */
    private @Nullable StartPosition from(Lease lease) {
        StartPosition from = policy.from();
        if (from instanceof StartPosition.At at
                && policy.onReset() == OnReset.LATEST
                && !at.token().isOf(lease.partition.topic(), lease.topicId)) {
            return new StartPosition.Latest();
        }
        boolean isWhole =
                from instanceof StartPosition.At
                        || (from instanceof StartPosition.Latest
                                        || from instanceof StartPosition.Last)
                                && policy.isNew().test(lease);
        return isWhole ? new StartPosition.Earliest() : from;
    }

    private static List<TopicPartition> partitions(List<Lease> leases) {
        return leases.stream().map(lease -> lease.partition).toList();
    }
}
