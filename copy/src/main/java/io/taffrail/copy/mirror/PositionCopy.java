package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.copy.kafka.Groups;
import io.taffrail.copy.kafka.Groups.Group;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PartitionRef;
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
     * @param unreadable the reason for each group whose offsets the source does not return
     * @param delays a sentence for each group with a retriable error
     */
    record Snapshot(
            long readMs,
            Map<String, List<Commit>> offsets,
            Set<String> active,
            Map<String, String> unreadable,
            List<String> delays) {}

    /** What has become of the groups of a snapshot. */
    static final class Result {
        /** They keep a higher offset, because they have had members in the target. */
        final Set<String> ahead = new TreeSet<>();

        /** They keep a lower one, because they have members there. */
        final Set<String> active = new TreeSet<>();

        /** They are at the end of a copy, because their offset is beyond it. */
        final Set<String> limited = new TreeSet<>();

        private final List<String> problems = new ArrayList<>();
        private final List<String> delays = new ArrayList<>();
        private long copiedUpToMs;

        private Result(Snapshot source) {
            copiedUpToMs = source.readMs();
            delays.addAll(source.delays());
            source.unreadable().forEach((group, why) -> problems.add(problem(group, why)));
        }

        private void onFailure(String group, Outcome<?> outcome) {
            if (outcome.isRetriable()) {
                delays.add(omission(group, outcome.reason()));
            } else {
                problems.add(problem(group, outcome.reason()));
            }
        }

        Round round() {
            return new Round(copiedUpToMs, problems, delays);
        }
    }

    static String omission(String group, String why) {
        return "The offsets of group %s are not copied: %s".formatted(group, why);
    }

    static String problem(String group, String why) {
        return omission(group, why)
                + " Grant the permission, or add --exclude-groups "
                + group
                + ".";
    }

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
        long readMs = clusters.run().nowMs();
        Map<String, Group> listed = sourceGroups.list();
        Map<String, NodeAddress> coordinators = new TreeMap<>();
        listed.forEach((name, group) -> {
            if (options.selectsGroup(name) && name.isEmpty()) {
                clusters.notes()
                        .add(
                                "The group with the empty id is not copied, because Taffrail has none. Give its consumers a group.id.");
            } else if (options.selectsGroup(name) && !group.isShareGroup()) {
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
                            targetGroups.list().entrySet().stream()
                                    .filter(each -> !each.getValue().isShareGroup())
                                    .map(Map.Entry::getKey)
                                    .filter(name ->
                                            options.selectsGroup(name) && !listed.containsKey(name))
                                    .toList()));
        }
        Map<String, List<Commit>> offsets = new TreeMap<>();
        Map<String, String> unreadable = new TreeMap<>();
        List<String> delays = new ArrayList<>();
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
                    if (outcome.isRetriable()) {
                        delays.add(omission(group, outcome.reason()));
                    } else if (outcome.hasFailed() && listed.containsKey(group)) {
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
        return new Snapshot(readMs, offsets, active, unreadable, delays);
    }

    /** An error of one group does not affect the others. */
    Result commit(Snapshot source) throws IOException {
        var result = new Result(source);
        if (source.offsets().isEmpty()) {
            return result;
        }
        Map<String, NodeAddress> coordinators = coordinatorsInTarget(source, result);
        var existing = targetGroups.offsets(coordinators, false);
        var ends = new CopiedEnds(clusters, copies.views(), source.readMs());
        Map<Key, Commit> own = byKey(existing);
        Map<Key, Commit> movedBack = movedBack(source, own, result);
        for (var entry : existing.entrySet()) {
            String group = entry.getKey();
            if (entry.getValue().hasFailed()) {
                result.onFailure(group, entry.getValue());
                continue;
            }
            List<Commit> commits = new ArrayList<>();
            for (Commit read : source.offsets().getOrDefault(group, List.of())) {
                Key key = Key.of(group, read);
                Commit original = movedBack.getOrDefault(key, read);
                Long endOffset =
                        ends.endFor(original.topic(), original.partition(), original.offset());
                if (endOffset == null) {
                    continue;
                }
                Commit wanted = original;
                if (!isCopied(original, endOffset)) {
                    wanted = new Commit(original.topic(), original.partition(), endOffset, "");
                    result.limited.add(group);
                }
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
        result.copiedUpToMs = ends.copiedUpToMs();
        return result;
    }

    /** Like {@link #commit}, but it changes nothing, and finds only the groups that are ahead. */
    Result preview(Snapshot source) throws IOException {
        var result = new Result(source);
        movedBack(
                source,
                byKey(targetGroups.offsets(coordinatorsInTarget(source, result), false)),
                result);
        return result;
    }

    private Map<String, NodeAddress> coordinatorsInTarget(Snapshot source, Result result)
            throws IOException {
        clusters.target().refresh();
        Map<String, NodeAddress> coordinators = new TreeMap<>();
        targetGroups
                .find(source.offsets().keySet())
                .forEach((group, outcome) -> {
                    if (outcome.hasFailed()) {
                        result.onFailure(group, outcome);
                    } else {
                        coordinators.put(group, outcome.value());
                    }
                });
        return coordinators;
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
                result.ahead.add(name);
            }
        }
        groups.removeAll(result.ahead);
        Map<Key, Commit> latest =
                byKey(
                        Groups.orThrowIfRetriable(
                                sourceGroups.offsets(sourceGroups.coordinators(groups), false)));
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
        Set<Key> keys =
                new HashSet<>(
                        byKey(Groups.orThrowIfRetriable(targetGroups.offsets(coordinators, false)))
                                .keySet());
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
            result.onFailure(group, outcome);
        } else if (!outcome.value()) {
            result.active.add(group);
        }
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
        for (PartitionCopies.View view :
                due.isEmpty() ? due : CopiedEnds.currentOf(clusters, due)) {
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
