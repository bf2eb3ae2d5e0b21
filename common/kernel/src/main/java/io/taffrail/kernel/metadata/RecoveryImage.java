package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.RecoveryRestored;
import io.taffrail.kernel.metadata.MetadataEvent.ReplicaReported;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataEvent.UncleanEpochRestored;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

/**
 * The part of a {@link MetadataImage} that brokers check their disks against, and the reports of
 * replicas whose partition has no leader. Snapshots hold it from level {@link
 * RulesLevels#REPLICA_REPORTS} on; below that level no decision reads it.
 */
public final class RecoveryImage {

    /** A broker that misses more deletions than this sets the older logs aside. */
    static final int DELETED_TOPICS_MAX = 10_000;

    static final RecoveryImage EMPTY =
            new RecoveryImage(
                    TreePVector.empty(),
                    HashTreePMap.empty(),
                    TreePSet.empty(),
                    TreePSet.empty(),
                    EntryTimes.NONE,
                    TreePMap.empty(),
                    TreePMap.empty());

    // Oldest first.
    private final PVector<TopicDeleted> deletions;
    private final PMap<UUID, String> deletedNames;
    private final PSet<Integer> stopped;
    private final PSet<Integer> checkpointing;
    private final EntryTimes times;
    private final PMap<Key, PMap<Integer, ReplicaReported>> reports;
    private final PMap<Key, Integer> uncleanEpochs;

    /** A partition. */
    public record Key(UUID topicId, int partition) implements Comparable<Key> {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::topicId).thenComparingInt(Key::partition);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private RecoveryImage(
            PVector<TopicDeleted> deletions,
            PMap<UUID, String> deletedNames,
            PSet<Integer> stopped,
            PSet<Integer> checkpointing,
            EntryTimes times,
            PMap<Key, PMap<Integer, ReplicaReported>> reports,
            PMap<Key, Integer> uncleanEpochs) {
        this.deletions = deletions;
        this.deletedNames = deletedNames;
        this.stopped = stopped;
        this.checkpointing = checkpointing;
        this.times = times;
        this.reports = reports;
        this.uncleanEpochs = uncleanEpochs;
    }

    /** Whether that topic is known to have been deleted. False does not mean that it exists. */
    public boolean wasDeleted(UUID topicId, String name) {
        return name.equals(deletedNames.get(topicId));
    }

    public boolean wasDeleted(UUID topicId) {
        return deletedNames.containsKey(topicId);
    }

    /** Whether old deletions may have been dropped, so that {@link #wasDeleted} misses them. */
    public boolean isFull() {
        return deletions.size() >= DELETED_TOPICS_MAX;
    }

    /** Whether the node's latest registration ended with a controlled shutdown. */
    public boolean hasShutDown(int nodeId) {
        return stopped.contains(nodeId);
    }

    /**
     * Whether the node has served since checkpoints exist, so that its directories have one. Stored
     * data of level 5 or lower has none.
     */
    public boolean hasCheckpoints(int nodeId) {
        return checkpointing.contains(nodeId);
    }

    public EntryTimes times() {
        return times;
    }

    /** The partitions that have reports, in a fixed order. */
    public Set<Key> reported() {
        return reports.keySet();
    }

    /** By node id. Empty while the partition has a leader. */
    public Map<Integer, ReplicaReported> reports(UUID topicId, int partition) {
        return reports.getOrDefault(new Key(topicId, partition), TreePMap.empty());
    }

    RecoveryImage changedAt(long timeMs) {
        return with(checkpointing, times.after(timeMs));
    }

    /** The leader epoch of the partition's last unclean election, or -1. */
    public int uncleanEpoch(UUID topicId, int partition) {
        return uncleanEpochs.getOrDefault(new Key(topicId, partition), -1);
    }

    RecoveryImage evolve(MetadataEvent event, MetadataImage before) {
        PMap<Key, Integer> epochs = uncleanEpochsAfter(event, before);
        RecoveryImage next =
                epochs == uncleanEpochs
                        ? this
                        : new RecoveryImage(
                                deletions,
                                deletedNames,
                                stopped,
                                checkpointing,
                                times,
                                reports,
                                epochs);
        return next.apply(event, before);
    }

    private PMap<Key, Integer> uncleanEpochsAfter(MetadataEvent event, MetadataImage before) {
        return switch (event) {
            case UncleanEpochRestored e ->
                    uncleanEpochs.plus(new Key(e.topicId(), e.partition()), e.leaderEpoch());
            case PartitionChanged e
                    when e.reason() == ChangeReason.UNCLEAN_LEADER_ELECTED
                            && before.comparesReplicas() ->
                    uncleanEpochs.plus(
                            new Key(e.topicId(), e.partition().partition()),
                            e.partition().leaderEpoch());
            case TopicDeleted e ->
                    uncleanEpochs.minusAll(
                            uncleanEpochs.keySet().stream()
                                    .filter(key -> key.topicId.equals(e.topicId()))
                                    .toList());
            case FeatureLevelChanged e when e.level() < RulesLevels.COMPARED_REPLICAS ->
                    TreePMap.empty();
            case FeatureLevelChanged _ when !before.comparesReplicas() ->
                    unrecordedElections(before);
            default -> uncleanEpochs;
        };
    }

    /**
     * A replica that is out of sync when the level is raised may have missed an unclean election.
     */
    private static PMap<Key, Integer> unrecordedElections(MetadataImage image) {
        PMap<Key, Integer> epochs = TreePMap.empty();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage each : topic.partitions()) {
                if (!each.isr().containsAll(each.replicas())) {
                    epochs = epochs.plus(new Key(topic.id(), each.partition()), each.leaderEpoch());
                }
            }
        }
        return epochs;
    }

    private RecoveryImage apply(MetadataEvent event, MetadataImage before) {
        return switch (event) {
            case TopicDeleted e -> plus(e).withoutReportsOf(e.topicId());
            case PartitionChanged e when e.partition().hasLeader() && !reports.isEmpty() ->
                    with(reports.minus(new Key(e.topicId(), e.partition().partition())));
            case ReplicaReported e -> {
                var key = new Key(e.topicId(), e.partition());
                var earlier = reports.getOrDefault(key, TreePMap.empty());
                yield with(reports.plus(key, earlier.plus(e.nodeId(), e)));
            }
            case NodeShutdownBegun e -> withStopped(stopped.plus(e.nodeId()));
            case NodeRegistered e -> withStopped(stopped.minus(e.node().id()));
            case NodeUnfenced e ->
                    withStopped(stopped.minus(e.nodeId()))
                            .with(
                                    before.hasReplicaReports()
                                            ? checkpointing.plus(e.nodeId())
                                            : checkpointing,
                                    times);
            case NodeUnregistered e ->
                    withStopped(stopped.minus(e.nodeId()))
                            .with(checkpointing.minus(e.nodeId()), times);
            // Controllers that start from a snapshot of a lower level have none.
            case FeatureLevelChanged e when e.level() < RulesLevels.REPLICA_REPORTS ->
                    with(TreePMap.empty()).with(TreePSet.empty(), times);
            case RecoveryRestored e -> {
                RecoveryImage restored =
                        withStopped(TreePSet.from(e.stoppedNodes()))
                                .with(TreePSet.from(e.checkpointingNodes()), e.times());
                for (TopicDeleted deletion : e.deletions()) {
                    restored = restored.plus(deletion);
                }
                yield restored;
            }
            default -> this;
        };
    }

    /** The events that rebuild this image from an empty one. */
    List<MetadataEvent> events() {
        var events = new ArrayList<MetadataEvent>();
        events.add(
                new RecoveryRestored(
                        deletions, List.copyOf(stopped), List.copyOf(checkpointing), times));
        reports.values().forEach(ofPartition -> events.addAll(ofPartition.values()));
        uncleanEpochs.forEach((key, epoch) ->
                events.add(new UncleanEpochRestored(key.topicId, key.partition, epoch)));
        return events;
    }

    private RecoveryImage plus(TopicDeleted deletion) {
        return new RecoveryImage(
                (isFull() ? deletions.minus(0) : deletions).plus(deletion),
                (isFull() ? deletedNames.minus(deletions.getFirst().topicId()) : deletedNames)
                        .plus(deletion.topicId(), deletion.name()),
                stopped,
                checkpointing,
                times,
                reports,
                uncleanEpochs);
    }

    private RecoveryImage withoutReportsOf(UUID topicId) {
        return with(
                reports.minusAll(
                        reported().stream().filter(key -> key.topicId.equals(topicId)).toList()));
    }

    private RecoveryImage with(PMap<Key, PMap<Integer, ReplicaReported>> newReports) {
        return new RecoveryImage(
                deletions, deletedNames, stopped, checkpointing, times, newReports, uncleanEpochs);
    }

    private RecoveryImage withStopped(PSet<Integer> newStopped) {
        return new RecoveryImage(
                deletions, deletedNames, newStopped, checkpointing, times, reports, uncleanEpochs);
    }

    private RecoveryImage with(PSet<Integer> newCheckpointing, EntryTimes newTimes) {
        return new RecoveryImage(
                deletions,
                deletedNames,
                stopped,
                newCheckpointing,
                newTimes,
                reports,
                uncleanEpochs);
    }
}
