package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.AccessControl;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorReport.Kind;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.runtime.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies a cluster continuously. All of its state is in the target, so it can be killed at any
 * time.
 */
public final class Mirror {

    private static final long POSITIONS_MS = 1_000;
    private static final long QUEUES_MS = 2_000;
    private static final long ACCESS_MS = 10_000;

    /** How long the offsets of groups wait for the records that were written before them. */
    private static final long RECORDS_FIRST_MS = 5_000;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final String sourceAddress;
    private final int workers;
    private final Run run;
    private final Tasks tasks;
    private final PromotedTopics promoted;

    /**
     * @param action {@code create}, {@code continue} or {@code skip}
     * @param records an upper limit of those that are still to be copied
     * @param sizeBytes on the disks of the source's leaders, or null if it is not known
     */
    public record PlannedTopic(
            String name,
            String action,
            int partitions,
            int replicas,
            long records,
            @Nullable Long sizeBytes) {}

    /** What a mirror would copy. */
    public record Plan(
            List<PlannedTopic> topics, int groups, int queues, int acls, int quotas, int users) {}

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
        this.sourceAddress =
                source.bootstrapServers().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(","));
        this.workers = workers;
        this.run = run;
        this.tasks = new Tasks(run, clusters.notes());
        this.promoted =
                new PromotedTopics(
                        clusters.router(), new StatusLog(clusters.router(), run), clusters.notes());
    }

    /**
     * Call it before {@link #run} or {@link #plan}.
     *
     * @throws CopyException if the target would expose records that the source's ACLs protect
     */
    public void requireProtection() {
        if (!options.withAcls() || options.isInsecure()) {
            return;
        }
        var _ = clusters.connect();
        if (aclCount(clusters.target()) >= 0) {
            return;
        }
        int acls;
        try {
            acls = aclCount(clusters.source());
        } catch (CopyException e) {
            throw new CopyException(
                    "The target has no authorizer, and the source's ACLs cannot be read. %s Secure the target, or add --without-acls.",
                    String.valueOf(e.getMessage()));
        }
        if (acls > 0) {
            throw new CopyException("%s", AccessCopy.unprotected(acls));
        }
    }

    /** Returns -1 without an authorizer. */
    private static int aclCount(PublicCluster cluster) {
        return cluster.retry(
                "read the ACLs",
                () -> {
                    var acls = new AccessControl(cluster).acls();
                    return acls == null ? -1 : acls.size();
                });
    }

    /** Returns after {@link #stop}. It throws only if it cannot start. */
    public void run() {
        run.progress().describe("starting the mirror");
        Router.Metadata target = connect();
        promoted.forget(clusters.source().layout(), options.topics());
        try (var copier =
                new Copier(clusters, target, options::copies, this::staysDeleted, workers, tasks)) {
            List<Kind> kinds =
                    new ArrayList<>(
                            List.of(
                                    Kind.RECORDS,
                                    Kind.GROUPS,
                                    Kind.QUEUES,
                                    Kind.IDEMPOTENCY_KEYS,
                                    Kind.ERASURES));
            if (options.withAcls()) {
                kinds.add(Kind.ACCESS);
            }
            UUID id = options.mirrorId(clusters.source().layout().clusterId());
            copier.start(new Copier.Reporter(id, sourceAddress, run.nowMs(), kinds));
            var positions =
                    new PositionCopy(clusters, options, copier.copies(), copier.statusLog());
            repeat(
                    copier,
                    Kind.GROUPS,
                    POSITIONS_MS,
                    () -> copyPositions(positions, copier.copies()));
            var sourceQueues = new SourceQueues(clusters, options);
            var queues = new QueueCopy(clusters, options, copier.copies(), copier.statusLog());
            var inbound = new InboundCopy(clusters, options, copier.statusLog());
            repeat(
                    copier,
                    Kind.QUEUES,
                    QUEUES_MS,
                    () -> {
                        List<String> problems = inbound.copy(false);
                        return copyQueues(sourceQueues, queues, copier.copies()).with(problems);
                    });
            var keys = new KeyCopy(clusters, copier.statusLog());
            repeat(copier, Kind.IDEMPOTENCY_KEYS, QUEUES_MS, () -> copyKeys(keys, copier));
            var erasures = new ErasureCopy(clusters, options::copies, copier.statusLog());
            repeat(copier, Kind.ERASURES, QUEUES_MS, () -> erasures.copy(false));
            if (options.withAcls()) {
                repeat(
                        copier,
                        Kind.ACCESS,
                        ACCESS_MS,
                        new AccessCopy(clusters, options, copier.statusLog(), false)::copy);
            }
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

    /** A promoted topic belongs to the target's operators, and stays deleted. */
    private boolean staysDeleted(String topic) {
        return promoted.contains(clusters.source().layout(), topic);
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

    /** After the last promotion, everything belongs to the target's clients and operators. */
    private void repeat(Copier copier, Kind kind, long pauseMs, PartStates.Copy copy) {
        tasks.start(() -> {
            while (!tasks.isStopped()) {
                boolean hasTopics = !copier.copies().views().isEmpty();
                if (hasTopics) {
                    copier.parts().run(kind, copy);
                }
                tasks.pause(hasTopics ? pauseMs : POSITIONS_MS);
            }
        });
    }

    private static Set<String> topicsOf(List<PartitionCopies.View> views) {
        return views.stream().map(each -> each.target().topic()).collect(Collectors.toSet());
    }

    private Round copyPositions(PositionCopy positions, PartitionCopies copies) throws IOException {
        List<PartitionCopies.View> before = copies.views();
        try {
            PositionCopy.Snapshot groups = positions.read(topicsOf(before)::contains, false);
            if (!groups.offsets().isEmpty()) {
                awaitRecords(copies);
            }
            PositionCopy.Result result = positions.commit(groups);
            result.active.forEach(group ->
                    clusters.notes()
                            .add(PositionCopy.omission(group, "it has members in the target.")));
            return result.round();
        } finally {
            // Nothing else frees the target's disks.
            positions.moveStarts(before);
        }
    }

    private Round copyQueues(SourceQueues source, QueueCopy queues, PartitionCopies copies)
            throws IOException {
        SourceQueues.Snapshot snapshot = source.read(topicsOf(copies.views()), false);
        if (!snapshot.queues().isEmpty()) {
            awaitRecords(copies);
        }
        return queues.copy(snapshot);
    }

    /** An application that has committed an offset does not produce that output again. */
    private void awaitRecords(PartitionCopies copies) {
        Moment read = run.now();
        long untilMs = run.stopwatchMs() + RECORDS_FIRST_MS;
        while (!tasks.isStopped() && run.stopwatchMs() < untilMs && !copies.haveReached(read)) {
            tasks.pause(PartitionCopies.POLL_MS / 2);
        }
    }

    private Round copyKeys(KeyCopy keys, Copier copier) throws IOException {
        if (!clusters.source().isTaffrail()) {
            return Round.OFF;
        }
        return keys.copy(
                () -> {
                    Moment read = run.now();
                    while (!copier.hasReached(read)
                            || !haveOthersReached(read, copier.statusLog())) {
                        if (tasks.isStopped()) {
                            throw new IOException("the mirror is stopping");
                        }
                        tasks.pause(PartitionCopies.POLL_MS / 2);
                    }
                    KeyedRecords.requireAllPartitions(clusters);
                    clusters.router().refresh();
                    return KeyedRecords.obstacles(clusters, copier.statusLog());
                },
                false);
    }

    /** Whether the mirrors of the source's other topics have the records as of that time. */
    private boolean haveOthersReached(Moment time, StatusLog log) {
        Layout source = clusters.source().layout();
        return MirroredTopic.allIn(new Router.Metadata(clusters.router().image(), Map.of()))
                .stream()
                .filter(topic ->
                        !topic.isPromoted()
                                && topic.isFrom(source)
                                && !options.copies(topic.name()))
                .allMatch(topic -> hasReached(topic, log.statuses().get(topic.image().id()), time));
    }

    private static boolean hasReached(
            MirroredTopic topic, @Nullable MirrorStatus status, Moment time) {
        return PartitionRef.allOf(topic.image()).stream()
                .map(partition -> PartitionCopies.statusOf(partition, status))
                .allMatch(each ->
                        each.copiedUpToMs() >= time.wallMs()
                                || MirroredTopic.stops(each.problem()));
    }

    /** Changes nothing. */
    public Plan plan() {
        Router.Metadata target = connect();
        Predicate<String> staysDeleted =
                name -> !options.topics().contains(name) && staysDeleted(name);
        var copier = new Copier(clusters, target, options::copies, staysDeleted, workers, tasks);
        copier.statusLog().read();
        TopicPlan plan =
                clusters.source()
                        .retry(
                                "read the topics",
                                () ->
                                        new TopicCopy(
                                                        clusters,
                                                        options::copies,
                                                        staysDeleted,
                                                        copier.statusLog())
                                                .compare(clusters.source().layout(), target, true));
        plan.omitted.putAll(
                clusters.router()
                        .retry(
                                "check the topics",
                                () ->
                                        new TopicChanges(clusters.router())
                                                .create(plan.created, true)));
        plan.notes.forEach(clusters.notes()::add);
        plan.problems().keySet().forEach(clusters.notes()::add);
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
                                        new PositionCopy(
                                                        clusters,
                                                        options,
                                                        copier.copies(),
                                                        copier.statusLog())
                                                .read(copied::contains, false));
        Notes notes = clusters.notes();
        groups.unreadable().forEach((group, why) -> notes.add(PositionCopy.problem(group, why)));
        SourceQueues.Snapshot queues =
                clusters.source()
                        .retry(
                                "read the queues",
                                () -> new SourceQueues(clusters, options).read(copied, false));
        queues.read().problems().forEach(notes::add);
        var access = new AccessCopy(clusters, options, copier.statusLog(), true);
        if (options.withAcls()) {

            clusters.source()
                    .retry("read the access control", () -> access.copy().orThrow())
                    .problems()
                    .forEach(notes::add);
        }
        notes.add(
                queues.image() == null
                        ? "Users, passwords and cluster settings are not copied. Create them in the target."
                        : "Cluster settings are not copied. Set them in the target.");
        AccessCopy.Counts counts = access.counts();
        return new Plan(
                topics,
                groups.offsets().size(),
                queues.queues().size(),
                counts.acls(),
                counts.quotas(),
                counts.users());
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
        List<String> internal =
                source.topics().values().stream()
                        .filter(topic ->
                                options.copies(topic.name()) && TopicPlan.isInternal(topic))
                        .map(PublicCluster.Topic::name)
                        .toList();
        if (!internal.isEmpty()) {
            clusters.notes()
                    .add(
                            "These topics are skipped, because they are internal: %s."
                                    .formatted(Names.listed(internal)));
        }
        Map<String, Long> sizes = clusters.source().sizes();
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
                                records.getOrDefault(topic.name(), 0L),
                                sizes.get(topic.name())))
                .toList();
    }
}
