package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.runtime.Moment;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Copies a cluster continuously. All of its state is in the target, so it can be killed at any
 * time.
 */
public final class Mirror {

    private static final long POSITIONS_MS = 1_000;
    private static final long ACCESS_MS = 10_000;

    /** How long the offsets of groups wait for the records that were written before them. */
    private static final long RECORDS_FIRST_MS = 5_000;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final int workers;
    private final Run run;
    private final Tasks tasks;

    /**
     * @param action {@code create}, {@code continue} or {@code skip}
     * @param records an upper limit of those that are still to be copied
     */
    public record PlannedTopic(
            String name, String action, int partitions, int replicas, long records) {}

    /** What a mirror would copy. */
    public record Plan(List<PlannedTopic> topics, int groups, int acls, int quotas) {}

    /**
     * @param workers how many fetches and writes can be in progress
     * @param notes receives what the operator must know, as sentences, on any thread
     */
    public Mirror(
            Connections source,
            Connections target,
            MirrorOptions options,
            int workers,
            Run run,
            Consumer<String> notes) {
        this.clusters = Clusters.of(source, target, run, notes);
        this.options = options;
        this.workers = workers;
        this.run = run;
        this.tasks = new Tasks(run, clusters.notes());
    }

    /** Returns after {@link #stop}. It throws only if it cannot start. */
    public void run() {
        Router.Metadata target = connect();
        try (var copier = new Copier(clusters, target, options::copies, workers, tasks)) {
            copier.start();
            var positions = new PositionCopy(clusters, options, copier.copies());
            tasks.repeat(
                    "copy the positions",
                    POSITIONS_MS,
                    () -> copyPositions(positions, copier.copies()));
            var access = new AccessCopy(clusters);
            tasks.repeat(
                    "copy ACLs and quotas",
                    ACCESS_MS,
                    () -> {
                        // After the last promotion, they belong to the target's operators.
                        if (options.withAcls() && !copier.copies().views().isEmpty()) {
                            access.copy(false);
                        }
                    });
            while (!tasks.isStopped()) {
                tasks.pause(ACCESS_MS);
            }
        }
        tasks.throwIfFailed();
    }

    /** Any thread can call it. */
    public void stop() {
        tasks.stop();
    }

    private Router.Metadata connect() {
        Router.Metadata target = clusters.connect();
        Layout source = clusters.source().layout();
        options.unmatched(source.topics().keySet())
                .forEach(pattern ->
                        clusters.notes()
                                .add(
                                        "--topics %s matches no topic of the source."
                                                .formatted(pattern)));
        boolean hasBegun =
                MirroredTopic.allIn(target).stream().anyMatch(topic -> topic.isFrom(source));
        if (!hasBegun
                && options.copies(StateTopics.SCHEMAS)
                && source.topics().containsKey(StateTopics.SCHEMAS)
                && target.image().topic(StateTopics.SCHEMAS) != null) {
            throw new CopyException(
                    "Both clusters have schemas, so a schema id can mean another schema in the target. Use a new target, or import the source's schemas with their ids and add --exclude %s.",
                    StateTopics.SCHEMAS);
        }
        return target;
    }

    private void copyPositions(PositionCopy positions, PartitionCopies copies) throws IOException {
        List<PartitionCopies.View> before = copies.views();
        Set<String> topics =
                before.stream().map(each -> each.target().topic()).collect(Collectors.toSet());
        if (topics.isEmpty()) {
            return;
        }
        try {
            copyGroups(positions, copies, topics);
        } finally {
            // Nothing else frees the target's disks.
            positions.moveStarts(before);
        }
    }

    private void copyGroups(PositionCopy positions, PartitionCopies copies, Set<String> topics)
            throws IOException {
        PositionCopy.Snapshot groups = positions.read(topics::contains, false);
        if (!groups.offsets().isEmpty()) {
            awaitRecords(copies);
        }
        BiConsumer<String, String> omit =
                (group, why) ->
                        clusters.notes()
                                .add(
                                        "The offsets of group %s are not copied: %s"
                                                .formatted(group, why));
        groups.unreadable().forEach(omit);
        PositionCopy.Result result = positions.commit(groups);
        result.rejected().forEach(omit);
        result.active().forEach(group -> omit.accept(group, "it has members in the target."));
    }

    /** An application that has committed an offset does not produce that output again. */
    private void awaitRecords(PartitionCopies copies) {
        Moment read = run.now();
        long untilMs = run.stopwatchMs() + RECORDS_FIRST_MS;
        while (!tasks.isStopped()
                && run.stopwatchMs() < untilMs
                && copies.views().stream()
                        .anyMatch(each ->
                                !each.isStopped()
                                        && (each.reached() == null
                                                || each.reached().msSince(read) < 0))) {
            tasks.pause(PartitionCopies.POLL_MS / 2);
        }
    }

    /** Changes nothing. */
    public Plan plan() {
        Router.Metadata target = connect();
        var copier = new Copier(clusters, target, options::copies, workers, tasks);
        TopicPlan plan =
                clusters.source()
                        .retry(
                                "read the topics",
                                () -> copier.plan(clusters.source().layout(), target, true));
        plan.omitted.putAll(
                clusters.router()
                        .retry(
                                "check the topics",
                                () ->
                                        new TopicChanges(clusters.router())
                                                .create(plan.created, true)));
        plan.notes.forEach(clusters.notes()::add);
        plan.omitted.forEach((topic, why) -> clusters.notes().add(Copier.omission(topic, why)));
        List<PlannedTopic> topics = describe(plan, target);
        Set<String> copied =
                topics.stream()
                        .filter(each -> !each.action().equals("skip"))
                        .map(PlannedTopic::name)
                        .collect(Collectors.toSet());
        PositionCopy.Snapshot groups =
                clusters.source()
                        .retry(
                                "read the groups",
                                () ->
                                        new PositionCopy(clusters, options, copier.copies())
                                                .read(copied::contains, false));
        groups.unreadable()
                .forEach((group, why) ->
                        clusters.notes()
                                .add(
                                        "The offsets of group %s are not copied: %s"
                                                .formatted(group, why)));
        var access = new AccessCopy(clusters);
        if (options.withAcls()) {
            clusters.source()
                    .retry(
                            "read ACLs and quotas",
                            () -> {
                                access.copy(true);
                                return true;
                            });
        }
        clusters.notes()
                .add(
                        "Users, passwords and cluster settings are not copied. Create them in the target.");
        return new Plan(topics, groups.offsets().size(), access.aclCount(), access.quotaCount());
    }

    private List<PlannedTopic> describe(TopicPlan plan, Router.Metadata target) {
        Layout source = clusters.source().layout();
        Map<String, Integer> replicas = new HashMap<>();
        plan.created.forEach(each -> replicas.put(each.name(), each.replicas()));
        plan.continued.forEach(each ->
                replicas.put(
                        each.name(), each.image().partitions().getFirst().targetReplicas().size()));
        replicas.keySet().removeAll(plan.omitted.keySet());
        List<PartitionRef> partitions =
                source.topics().values().stream()
                        .filter(topic -> replicas.containsKey(topic.name()))
                        .flatMap(topic -> topic.leaders().keySet().stream().map(topic::partition))
                        .toList();
        Map<PartitionRef, Long> starts = clusters.source().offsets(partitions, Logs.EARLIEST);
        Map<List<Object>, Long> copied = new HashMap<>();
        new Logs(clusters.router())
                .offsets(
                        plan.continued.stream()
                                .flatMap(each -> PartitionRef.allOf(each.image()).stream())
                                .toList(),
                        Logs.LATEST)
                .forEach((each, end) -> copied.put(List.of(each.topic(), each.number()), end));
        Map<String, Long> records = new HashMap<>();
        clusters.source()
                .offsets(partitions, Logs.LATEST)
                .forEach((each, end) -> {
                    long from =
                            Math.max(
                                    starts.getOrDefault(each, 0L),
                                    copied.getOrDefault(List.of(each.topic(), each.number()), 0L));
                    records.merge(each.topic(), Math.max(0, end - from), Long::sum);
                });
        return source.topics().values().stream()
                .filter(topic -> options.copies(topic.name()))
                .map(topic ->
                        new PlannedTopic(
                                topic.name(),
                                !replicas.containsKey(topic.name())
                                        ? "skip"
                                        : target.image().topic(topic.name()) == null
                                                ? "create"
                                                : "continue",
                                topic.partitions(),
                                replicas.getOrDefault(topic.name(), 0),
                                records.getOrDefault(topic.name(), 0L)))
                .toList();
    }
}
