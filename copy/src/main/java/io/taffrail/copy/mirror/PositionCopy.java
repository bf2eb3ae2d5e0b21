package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.copy.kafka.Groups;
import io.taffrail.copy.kafka.Groups.Group;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies the offsets of groups and the log start offsets. Used by one thread.
 *
 * <p>The start offsets are read first and applied last, because an application commits records
 * before it deletes them. A group that has had members in the target moves only forward, because a
 * higher offset may be their work. Any other also follows the source back.
 */
final class PositionCopy {

    private static final int DELETE_TIMEOUT_MS = 1_500;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final PartitionCopies copies;
    private final Groups sourceGroups;
    private final Groups targetGroups;

    /**
     * The groups of the source at one time.
     *
     * @param active those with members that use the topics
     * @param unreadable the reason for each group whose offsets could not be read
     */
    record Snapshot(
            Map<String, List<Commit>> offsets,
            Set<String> active,
            Map<String, String> unreadable) {}

    /**
     * @param ahead the groups that keep a higher offset, because they have had members in the
     *     target
     * @param active those that keep a lower one, because they have members there
     * @param rejected the reason for each group whose offsets the target has rejected
     */
    record Result(Set<String> ahead, Set<String> active, Map<String, String> rejected) {}

    private record Key(String group, String topic, int partition) {
        static Key of(String group, Commit commit) {
            return new Key(group, commit.topic(), commit.partition());
        }
    }

    PositionCopy(Clusters clusters, MirrorOptions options, PartitionCopies copies) {
        this.clusters = clusters;
        this.options = options;
        this.copies = copies;
        this.sourceGroups = new Groups(clusters.source());
        this.targetGroups = new Groups(clusters.target());
    }

    /**
     * @param isFinal whether it must also have the offsets of transactions that are being
     *     committed, those of the target's groups whose coordinator is changing in the source, and
     *     the active groups that have not committed yet
     */
    Snapshot read(Predicate<String> topics, boolean isFinal) throws IOException {
        Map<String, Group> listed = sourceGroups.list();
        Map<String, NodeAddress> coordinators = new TreeMap<>();
        listed.forEach((name, group) -> {
            if (options.selectsGroup(name) && group.isShareGroup()) {
                clusters.notes()
                        .add("The progress of share group %s is not copied.".formatted(name));
            } else if (options.selectsGroup(name)) {
                coordinators.put(name, group.coordinator());
            }
        });
        // Otherwise, the search for a coordinator would create this topic in the source.
        boolean hasGroups =
                !listed.isEmpty()
                        || clusters.source()
                                .layout()
                                .topics()
                                .containsKey(CoordinatedTopics.CONSUMER_OFFSETS);
        if (isFinal && hasGroups) {
            clusters.target().refresh();
            coordinators.putAll(
                    sourceGroups.coordinators(
                            targetGroups.list().keySet().stream()
                                    .filter(name ->
                                            options.selectsGroup(name) && !listed.containsKey(name))
                                    .toList()));
        }
        Map<String, List<Commit>> offsets = new TreeMap<>();
        Map<String, String> unreadable = new TreeMap<>();
        sourceGroups
                .offsets(coordinators, isFinal)
                .forEach((group, outcome) -> {
                    List<Commit> commits =
                            outcome.value().stream()
                                    .filter(each -> topics.test(each.topic()))
                                    .sorted(
                                            Comparator.comparing(Commit::topic)
                                                    .thenComparingInt(Commit::partition))
                                    .toList();
                    if (outcome.hasFailed() && listed.containsKey(group)) {
                        unreadable.put(group, outcome.reason());
                    } else if (!commits.isEmpty()) {
                        offsets.put(group, commits);
                    }
                });
        Set<String> active = new TreeSet<>();
        for (String name : coordinators.keySet()) {
            Group group = listed.get(name);
            if (group != null
                    && group.hasMembers()
                    && (offsets.containsKey(name)
                            || (isFinal
                                    && sourceGroups.assignedTopics(name, group).stream()
                                            .anyMatch(topics)))) {
                active.add(name);
            }
        }
        return new Snapshot(offsets, active, unreadable);
    }

    Result commit(Snapshot source) throws IOException {
        var result = new Result(new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
        if (source.offsets().isEmpty()) {
            return result;
        }
        clusters.target().refresh();
        Map<String, NodeAddress> coordinators =
                targetGroups.coordinators(source.offsets().keySet());
        var existing = targetGroups.offsets(coordinators, false);
        Map<List<Object>, Long> ends = new HashMap<>();
        current(copies.views())
                .forEach(each ->
                        ends.put(
                                List.of(each.target().topic(), each.target().number()),
                                each.offset()));
        Map<Key, Commit> own = byKey(existing);
        Map<Key, Commit> movedBack = movedBack(source, own, result);
        for (var entry : existing.entrySet()) {
            String group = entry.getKey();
            if (entry.getValue().hasFailed()) {
                result.rejected().put(group, entry.getValue().reason());
                continue;
            }
            List<Commit> commits = new ArrayList<>();
            for (Commit read : source.offsets().getOrDefault(group, List.of())) {
                Key key = Key.of(group, read);
                Commit original = movedBack.getOrDefault(key, read);
                Long endOffset = ends.get(List.of(original.topic(), original.partition()));
                if (endOffset == null) {
                    continue;
                }
                Commit wanted =
                        isCopied(original, endOffset)
                                ? original
                                : new Commit(original.topic(), original.partition(), endOffset, "");
                Commit has = own.get(key);
                if (has == null
                        || isOutdated(has, original, wanted)
                        || movedBack.containsKey(key)) {
                    commits.add(wanted);
                }
            }
            if (!commits.isEmpty()) {
                commit(Objects.requireNonNull(coordinators.get(group)), group, commits, result);
            }
        }
        return result;
    }

    private static Map<Key, Commit> byKey(Map<String, Outcome<List<Commit>>> groups) {
        Map<Key, Commit> commits = new HashMap<>();
        groups.forEach((group, outcome) ->
                outcome.value().forEach(each -> commits.put(Key.of(group, each), each)));
        return commits;
    }

    /**
     * The lower offsets to which groups must follow the source. The source is read again, because
     * another process may have copied later offsets since the snapshot.
     *
     * @param own the offsets in the target
     */
    private Map<Key, Commit> movedBack(Snapshot source, Map<Key, Commit> own, Result result)
            throws IOException {
        Set<String> groups = new TreeSet<>();
        source.offsets()
                .forEach((group, commits) -> {
                    if (commits.stream()
                            .anyMatch(each -> isAhead(own.get(Key.of(group, each)), each))) {
                        groups.add(group);
                    }
                });
        Map<String, Group> listed = groups.isEmpty() ? Map.of() : targetGroups.list();
        for (String name : groups) {
            Group group = listed.get(name);
            if (group == null) {
                throw new IOException("the coordinator of group " + name + " is changing");
            }
            if (group.hasHadMembers()) {
                result.ahead().add(name);
            }
        }
        groups.removeAll(result.ahead());
        Map<Key, Commit> latest =
                byKey(sourceGroups.offsets(sourceGroups.coordinators(groups), false));
        latest.entrySet().removeIf(each -> !isAhead(own.get(each.getKey()), each.getValue()));
        return latest;
    }

    private static boolean isAhead(@Nullable Commit has, Commit original) {
        return has != null && has.offset() > original.offset();
    }

    private static boolean isCopied(Commit commit, long endOffset) {
        return commit.offset() <= endOffset;
    }

    private static boolean isOutdated(Commit has, Commit original, Commit wanted) {
        return has.offset() < wanted.offset()
                || (has.offset() == original.offset()
                        && wanted.equals(original)
                        && !has.equals(original));
    }

    /**
     * The groups that have an offset for a partition of these topics only in the target. The mirror
     * deletes no offsets, because the source also omits those that its user may not describe.
     */
    Set<String> onlyInTarget(Snapshot source, Predicate<String> topics) throws IOException {
        clusters.target().refresh();
        Map<String, NodeAddress> coordinators = new TreeMap<>();
        targetGroups
                .list()
                .forEach((name, group) -> {
                    if (options.selectsGroup(name) && !group.isShareGroup()) {
                        coordinators.put(name, group.coordinator());
                    }
                });
        Set<Key> keys = new HashSet<>(byKey(targetGroups.offsets(coordinators, false)).keySet());
        source.offsets()
                .forEach((group, commits) ->
                        commits.forEach(each -> keys.remove(Key.of(group, each))));
        return keys.stream()
                .filter(key -> topics.test(key.topic()))
                .map(Key::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void commit(NodeAddress coordinator, String group, List<Commit> commits, Result result)
            throws IOException {
        Outcome<Boolean> outcome = targetGroups.commit(coordinator, group, commits);
        if (outcome.hasFailed()) {
            result.rejected().put(group, outcome.reason());
        } else if (!outcome.value()) {
            result.active().add(group);
        }
    }

    /**
     * Offsets and deletions refer to topics by name. They apply only to those that the source has
     * not recreated, and that the target has not promoted or recreated.
     */
    private List<PartitionCopies.View> current(List<PartitionCopies.View> views)
            throws IOException {
        Layout source = clusters.source().refresh();
        Set<UUID> mirrored =
                MirroredTopic.allIn(clusters.router().refresh()).stream()
                        .filter(topic -> !topic.isPromoted() && topic.in(source) != null)
                        .map(topic -> topic.image().id())
                        .collect(Collectors.toSet());
        return views.stream()
                .filter(each ->
                        !each.isStopped()
                                && each.offset() >= 0
                                && mirrored.contains(each.target().topicId()))
                .toList();
    }

    /**
     * @param before the partitions as they were before the groups were read
     */
    void moveStarts(List<PartitionCopies.View> before) throws IOException {
        // The offsets of internal topics have no meaning to clients.
        List<PartitionCopies.View> due =
                before.stream()
                        .filter(each ->
                                startOf(each) > each.targetStart()
                                        && !StateTopics.contains(each.target().topic()))
                        .toList();
        Map<NodeAddress, Map<PartitionRef, Long>> byLeader = new LinkedHashMap<>();
        String failure = null;
        for (PartitionCopies.View view : due.isEmpty() ? due : current(due)) {
            Leader leader = clusters.router().leaderOf(view.target());
            if (leader == null) {
                failure = view.target() + " has no leader";
            } else {
                byLeader.computeIfAbsent(leader.address(), _ -> new LinkedHashMap<>())
                        .put(view.target(), startOf(view));
            }
        }
        for (var leader : byLeader.entrySet()) {
            for (var each :
                    clusters.router()
                            .requests()
                            .deleteBefore(leader.getKey(), leader.getValue(), DELETE_TIMEOUT_MS)
                            .entrySet()) {
                if (each.getValue().hasFailed()) {
                    failure = each.getKey() + " reports " + each.getValue().reason();
                } else {
                    copies.onStartMoved(each.getKey(), each.getValue().value());
                }
            }
        }
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    private static long startOf(PartitionCopies.View view) {
        return Math.min(view.sourceStart(), view.offset());
    }
}
