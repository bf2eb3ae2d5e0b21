package io.taffrail.simulation.operator;

import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.simulation.cluster.Values;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.operator.LogEntry.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntPredicate;

/** The guarantees given to clients for one partition of one topic id. */
final class PartitionModel {

    final UUID topicId;
    final String topic;
    final int partition;

    /** Identifies this partition in every value that is written to it. */
    final int writerId;

    /** The latest committed metadata of the partition. */
    private PartitionImage image;

    private boolean isDeleted;

    /** The broker that has lost power with unsynced records and not recovered yet, or -1. */
    private int unsyncedBroker = -1;

    /**
     * Known limit: that broker, or a replica with a longer log, was elected while every complete
     * replica was down and ineligible. The partition is no longer checked, and the operator deletes
     * the topic.
     */
    private boolean isAbandoned;

    /** Whether the policy of the topic has ever included {@code compact}. */
    private boolean wasCompactable;

    /** Whether {@code flush.messages} is above 1. */
    private boolean isUnsynced;

    /** The highest epoch in which a leader was seen. */
    private int leaderEpoch;

    /** The highest offset in a DeleteRecords request. */
    private long deletableBefore;

    private long deletedBefore;
    private final List<LogEntry> committed = new ArrayList<>();
    private final Map<ByteBuffer, List<LogEntry>> byKey = new HashMap<>();

    /** A replica that leaves the ISR stays complete until the next commit or deletion. */
    private final Set<Integer> completeReplicas = new TreeSet<>();

    PartitionModel(UUID topicId, String topic, PartitionImage image, int writerId) {
        this.topicId = topicId;
        this.topic = topic;
        this.partition = image.partition();
        this.image = image;
        this.writerId = writerId;
    }

    PartitionImage image() {
        return image;
    }

    boolean isDeleted() {
        return isDeleted;
    }

    boolean isAbandoned() {
        return isAbandoned;
    }

    boolean wasCompactable() {
        return wasCompactable;
    }

    boolean isUnsynced() {
        return isUnsynced;
    }

    long deletableBefore() {
        return deletableBefore;
    }

    /** Applies the state of the topic in the committed metadata. */
    void followTopic(MetadataImage cluster) {
        isDeleted = cluster.topic(topicId) == null;
        wasCompactable |= ClusterModel.isCompacted(cluster, topicId);
        isUnsynced =
                !cluster.configs(ConfigResource.topic(topic))
                        .getOrDefault(TopicConfigs.FLUSH_MESSAGES, "1")
                        .equals("1");
    }

    /** Records that a replica leads in that epoch. Returns false if it has been deposed. */
    boolean onLeaderSeen(int epoch) {
        leaderEpoch = Math.max(leaderEpoch, epoch);
        return epoch == leaderEpoch;
    }

    void onDeletionRequested(long beforeOffset) {
        deletableBefore = Math.max(deletableBefore, beforeOffset);
    }

    void onUnsyncedRecordsLost(int brokerId) {
        unsyncedBroker = brokerId;
    }

    void onBrokerRecovered() {
        unsyncedBroker = -1;
    }

    /** Stops checking the partition, because its leader may be outdated. */
    void abandon() {
        isAbandoned = true;
    }

    void resumeChecks() {
        isAbandoned = false;
    }

    boolean isChecked() {
        return !isDeleted && !isAbandoned;
    }

    long endOffset() {
        return committed.size();
    }

    /** The highest offset in an acknowledged DeleteRecords request. */
    long deletedBefore() {
        return deletedBefore;
    }

    LogEntry at(long offset) {
        return committed.get((int) offset);
    }

    /** The committed records with the same key as the given record, oldest first. */
    List<LogEntry> withKeyOf(LogEntry record) {
        return byKey.getOrDefault(record.key(), List.of());
    }

    void follow(PartitionImage next, IntPredicate isActive) {
        boolean wasLastEligible =
                image.isr().isEmpty()
                        && image.elr().isEmpty()
                        && image.lastKnownElr().equals(List.of(unsyncedBroker));
        isAbandoned |=
                next.hasLeader()
                        && !image.hasLeader()
                        && (next.leader() == unsyncedBroker || wasLastEligible)
                        && completeReplicas.stream()
                                .filter(id -> id != unsyncedBroker)
                                .noneMatch(id -> image.isEligible(id) || isActive.test(id));
        follow(next);
    }

    private void follow(PartitionImage next) {
        image = next;
        completeReplicas.addAll(next.isr());
        completeReplicas.addAll(next.elr());
        completeReplicas.retainAll(next.replicas());
    }

    /** Whether another broker has a complete replica that no reassignment is about to remove. */
    boolean isCompleteWithout(int brokerId) {
        return !isAbandoned
                && image.targetReplicas().stream()
                        .anyMatch(id -> id != brokerId && completeReplicas.contains(id));
    }

    boolean isOnlyEligible(int brokerId) {
        return image.isEligible(brokerId) && image.isr().size() + image.elr().size() == 1;
    }

    /** Adds an entry that a leader has made visible for the first time. */
    void commit(LogEntry entry) {
        if (entry.kind() != Kind.MARKER && Values.producer(entry.value()) != writerId) {
            throw new Violation("%s has %s, which was written to another topic", this, entry);
        }
        if (entry.offset() != endOffset()) {
            throw new Violation("%s ends at %d and continues with %s", this, endOffset(), entry);
        }
        committed.add(entry);
        if (entry.kind() == Kind.RECORD) {
            byKey.computeIfAbsent(entry.key(), _ -> new ArrayList<>()).add(entry);
        }
        forgetReplicasOutOfSync();
    }

    void onAcknowledged(long firstOffset, long[] values) {
        for (int i = 0; i < values.length; i++) {
            long offset = firstOffset + i;
            if (isChecked() && (offset >= endOffset() || at(offset).value() != values[i])) {
                throw new Violation(
                        "%s acknowledged %s at offset %d, and it is not there",
                        this, Values.describe(values[i]), offset);
            }
        }
    }

    void onRecordsDeleted(long beforeOffset) {
        if (beforeOffset > deletedBefore) {
            deletedBefore = beforeOffset;
            forgetReplicasOutOfSync();
        }
    }

    private void forgetReplicasOutOfSync() {
        completeReplicas.clear();
        follow(image);
    }

    @Override
    public String toString() {
        return "%.12s-%d (%.8s)".formatted(topic, partition, topicId);
    }
}
