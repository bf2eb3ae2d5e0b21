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
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the offsets of groups and the log start offsets. Used by one thread.
 *
 * <p>The start offsets are read first and applied last, because an application commits records
 * before it deletes them. A group equals its original, also after a rewind or a deletion. The
 * exception is a group of Kafka that has had members in the target: it has moved early, and goes
 * only forward.
 */
final class PositionCopy {

    private static final int DELETE_TIMEOUT_MS = 1_500;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final PartitionCopies copies;
    private final Marks marks;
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
            Predicate<String> topics,
            Map<String, List<Commit>> offsets,
            Set<String> active,
            Map<String, String> unreadable,
            List<String> delays) {}

    /** What has become of the groups of a snapshot. */
    static final class Result {
        /** They keep a higher offset, because they have had members in the target. */
        final Set<String> ahead = new TreeSet<>();

        /** They keep their offsets, because they have members there. */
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

        /** A group that does not exist has no offsets. */
        private <T> Map<String, T> successes(Map<String, Outcome<T>> outcomes) {
            Map<String, T> values = new TreeMap<>();
            outcomes.forEach((group, outcome) -> {
                if (outcome.hasFailed() && !outcome.isUnknownGroup()) {
                    onFailure(group, outcome);
                } else {
                    values.put(group, outcome.value());
                }
            });
            return values;
        }

        /** Returns whether the target has made the change. */
        private boolean onChange(String group, Outcome<Boolean> outcome) {
            if (outcome.hasFailed()) {
                onFailure(group, outcome);
            } else if (!outcome.value()) {
                delays.add(omission(group, "a member has joined it in the target."));
            }
            return !outcome.hasFailed() && outcome.value();
        }

        /** Names the groups that will not continue at the offsets of the source. */
        void describe(Notes notes) {
            notes.add(
                    "These groups have members in the target, and keep their offsets there: %s.",
                    active);
            notes.add(
                    "These groups have had members in the target, and keep offsets that are higher than in the source: %s. To move them, use `taffrail group reset`.",
                    ahead);
            notes.add(
                    "These groups have offsets beyond the end of a partition, and continue at its end instead of applying auto.offset.reset: %s. To move them, use `taffrail group reset`.",
                    limited);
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

    PositionCopy(Clusters clusters, MirrorOptions options, PartitionCopies copies, StatusLog log) {
        this.marks = new Marks(log, clusters);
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
        return new Snapshot(readMs, topics, offsets, active, unreadable, delays);
    }

    /**
     * One group in both clusters.
     *
     * @param own all its offsets in the target
     * @param original its offsets in the source
     * @param isExact whether those were read after the target's, so that it may follow them
     *     backward
     */
    private record Pair(
            String name,
            NodeAddress coordinator,
            @Nullable Group inTarget,
            List<Commit> own,
            List<Commit> original,
            boolean isExact) {

        /** The offsets that only the target has. */
        Stream<Commit> surplus() {
            Map<Key, Commit> originals = byKey(name, original);
            return own.stream().filter(each -> !originals.containsKey(Key.of(name, each)));
        }

        boolean anyMatch(
                Predicate<String> topics, BiPredicate<@Nullable Commit, Commit> ownAndOriginal) {
            Map<Key, Commit> has = byKey(name, own);
            return original.stream()
                    .anyMatch(each ->
                            topics.test(each.topic())
                                    && ownAndOriginal.test(has.get(Key.of(name, each)), each));
        }
    }

    static String markOf(String group) {
        return "offsets " + group;
    }

    /** Like {@link #commit}, but it changes nothing. */
    Result check(Snapshot source) throws IOException {
        var result = new Result(source);
        compare(source, result);
        return result;
    }

    /** An error of one group does not affect the others. */
    Result commit(Snapshot source) throws IOException {
        var result = new Result(source);
        List<Pair> pairs = compare(source, result);
        if (pairs.isEmpty()) {
            return result;
        }
        // After both clusters are read, so that no work after a promotion is taken for a
        // difference.
        var ends = new CopiedEnds(clusters, copies.views(), source.readMs());
        marks.add(pairs.stream().map(pair -> markOf(pair.name())).toList());
        for (Pair pair : pairs) {
            List<Commit> commits = commitsOf(pair, source.topics(), ends, result);
            if (!commits.isEmpty()) {
                result.onChange(
                        pair.name(), targetGroups.commit(pair.coordinator(), pair.name(), commits));
            }
            if (pair.isExact()) {
                deleteSurplus(pair, ends, result);
            }
        }
        result.copiedUpToMs = ends.copiedUpToMs();
        return result;
    }

    /** Returns the groups that can follow the source, and adds the others to the result. */
    private List<Pair> compare(Snapshot source, Result result) throws IOException {
        boolean isStandby = clusters.source().isTaffrail();
        List<Pair> pairs = new ArrayList<>();
        List<Pair> backward = new ArrayList<>();
        for (Pair pair : readTarget(source, result)) {
            boolean hasMembers = pair.inTarget() instanceof Group group && group.hasMembers();
            boolean hasMoved =
                    !isStandby && pair.inTarget() instanceof Group group && group.hasHadMembers();
            boolean isAhead = pair.anyMatch(source.topics(), PositionCopy::isAhead);
            boolean hasSurplus = pair.surplus().map(Commit::topic).anyMatch(source.topics());
            boolean differs =
                    hasSurplus
                            || pair.anyMatch(
                                    source.topics(),
                                    (has, original) ->
                                            has == null || has.offset() != original.offset());
            boolean isKept = hasMembers ? differs : hasMoved && isAhead;
            if (isKept && (isStandby || source.active().contains(pair.name()))) {
                result.problems.add(
                        omission(
                                pair.name(),
                                (hasMembers
                                                ? "it has members in the target. Stop them"
                                                : "it is in use in the source, but has read further in the target. Delete it there")
                                        + ", or add --exclude-groups "
                                        + pair.name()
                                        + "."));
            } else if (isKept) {
                (hasMembers ? result.active : result.ahead).add(pair.name());
            }
            if (!hasMembers) {
                boolean isEmpty = pair.own().isEmpty() && pair.original().isEmpty();
                (!hasMoved && (isAhead || hasSurplus || isEmpty) ? backward : pairs).add(pair);
            }
        }
        pairs.addAll(readAgain(backward, result));
        return pairs;
    }

    /** The source's groups, and the earlier copies. */
    private List<Pair> readTarget(Snapshot source, Result result) throws IOException {
        clusters.target().refresh();
        Map<String, Group> listed = targetGroups.list();
        Set<String> names = new TreeSet<>(source.offsets().keySet());
        listed.forEach((name, group) -> {
            if (!group.isShareGroup()
                    && options.selectsGroup(name)
                    && marks.has(markOf(name))
                    && !source.unreadable().containsKey(name)) {
                names.add(name);
            } else if (group.isShareGroup() && names.remove(name)) {
                result.problems.add(
                        omission(
                                name,
                                "the target has a queue of that name. Delete that group, or add --exclude-groups "
                                        + name
                                        + "."));
            }
        });
        Map<String, NodeAddress> coordinators = result.successes(targetGroups.find(names));
        List<Pair> pairs = new ArrayList<>();
        result.successes(targetGroups.offsets(coordinators, false))
                .forEach((name, own) -> {
                    if (own.isEmpty() || listed.containsKey(name)) {
                        pairs.add(
                                new Pair(
                                        name,
                                        Objects.requireNonNull(coordinators.get(name)),
                                        listed.get(name),
                                        own,
                                        source.offsets().getOrDefault(name, List.of()),
                                        false));
                    } else {
                        result.delays.add(omission(name, "its coordinator is changing."));
                    }
                });
        return pairs;
    }

    /**
     * Another process may have copied later offsets since the snapshot. Unlike a listing, a request
     * by name also tells a deleted group from one that the user may not describe.
     */
    private List<Pair> readAgain(List<Pair> pairs, Result result) throws IOException {
        var outcomes =
                sourceGroups.offsets(
                        result.successes(
                                sourceGroups.find(pairs.stream().map(Pair::name).toList())),
                        false);
        Map<String, List<Commit>> latest = result.successes(outcomes);
        return pairs.stream()
                .filter(pair -> latest.containsKey(pair.name()))
                .map(pair ->
                        new Pair(
                                pair.name(),
                                pair.coordinator(),
                                pair.inTarget(),
                                pair.own(),
                                notBeyond(pair, Objects.requireNonNull(latest.get(pair.name()))),
                                true))
                .toList();
    }

    /**
     * Only the snapshot's offsets have waited for their output, so a later one moves no group
     * forward.
     */
    private static List<Commit> notBeyond(Pair pair, List<Commit> latest) {
        Map<Key, Commit> limits = byKey(pair.name(), pair.own());
        pair.original()
                .forEach(each ->
                        limits.merge(
                                Key.of(pair.name(), each),
                                each,
                                (has, read) -> isAhead(has, read) ? has : read));
        return latest.stream()
                .flatMap(each ->
                        Stream.ofNullable(limits.get(Key.of(pair.name(), each)))
                                .map(limit -> isAhead(each, limit) ? limit : each))
                .toList();
    }

    private static List<Commit> commitsOf(
            Pair pair, Predicate<String> topics, CopiedEnds ends, Result result) {
        Map<Key, Commit> own = byKey(pair.name(), pair.own());
        List<Commit> commits = new ArrayList<>();
        for (Commit original : pair.original()) {
            Long endOffset =
                    topics.test(original.topic())
                            ? ends.endFor(original.topic(), original.partition(), original.offset())
                            : null;
            if (endOffset == null) {
                continue;
            }
            Commit wanted = original;
            if (!isCopied(original, endOffset)) {
                wanted = new Commit(original.topic(), original.partition(), endOffset, "");
                result.limited.add(pair.name());
            }
            Commit has = own.get(Key.of(pair.name(), original));
            if (has == null
                    || isOutdated(has, original, wanted)
                    || (pair.isExact() && isAhead(has, original))) {
                commits.add(wanted);
            }
        }
        return commits;
    }

    private void deleteSurplus(Pair pair, CopiedEnds ends, Result result) throws IOException {
        List<Commit> surplus =
                pair.surplus().filter(each -> ends.has(each.topic(), each.partition())).toList();
        if (pair.original().isEmpty() && surplus.equals(pair.own())) {
            if (result.onChange(
                    pair.name(), targetGroups.delete(pair.coordinator(), pair.name()))) {
                marks.delete(List.of(markOf(pair.name())));
            }
        } else if (!surplus.isEmpty()) {
            result.onChange(
                    pair.name(),
                    targetGroups.deleteOffsets(pair.coordinator(), pair.name(), surplus));
        }
    }

    private static Map<Key, Commit> byKey(String group, List<Commit> commits) {
        Map<Key, Commit> found = new HashMap<>();
        commits.forEach(each -> found.put(Key.of(group, each), each));
        return found;
    }

    private static Map<Key, Commit> byKey(Map<String, Outcome<List<Commit>>> groups) {
        Map<Key, Commit> commits = new HashMap<>();
        groups.forEach((group, outcome) ->
                outcome.value().forEach(each -> commits.put(Key.of(group, each), each)));
        return commits;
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

    /** The groups that have an offset for a partition of these topics only in the target. */
    Set<String> onlyInTarget(Snapshot source, Predicate<String> topics) throws IOException {
        clusters.target().refresh();
        Map<String, NodeAddress> coordinators = new TreeMap<>();
        targetGroups
                .list()
                .forEach((name, group) -> {
                    if (options.selectsGroup(name)
                            && !group.isShareGroup()
                            && !marks.has(markOf(name))) {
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
