package io.taffrail.backup.mirror;

import io.taffrail.backup.kafka.Administration.Commit;
import io.taffrail.backup.kafka.Groups;
import io.taffrail.backup.kafka.Groups.Group;
import io.taffrail.backup.kafka.Leader;
import io.taffrail.backup.kafka.Outcome;
import io.taffrail.backup.kafka.PartitionRef;
import io.taffrail.backup.kafka.PublicCluster.Layout;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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

/**
 * Copies the offsets of groups and the log start offsets. Used by one thread.
 *
 * <p>The start offsets are read first and applied last, because an application commits records
 * before it deletes them. An offset moves only forward, unless it was seen to move back in the
 * source: a higher one in the target may be the work of a consumer there.
 */
final class PositionCopy {

    private static final int DELETE_TIMEOUT_MS = 1_500;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final PartitionCopies copies;
    private final Groups sourceGroups;
    private final Groups targetGroups;

    /** The source's offsets as they were last copied. */
    private Map<Key, Long> previous = Map.of();

    /**
     * The groups of the source at one time.
     *
     * @param active those with members
     * @param unreadable the reason for each group whose offsets could not be read
     */
    record Snapshot(
            Map<String, List<Commit>> offsets,
            Set<String> active,
            Map<String, String> unreadable) {}

    /**
     * @param ahead the groups that keep a higher offset in the target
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
     *     committed, and of the target's groups whose coordinator is changing in the source
     */
    Snapshot read(Predicate<String> topics, boolean isFinal) throws IOException {
        Map<String, Group> listed = sourceGroups.list();
        Map<String, NodeAddress> coordinators = new TreeMap<>();
        Set<String> active = new TreeSet<>();
        listed.forEach((name, group) -> {
            if (options.selectsGroup(name) && group.isShareGroup()) {
                clusters.notes()
                        .add("The progress of share group %s is not copied.".formatted(name));
            } else if (options.selectsGroup(name)) {
                coordinators.put(name, group.coordinator());
                if (group.hasMembers()) {
                    active.add(name);
                }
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
        active.retainAll(offsets.keySet());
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
        Map<Key, Long> copied = new HashMap<>();
        for (var entry : existing.entrySet()) {
            String group = entry.getKey();
            if (entry.getValue().hasFailed()) {
                result.rejected().put(group, entry.getValue().reason());
                continue;
            }
            Map<Key, Commit> own = new HashMap<>();
            entry.getValue().value().forEach(each -> own.put(Key.of(group, each), each));
            List<Commit> commits = new ArrayList<>();
            for (Commit original : source.offsets().getOrDefault(group, List.of())) {
                Key key = Key.of(group, original);
                Long endOffset = ends.get(List.of(original.topic(), original.partition()));
                if (endOffset == null) {
                    continue;
                }
                copied.put(key, original.offset());
                Commit wanted =
                        isCopied(original, endOffset)
                                ? original
                                : new Commit(original.topic(), original.partition(), endOffset, "");
                Commit has = own.get(key);
                if (has == null || isOutdated(key, has, original, wanted)) {
                    commits.add(wanted);
                } else if (has.offset() > wanted.offset()) {
                    result.ahead().add(group);
                }
            }
            if (!commits.isEmpty()) {
                commit(Objects.requireNonNull(coordinators.get(group)), group, commits, result);
            }
        }
        previous = copied;
        return result;
    }

    private static boolean isCopied(Commit commit, long endOffset) {
        return commit.offset() <= endOffset;
    }

    private boolean isOutdated(Key key, Commit has, Commit original, Commit wanted) {
        boolean wasReset =
                has.offset() > original.offset() && has.offset() <= previous.getOrDefault(key, -1L);
        return wasReset
                || has.offset() < wanted.offset()
                || (has.offset() == original.offset()
                        && wanted.equals(original)
                        && !has.equals(original));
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
