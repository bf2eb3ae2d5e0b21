package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.kernel.metadata.Companion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the source's clients can change in some topics, at one time.
 *
 * @param open the topics with an open transaction
 */
record SourceActivity(
        Map<PartitionRef, Long> ends,
        Set<String> open,
        PositionCopy.Snapshot groups,
        SourceQueues.Snapshot queues) {

    /** Omits the topics that the source no longer has. */
    static SourceActivity read(
            PublicCluster source,
            List<MirroredTopic> topics,
            PositionCopy positions,
            SourceQueues queues) {
        Layout layout = source.awaitLayout();
        List<PartitionRef> partitions =
                topics.stream()
                        .flatMap(topic -> Stream.ofNullable(topic.in(layout)))
                        .flatMap(topic -> topic.allPartitions().stream())
                        .toList();
        Set<String> names =
                partitions.stream().map(PartitionRef::topic).collect(Collectors.toSet());
        PositionCopy.Snapshot groups =
                source.retry("read the groups of the source", () -> readGroups(positions, names));
        SourceQueues.Snapshot shared =
                source.retry("read the queues of the source", () -> queues.readWhole(names));
        Map<PartitionRef, Long> ends = source.offsets(partitions, Logs.LATEST);
        Set<String> open = new TreeSet<>();
        source.offsets(partitions, Logs.STABLE)
                .forEach((partition, stable) -> {
                    if (stable < ends.getOrDefault(partition, stable)) {
                        open.add(partition.topic());
                    }
                });
        return new SourceActivity(ends, open, groups, shared);
    }

    /** The offsets of an active group need not become stable, and do not matter. */
    private static PositionCopy.Snapshot readGroups(PositionCopy positions, Set<String> topics)
            throws IOException {
        PositionCopy.Snapshot groups = positions.read(topics::contains, false);
        groups = groups.active().isEmpty() ? positions.read(topics::contains, true) : groups;
        if (groups.active().isEmpty() && !groups.delays().isEmpty()) {
            throw new IOException(groups.delays().getFirst());
        }
        return groups;
    }

    /** The clients that are at work now, or have been since the earlier time. */
    List<Obstacle> since(SourceActivity before) {
        Set<String> busy = new TreeSet<>();
        groups.offsets()
                .forEach((group, offsets) -> {
                    if (!offsets.equals(before.groups.offsets().get(group))) {
                        busy.add(group);
                    }
                });
        return describe(writtenSince(before), open, busy, queues.busySince(before.queues));
    }

    /**
     * Like {@link #since}, while some topics still receive events, and webhooks still send them.
     */
    List<Obstacle> apartFrom(Set<String> receiving, SourceActivity before) {
        return describe(
                without(writtenSince(before), receiving),
                without(open, receiving),
                Set.of(),
                Set.of());
    }

    /** A webhook whose receiver is down logs its attempts, which is not the work of a client. */
    private Set<String> writtenSince(SourceActivity before) {
        return ends.entrySet().stream()
                .filter(each -> Companion.ofName(each.getKey().topic()) != Companion.DELIVERIES)
                .filter(each -> !each.getValue().equals(before.ends.get(each.getKey())))
                .map(each -> each.getKey().topic())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Obstacle> describe(
            Set<String> written,
            Set<String> inTransaction,
            Set<String> committing,
            Set<String> finishing) {
        Set<String> active = new TreeSet<>(committing);
        active.addAll(groups.active());
        active.addAll(queues.active());
        return Obstacle.of(
                Obstacle.Kind.IN_USE,
                Stream.of(
                                Notes.about("These topics are being written: %s.", written),
                                Notes.about(
                                        "These topics have open transactions: %s.",
                                        without(inTransaction, written)),
                                Notes.about(
                                        "These groups have members or are committing: %s. A member that has not left its group remains until its session expires.",
                                        active),
                                Notes.about(
                                        "These queues are finishing jobs: %s. Stop their workers, or wait until a webhook has sent its backlog.",
                                        finishing))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static Set<String> without(Set<String> names, Set<String> others) {
        Set<String> rest = new TreeSet<>(names);
        rest.removeAll(others);
        return rest;
    }
}
