package io.taffrail.copy.mirror;

import io.taffrail.copy.backup.StoredQueues;
import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.copy.kafka.Groups;
import io.taffrail.copy.kafka.Groups.Group;
import io.taffrail.copy.kafka.Positions;
import io.taffrail.copy.kafka.ShareGroups;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the queues of the source: Taffrail's stored states if it may, and otherwise the start
 * offsets that Kafka's API has. Used by one thread.
 */
final class SourceQueues {

    private final Clusters clusters;
    private final MirrorOptions options;
    private final StoredQueues stored;

    /** A share group in one topic. */
    record Queue(String group, String topic) implements Comparable<Queue> {

        @Override
        public int compareTo(Queue other) {
            return Comparator.comparing(Queue::group)
                    .thenComparing(Queue::topic)
                    .compare(this, other);
        }

        @Override
        public String toString() {
            return "queue " + group + " of topic " + topic;
        }
    }

    /**
     * A queue in one partition.
     *
     * @param frontier no later record is finished
     * @param finished changes whenever a record is finished, as far as the source shows that
     * @param state null if only the start offset is known, which is then the frontier
     */
    record Position(long frontier, long finished, StoredQueues.@Nullable State state) {}

    /**
     * The queues of some topics at one time.
     *
     * @param queues by partition, including {@link QueueKey#WHOLE_TOPIC} with a state
     * @param settings by group, for those whose settings are known
     * @param active the groups that have members
     * @param image the source's metadata, if it has the stored states
     */
    record Snapshot(
            Set<String> topics,
            SortedMap<Queue, SortedMap<Integer, Position>> queues,
            Map<String, Map<String, String>> settings,
            Set<String> active,
            @Nullable MetadataImage image,
            Round read) {

        /** The groups that have finished records since the earlier snapshot. */
        Set<String> busySince(Snapshot earlier) {
            Set<String> busy = new TreeSet<>();
            queues.forEach((queue, positions) -> {
                if (!finished(positions).equals(finished(earlier.queues.get(queue)))) {
                    busy.add(queue.group());
                }
            });
            return busy;
        }

        private static List<Long> finished(@Nullable SortedMap<Integer, Position> positions) {
            return positions == null
                    ? List.of()
                    : positions.values().stream().map(Position::finished).toList();
        }
    }

    SourceQueues(Clusters clusters, MirrorOptions options) {
        this.clusters = clusters;
        this.options = options;
        this.stored = new StoredQueues(clusters.primary().router(), clusters.run());
    }

    /**
     * @param needsMembers whether the active groups must be known
     */
    Snapshot read(Set<String> topics, boolean needsMembers) throws IOException {
        var read = new Round(clusters.run().nowMs(), new ArrayList<>(), new ArrayList<>());
        MetadataImage image = clusters.primary().read();
        var snapshot =
                new Snapshot(
                        topics, new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), image, read);
        Map<String, Group> listed =
                image == null || needsMembers
                        ? new Groups(clusters.source()).list()
                        : new TreeMap<>();
        listed.entrySet()
                .removeIf(each ->
                        !each.getValue().isShareGroup() || !options.selectsGroup(each.getKey()));
        if (image == null) {
            if (options.withUsers()) {
                clusters.primary().reportObstacle(read.problems()::add);
            }
            listed.forEach((name, group) -> readStartOffsets(name, group, topics, snapshot));
        } else {
            readStates(image, topics, snapshot);
        }
        for (Queue queue : snapshot.queues().keySet()) {
            if (listed.get(queue.group()) instanceof Group group && group.hasMembers()) {
                snapshot.active().add(queue.group());
            }
        }
        return snapshot;
    }

    /** With the members, for a caller that retries. */
    Snapshot readWhole(Set<String> topics) throws IOException {
        Snapshot snapshot = read(topics, true);
        snapshot.read().orThrow();
        return snapshot;
    }

    private void readStates(MetadataImage image, Set<String> names, Snapshot snapshot) {
        Map<UUID, TopicImage> topics =
                image.topics().stream()
                        .filter(topic -> names.contains(topic.name()))
                        .collect(Collectors.toMap(TopicImage::id, topic -> topic));
        Set<String> groups = new HashSet<>();
        TopicImage stateTopic = image.topic(QueueStateTopic.NAME);
        for (StoredQueues.State state :
                stateTopic == null
                        ? List.<StoredQueues.State>of()
                        : stored.read(stateTopic, topics)) {
            QueueKey key = state.key();
            if (options.selectsGroup(key.group())) {
                groups.add(key.group());
                add(
                        snapshot,
                        new Queue(
                                key.group(),
                                Objects.requireNonNull(topics.get(key.topicId())).name()),
                        key.partition(),
                        key.partition() == QueueKey.WHOLE_TOPIC
                                ? new Position(0, 0, state)
                                : new Position(
                                        Positions.frontier(state.bytes()),
                                        Positions.finishedRecords(state.bytes()),
                                        state));
            }
        }
        image.access().webhooks().keySet().stream()
                .filter(id -> names.contains(id.topic()) && options.selectsGroup(id.group()))
                .forEach(id -> groups.add(id.group()));
        groups.forEach(group ->
                snapshot.settings().put(group, image.configs(ConfigResource.group(group))));
    }

    private static void add(Snapshot snapshot, Queue queue, int partition, Position position) {
        snapshot.queues().computeIfAbsent(queue, _ -> new TreeMap<>()).put(partition, position);
    }

    private void readStartOffsets(String name, Group group, Set<String> topics, Snapshot snapshot) {
        String failure = "The progress of share group " + name + " is not copied: ";
        try {
            List<Commit> offsets =
                    new ShareGroups(clusters.source())
                            .startOffsets(group.coordinator(), name, topics::contains);
            for (Commit each : offsets) {
                add(
                        snapshot,
                        new Queue(name, each.topic()),
                        each.partition(),
                        new Position(each.offset(), each.offset(), null));
            }
            if (!offsets.isEmpty()) {
                failure = "The settings of share group " + name + " are not copied: ";
                snapshot.settings()
                        .put(name, supported(name, clusters.source().groupOverrides(name)));
            }
        } catch (IOException e) {
            snapshot.read().delays().add(failure + e.getMessage());
        } catch (CopyException e) {
            snapshot.read()
                    .problems()
                    .add(
                            failure
                                    + e.getMessage()
                                    + " Grant the permission, or add --exclude-groups.");
        }
    }

    /** The target does not validate imported settings. */
    private Map<String, String> supported(String group, Map<String, String> overrides) {
        Map<String, String> kept = new TreeMap<>();
        var target = EffectiveConfigs.ofCluster(clusters.router().image());
        overrides.forEach((name, value) -> {
            kept.put(name, value);
            GroupConfigs.rejection(kept, target)
                    .ifPresent(why -> {
                        kept.remove(name);
                        clusters.notes()
                                .add(
                                        "A setting of share group %s is not copied: %s."
                                                .formatted(group, why.message()));
                    });
        });
        return kept;
    }
}
