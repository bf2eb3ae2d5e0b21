package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.SchemaIdMargin;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes mirrored topics writable. Nothing but the last step is irreversible, and that step is
 * complete for each topic by itself, so an interrupted promotion can be repeated.
 */
public final class Promotion {

    private static final long POLL_MS = 20;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final Run run;

    /** What the source's clients can change. */
    private record Activity(Map<PartitionRef, Long> ends, PositionCopy.Snapshot groups) {}

    public Promotion(
            Connections source,
            Connections target,
            MirrorOptions options,
            Run run,
            Consumer<String> notes) {
        this.clusters = Clusters.of(source, target, run, notes);
        this.options = options;
        this.run = run;
    }

    /**
     * Copies what is left, and promotes the topics if their clients have stopped in the source. It
     * does not need a running mirror.
     *
     * @param idleMs how long the source must have been unchanged
     * @return the topics that it has promoted; empty if an earlier command has promoted all
     */
    public List<String> promote(long idleMs, int workers, boolean isDryRun) {
        run.progress().begin("checking the source", 0);
        Router.Metadata target = clusters.connect();
        Layout source = clusters.source().layout();
        List<MirroredTopic> selected =
                MirroredTopic.allIn(target).stream()
                        .filter(topic -> topic.isFrom(source) && options.selects(topic.name()))
                        .toList();
        requireAny(selected, options, "from cluster " + source.clusterId());
        List<MirroredTopic> topics =
                selected.stream().filter(topic -> !topic.isPromoted()).toList();
        Set<String> names =
                topics.stream()
                        .map(MirroredTopic::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (topics.isEmpty()) {
            new Fence(clusters.router(), clusters.notes()).await(selected);
            return List.of();
        }
        Set<String> others = unmirrored(source, options, selected);
        if (!others.isEmpty()) {
            clusters.notes()
                    .add(
                            "These topics of the source are not mirrored: %s."
                                    .formatted(Names.listed(others)));
        }
        var tasks = new Tasks(run, clusters.notes());
        try (var copier = new Copier(clusters, target, names::contains, workers, tasks)) {
            var positions = new PositionCopy(clusters, options, copier.copies());
            Activity first = read(topics, positions);
            long idleUntilMs = run.stopwatchMs() + idleMs;
            requireIdle(first, first);
            if (!isDryRun) {
                copier.start();
            }
            while (run.stopwatchMs() < idleUntilMs && !tasks.isStopped()) {
                tasks.pause(idleUntilMs - run.stopwatchMs());
            }
            requireIdle(first, read(topics, positions));
            note(
                    "These groups have offsets that the source does not have: %s. If the source has deleted them, move the groups with `taffrail group reset`.",
                    clusters.target()
                            .retry(
                                    "read the groups of the target",
                                    () -> positions.onlyInTarget(first.groups(), names::contains)));
            if (isDryRun) {
                TopicStatus.readOf(clusters.router(), topics, Map.of(), run)
                        .forEach(each -> each.problems().forEach(clusters.notes()::add));
                return List.copyOf(names);
            }
            awaitCopy(copier.copies(), first.ends(), tasks);
            copyRest(copier.copies(), positions, first.groups());
            Activity last = read(topics, positions);
            requireIdle(first, last);
            run.progress().begin("promoting", 0);
            var fence = new Fence(clusters.router(), clusters.notes());
            fence.promote(topics);
            tasks.stop();
            fence.await(selected);
            return List.copyOf(names);
        }
    }

    static void requireAny(List<MirroredTopic> topics, MirrorOptions options, String origin) {
        List<String> unmatched =
                options.unmatched(topics.stream().map(MirroredTopic::name).toList());
        if (topics.isEmpty() || !unmatched.isEmpty()) {
            throw new CopyException(
                    "The target has no topic%s that is mirrored %s. List them with `taffrail mirror status`.",
                    unmatched.isEmpty() ? "" : " " + Names.listed(unmatched), origin);
        }
    }

    /** The selected topics of the source that have no copy. */
    static Set<String> unmirrored(
            Layout source, MirrorOptions options, List<MirroredTopic> mirrored) {
        Set<String> others = new TreeSet<>(source.topics().keySet());
        others.removeIf(name -> TopicPlan.isInternal(name) || !options.selects(name));
        mirrored.forEach(topic -> others.remove(topic.name()));
        return others;
    }

    private void note(String format, Set<String> names) {
        if (!names.isEmpty()) {
            clusters.notes().add(format.formatted(String.join(", ", names)));
        }
    }

    private Activity read(List<MirroredTopic> topics, PositionCopy positions) {
        Layout source = clusters.source().awaitLayout();
        List<PartitionRef> partitions = new ArrayList<>();
        Set<String> names = new HashSet<>();
        Set<String> problems = new LinkedHashSet<>();
        for (MirroredTopic topic : topics) {
            names.add(topic.name());
            PublicCluster.Topic original = topic.in(source);
            if (original != null) {
                IntStream.range(0, original.partitions())
                        .mapToObj(original::partition)
                        .forEach(partitions::add);
            } else {
                problems.add(
                        TopicStatus.describe(
                                PartitionRef.allOf(topic.image()).getFirst(),
                                Objects.requireNonNull(topic.problemIn(source))));
            }
        }
        requireNone(problems);
        PositionCopy.Snapshot groups =
                clusters.source()
                        .retry("read the groups of the source", () -> readGroups(positions, names));
        return new Activity(clusters.source().offsets(partitions, Logs.LATEST), groups);
    }

    /** The offsets of an active group need not become stable, and do not matter. */
    private static PositionCopy.Snapshot readGroups(PositionCopy positions, Set<String> topics)
            throws IOException {
        PositionCopy.Snapshot groups = positions.read(topics::contains, false);
        return groups.active().isEmpty() ? positions.read(topics::contains, true) : groups;
    }

    private static void requireNone(Collection<String> problems) {
        if (!problems.isEmpty()) {
            throw new CopyException(
                    "Nothing was promoted, because these copies are not complete. Leave their topics out with --exclude, or promote them as they are with --force.%n  %s",
                    problems.stream().limit(10).collect(Collectors.joining("\n  ")));
        }
    }

    private void requireIdle(Activity before, Activity after) {
        Map<PartitionRef, Long> stable =
                clusters.source().offsets(after.ends().keySet(), Logs.STABLE);
        Set<String> written = new TreeSet<>();
        Set<String> open = new TreeSet<>();
        after.ends()
                .forEach((partition, end) -> {
                    if (!end.equals(before.ends().get(partition))) {
                        written.add(partition.topic());
                    } else if (stable.getOrDefault(partition, end) < end) {
                        open.add(partition.topic());
                    }
                });
        Set<String> groups = new TreeSet<>(after.groups().active());
        after.groups()
                .offsets()
                .forEach((group, offsets) -> {
                    if (!offsets.equals(before.groups().offsets().get(group))) {
                        groups.add(group);
                    }
                });
        List<String> reasons = new ArrayList<>();
        addReason(reasons, "These topics are being written: %s.", written);
        addReason(reasons, "These topics have open transactions: %s.", open);
        addReason(
                reasons,
                "These groups have members or are committing: %s. A member that has not left its group remains until its session expires.",
                groups);
        addReason(
                reasons,
                "The offsets of these groups cannot be read: %s. Grant the permission, or select others with --groups.",
                after.groups().unreadable().keySet());
        if (!reasons.isEmpty()) {
            throw new CopyException(
                    "Nothing was promoted, because the source is still in use. Stop its clients and retry.%n  %s",
                    String.join("\n  ", reasons));
        }
    }

    private static void addReason(List<String> reasons, String format, Set<String> names) {
        if (!names.isEmpty()) {
            reasons.add(format.formatted(String.join(", ", names)));
        }
    }

    private void awaitCopy(
            PartitionCopies copies, Map<PartitionRef, Long> sourceEnds, Tasks tasks) {
        Map<List<Object>, Long> ends = new HashMap<>();
        sourceEnds.forEach((each, end) -> ends.put(List.of(each.topic(), each.number()), end));
        long advancedMs = run.stopwatchMs();
        for (long bytes = -1; ; tasks.pause(POLL_MS)) {
            tasks.throwIfFailed();
            List<PartitionCopies.View> views = copies.views();
            requireNone(
                    problemsOf(views.stream().filter(PartitionCopies.View::isStopped).toList()));
            List<PartitionCopies.View> open =
                    views.stream()
                            .filter(each ->
                                    !isComplete(
                                            each,
                                            ends.getOrDefault(
                                                    List.of(
                                                            each.target().topic(),
                                                            each.target().number()),
                                                    0L)))
                            .toList();
            if (open.isEmpty() && views.size() >= ends.size()) {
                problemsOf(views).forEach(clusters.notes()::add);
                return;
            }
            long copiedBytes = run.progress().status().bytes();
            advancedMs = copiedBytes == bytes ? advancedMs : run.stopwatchMs();
            bytes = copiedBytes;
            if (run.stopwatchMs() - advancedMs > run.limits().timeoutMs()) {
                Set<String> problems = problemsOf(open);
                requireNone(
                        problems.isEmpty()
                                ? List.of(
                                        "The copy of %d partitions has not advanced."
                                                .formatted(
                                                        Math.max(
                                                                open.size(),
                                                                ends.size() - views.size())))
                                : problems);
            }
        }
    }

    private static boolean isComplete(PartitionCopies.View view, long sourceEndOffset) {
        return view.isSettled() && view.offset() >= sourceEndOffset;
    }

    private static Set<String> problemsOf(List<PartitionCopies.View> views) {
        Set<String> problems = new LinkedHashSet<>();
        for (PartitionCopies.View view : views) {
            Problem problem = view.problem();
            if (problem != null) {
                problems.add(TopicStatus.describe(view.target(), problem));
            }
        }
        return problems;
    }

    private void copyRest(
            PartitionCopies copies, PositionCopy positions, PositionCopy.Snapshot groups) {
        Router router = clusters.router();
        PositionCopy.Result result =
                router.retry("copy the offsets of the groups", () -> positions.commit(groups));
        requireNone(
                result.rejected().entrySet().stream()
                        .map(each ->
                                "The target rejects the offsets of group %s: %s"
                                        .formatted(each.getKey(), each.getValue()))
                        .toList());
        note(
                "These groups have members in the target, and keep their offsets there: %s.",
                result.active());
        note(
                "These groups have had members in the target, and keep offsets that are higher than in the source: %s. To move them, use `taffrail group reset`.",
                result.ahead());
        router.retry(
                "copy the log start offsets, ACLs and quotas",
                () -> {
                    positions.moveStarts(copies.views());
                    if (options.withAcls()) {
                        new AccessCopy(clusters).copy(false);
                    }
                    return true;
                });
    }

    /**
     * Promotes the topics as they are, without the source.
     *
     * @return how far each topic had come; empty if an earlier command has promoted all
     */
    public static List<TopicStatus> force(
            Connections target,
            MirrorOptions options,
            Run run,
            Consumer<String> notes,
            boolean isDryRun) {
        var router = new Router(target, run);
        List<MirroredTopic> selected =
                MirroredTopic.allIn(router.metadata()).stream()
                        .filter(topic -> options.selects(topic.name()))
                        .toList();
        requireAny(selected, options, "from any cluster");
        List<MirroredTopic> topics =
                selected.stream().filter(topic -> !topic.isPromoted()).toList();
        Map<PartitionRef, Long> ends = Map.of();
        if (!isDryRun) {
            topics.stream()
                    .filter(topic -> topic.name().equals(StateTopics.SCHEMAS))
                    .forEach(topic -> reserveSchemaIds(router, topic, run));
            var fence = new Fence(router, new Notes(notes));
            fence.promote(topics);
            ends = fence.await(selected);
        }
        try {
            return TopicStatus.readOf(router, topics, ends, run);
        } catch (CopyException e) {
            notes.accept("It is not known what may be missing. " + e.getMessage());
            Map<PartitionRef, Long> known = ends;
            return topics.stream()
                    .map(topic -> TopicStatus.of(topic, null, known, run.nowMs()))
                    .toList();
        }
    }

    /**
     * Copied records can refer to schemas that were not copied. New ones must not get their ids.
     */
    private static void reserveSchemaIds(Router router, MirroredTopic schemas, Run run) {
        var logs = new Logs(router);
        var margin = new SchemaIdMargin();
        PartitionRef partition = PartitionRef.allOf(schemas.image()).getFirst();
        long offset = 0;
        long endOffset = logs.restore(partition, ByteBuffer.allocate(0));
        do {
            while (offset < endOffset) {
                Chunk chunk =
                        Chunk.of(
                                partition,
                                logs.fetch(partition, offset, -1, run.limits().objectBytes()),
                                offset);
                chunk.records().forEach(margin::add);
                offset = chunk.endOffset();
            }
            endOffset = logs.restore(partition, margin.batchAt(offset, run.nowMs()));
            // A running mirror may have taken that offset.
        } while (endOffset != offset + 1);
    }
}
