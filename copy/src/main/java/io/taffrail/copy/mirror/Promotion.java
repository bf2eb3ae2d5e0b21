package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.kernel.runtime.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes mirrored topics writable. Nothing but the last step is irreversible, and that step is
 * complete for each topic by itself, so an interrupted promotion can be repeated.
 */
public final class Promotion {

    private static final long POLL_MS = 20;

    /** A cancellation is noticed between pauses, and must leave time to resume the source. */
    private static final long PAUSE_MS_MAX = 500;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final Run run;
    private final SourceQueues queues;

    /** Whether known problems are only warnings. */
    private boolean isForced;

    /** Begins each error. An operator must not take promoted topics for mirrored ones. */
    private String outcome = "Nothing was promoted";

    /** What the source's clients can change. */
    private record Activity(
            Map<PartitionRef, Long> ends,
            PositionCopy.Snapshot groups,
            SourceQueues.Snapshot queues) {}

    /**
     * A topic that a forced promotion has promoted.
     *
     * @param isComplete whether it is known to have all records of the source
     */
    public record Forced(TopicStatus status, boolean isComplete) {}

    public Promotion(
            Connections source,
            Connections target,
            MirrorOptions options,
            Run run,
            Consumer<String> notes) {
        this.clusters = Clusters.of(source, target, run, notes);
        this.options = options;
        this.run = run;
        this.queues = new SourceQueues(clusters, options);
    }

    /**
     * Copies what is left, and promotes the topics if their clients have stopped in the source. It
     * does not need a running mirror.
     *
     * @param idleMs how long the source must have been unchanged
     * @return the topics that it has promoted; empty if an earlier command has promoted all
     */
    public List<String> promote(long idleMs, int workers, boolean isDryRun) {
        return run(idleMs, workers, isDryRun).stream().map(MirroredTopic::name).toList();
    }

    /**
     * Like {@link #promote}, but partitions that have stopped and whatever cannot be copied are
     * left as they are. Everything else is finished first.
     */
    public List<Forced> finishAndForce(long idleMs, int workers, boolean isDryRun) {
        isForced = true;
        List<MirroredTopic> topics = run(idleMs, workers, isDryRun);
        List<TopicStatus> statuses = TopicStatus.readOf(clusters.router(), topics, run);
        Layout source = clusters.source().layout();
        List<Forced> forced = new ArrayList<>();
        for (int i = 0; i < topics.size(); i++) {
            TopicStatus status = statuses.get(i);
            boolean hasLost =
                    status.partitions().stream()
                            .anyMatch(each ->
                                    each.problem() != null && !each.problem().equals("other"));
            forced.add(new Forced(status, topics.get(i).in(source) != null && !hasLost));
        }
        return forced;
    }

    private List<MirroredTopic> run(long idleMs, int workers, boolean isDryRun) {
        run.progress().begin("checking the source", 0);
        Router.Metadata target = clusters.connect();
        Layout source = clusters.source().layout();
        List<MirroredTopic> selected =
                MirroredTopic.allIn(target).stream()
                        .filter(topic -> topic.isFrom(source) && options.selects(topic.name()))
                        .toList();
        requireAny(selected, options, "from cluster " + source.clusterId());
        requireSchedulesWithTopics(MirroredTopic.allIn(target), options);
        List<MirroredTopic> topics =
                selected.stream().filter(topic -> !topic.isPromoted()).toList();
        Set<String> names = namesOf(selected, false);
        List<String> earlier =
                selected.stream()
                        .filter(MirroredTopic::isPromoted)
                        .map(MirroredTopic::name)
                        .toList();
        if (!earlier.isEmpty()) {
            outcome =
                    "An earlier command promoted %s. Nothing more was promoted"
                            .formatted(Names.listed(earlier));
        }
        var promoted = new PromotedTopics(clusters.router(), run, clusters.notes());
        if (topics.isEmpty()) {
            new Fence(clusters.router(), clusters.notes()).await(selected);
            if (!isDryRun) {
                promoted.remember(selected, Map.of());
            }
            requireAllTopics(selected);
            return List.of();
        }
        requireAllTopics(selected);
        var tasks = new Tasks(run, clusters.notes());
        try (var copier =
                        new Copier(clusters, target, names::contains, _ -> false, workers, tasks);
                var schedules = new SourceSchedules(clusters);
                var endpoints = new SourceEndpoints(clusters)) {
            if (!isDryRun) {
                requireCopied(schedules.pause(topics));
            }
            var positions = new PositionCopy(clusters, options, copier.copies());
            Set<String> receiving = isDryRun ? Set.of() : endpoints.topicsAmong(names);
            if (!receiving.isEmpty()) {
                // Some senders do not retry, so they are rejected only once nothing else is in the
                // way.
                copier.statusLog().read();
                requireCopied(obstacles(copier.statusLog(), names));
                requireOthersIdle(topics, receiving, positions, idleMs);
                endpoints.pause(receiving);
            }
            Activity first = read(topics, positions);
            long idleUntilMs = run.stopwatchMs() + idleMs;
            requireIdle(first, first);
            copier.statusLog().read();
            requireCopied(obstacles(copier.statusLog(), names));
            if (!isDryRun) {
                copier.start(null);
            }
            while (run.stopwatchMs() < idleUntilMs && !tasks.isStopped()) {
                tasks.pause(Math.min(PAUSE_MS_MAX, idleUntilMs - run.stopwatchMs()));
            }
            requireIdle(first, read(topics, positions));
            note(
                    "These groups have offsets that the source does not have: %s. If the source has deleted them, move the groups with `taffrail group reset`.",
                    clusters.target()
                            .retry(
                                    "read the groups of the target",
                                    () -> positions.onlyInTarget(first.groups(), names::contains)));
            if (isDryRun) {
                preview(topics, positions, first.groups());
                previewKeys(copier.statusLog());
                return topics;
            }
            awaitCopy(copier.copies(), first.ends(), tasks);
            copyRest(copier, positions, first);
            copyKeys(copier, names, workers);
            Activity last = read(topics, positions);
            requireIdle(first, last);
            requireAllTopics(selected);
            run.progress().begin("promoting", 0);
            var fence = new Fence(clusters.router(), clusters.notes());
            Map<UUID, MirrorStatus> statuses = keepStatus(copier);
            List<MirroredTopic> unfinished =
                    topics.stream()
                            .filter(topic ->
                                    isForced
                                            && MirroredTopic.hasStopped(
                                                    statuses.get(topic.image().id())))
                            .toList();
            ForcedPromotion.reserveSchemaIds(clusters.router(), fence, topics, unfinished, run);
            schedules.handOver();
            endpoints.handOver(options.withUsers());
            fence.promote(topics, statuses);
            tasks.stop();
            promoted.remember(selected, statuses);
            fence.await(selected);
            noteWebhooks(names);
            return topics;
        }
    }

    private void requireAllTopics(List<MirroredTopic> mirrored) {
        Set<String> missing = unmirrored(clusters.source().awaitLayout(), options, mirrored);
        Set<String> promoted = namesOf(mirrored, true);
        List<String> problems = new ArrayList<>();
        for (String name : List.copyOf(missing)) {
            if (promoted.contains(ScheduleTopics.targetOf(name))) {
                missing.remove(name);
                problems.add(
                        "Schedule %s of the source cannot be copied, because its topic is already promoted. Leave it out with --exclude."
                                .formatted(name));
            }
        }
        if (!missing.isEmpty()) {
            problems.add(
                    "These topics of the source are not mirrored: %s. Copy them with `taffrail mirror run --topics`, or leave them out with --exclude or --topics."
                            .formatted(Names.listed(missing)));
        }
        requireCopied(problems);
    }

    private static Set<String> namesOf(List<MirroredTopic> topics, boolean arePromoted) {
        return topics.stream()
                .filter(topic -> topic.isPromoted() == arePromoted)
                .map(MirroredTopic::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What keeps access control or webhooks from being copied. It changes nothing. */
    private Set<String> obstacles(StatusLog log, Set<String> topics) {
        Set<String> problems = new LinkedHashSet<>(copyAccess(log, true));
        problems.addAll(copyInbound(log, topics, true));
        if (options.withUsers()) {
            problems.addAll(
                    clusters.source().retry("read the webhooks", () -> webhookObstacles(topics)));
        }
        return problems;
    }

    private List<String> webhookObstacles(Set<String> topics) throws IOException {
        MetadataImage source = clusters.primary().read();
        MetadataImage target = clusters.router().image();
        if (source == null) {
            String obstacle = clusters.primary().obstacle();
            List<String> why = obstacle == null ? List.of() : List.of(obstacle);
            if (Primary.isStandby(target)) {
                return why;
            }
            // Lower levels copy only what Kafka has.
            why.forEach(clusters.notes()::add);
            return List.of();
        }
        if (source.access().webhooks().isEmpty()) {
            return List.of();
        }
        Trust trust = Trust.of(clusters.primary().router(), clusters.router());
        var plan = new QueuePlan(target, clusters.source().layout().clusterId(), Map.of());
        plan.planWebhooks(
                source.access().webhooks(),
                id -> topics.contains(id.topic()) && options.selectsGroup(id.group()),
                webhook -> trust.objection(webhook.creator().principal()));
        return plan.problems;
    }

    private void requireCopied(Collection<String> problems) {
        if (isForced) {
            problems.forEach(clusters.notes()::add);
        } else if (!problems.isEmpty()) {
            throw new CopyException(
                    "%s, because the target would be incomplete. Resolve this, or accept it with --force.%n  %s",
                    outcome, firstOf(problems));
        }
    }

    /** A divergence is known from the status, without copying. */
    private void preview(
            List<MirroredTopic> topics, PositionCopy positions, PositionCopy.Snapshot groups) {
        Map<UUID, MirrorStatus> reported = new StatusLog(clusters.router(), run).read();
        Map<String, String> stopped = new LinkedHashMap<>();
        for (MirroredTopic topic : topics) {
            for (PartitionRef partition : PartitionRef.allOf(topic.image())) {
                Problem problem =
                        PartitionCopies.statusOf(partition, reported.get(topic.image().id()))
                                .problem();
                if (problem != null && problem.kind() == Problem.Kind.DIVERGENCE) {
                    stopped.put(TopicStatus.describe(partition, problem), topic.name());
                } else if (problem != null) {
                    clusters.notes().add(TopicStatus.describe(partition, problem));
                }
            }
        }
        requireNoneStopped(stopped);
        noteGroups(
                clusters.target()
                        .retry("read the groups of the target", () -> positions.preview(groups)));
    }

    /** The status of a promoted topic shows where its copy ended, and why it was forced. */
    private Map<UUID, MirrorStatus> keepStatus(Copier copier) {
        var log = new StatusLog(clusters.router(), run);
        Map<UUID, MirrorStatus> statuses = copier.copies().statuses(run.now(), log.read());
        log.write(statuses);
        return statuses;
    }

    private void noteWebhooks(Set<String> topics) {
        MetadataImage image = clusters.router().image();
        note(
                "These webhooks start now, unless they are paused: %s. Delete them in the source, which also sends the records that they have not finished.",
                image.access().webhooks().keySet().stream()
                        .filter(id -> topics.contains(id.topic()))
                        .map(Webhook.Id::group)
                        .filter(group ->
                                image.configs(ConfigResource.group(group))
                                        .containsKey(MirrorConfigs.SOURCE))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /**
     * A promoted schedule would hide that of the source while the topic is still mirrored, and a
     * mirrored one would reject the delayed writes to a promoted topic.
     */
    static void requireSchedulesWithTopics(List<MirroredTopic> all, MirrorOptions options) {
        Set<String> mirrored = namesOf(all, false);
        for (MirroredTopic schedule : all) {
            String topic = ScheduleTopics.targetOf(schedule.name());
            if (ScheduleTopics.is(schedule.image())
                    && mirrored.containsAll(List.of(topic, schedule.name()))
                    && options.selects(topic) != options.selects(schedule.name())) {
                throw new CopyException(
                        "Nothing was promoted, because %s can be promoted only together with its topic. Select or exclude %s instead.",
                        schedule.name(), topic);
            }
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
        Set<String> others = new TreeSet<>();
        source.topics().values().stream()
                .filter(topic -> !TopicPlan.isInternal(topic) && options.selects(topic.name()))
                .forEach(topic -> others.add(topic.name()));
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
        Map<String, String> problems = new LinkedHashMap<>();
        for (MirroredTopic topic : topics) {
            PublicCluster.Topic original = topic.in(source);
            if (original != null) {
                names.add(topic.name());
                IntStream.range(0, original.partitions())
                        .mapToObj(original::partition)
                        .forEach(partitions::add);
            } else {
                problems.put(
                        TopicStatus.describe(
                                PartitionRef.allOf(topic.image()).getFirst(),
                                Objects.requireNonNull(topic.problemIn(source))),
                        topic.name());
            }
        }
        requireNoneStopped(problems);
        PositionCopy.Snapshot groups =
                clusters.source()
                        .retry("read the groups of the source", () -> readGroups(positions, names));
        SourceQueues.Snapshot shared =
                clusters.source().retry("read the queues of the source", () -> readQueues(names));
        List<String> unreadable = new ArrayList<>(shared.read().problems());
        groups.unreadable()
                .forEach((group, why) -> unreadable.add(PositionCopy.problem(group, why)));
        requireAllGroups(unreadable);
        return new Activity(clusters.source().offsets(partitions, Logs.LATEST), groups, shared);
    }

    /** The offsets of an active group need not become stable, and do not matter. */
    private static PositionCopy.Snapshot readGroups(PositionCopy positions, Set<String> topics)
            throws IOException {
        PositionCopy.Snapshot groups = positions.read(topics::contains, false);
        groups = groups.active().isEmpty() ? positions.read(topics::contains, true) : groups;
        if (groups.active().isEmpty() && !groups.delays().isEmpty()) {
            throw new IOException(groups.delays().getFirst());
        }
        return groups;
    }

    private SourceQueues.Snapshot readQueues(Set<String> topics) throws IOException {
        SourceQueues.Snapshot snapshot = queues.read(topics, true);
        snapshot.read().orThrow();
        return snapshot;
    }

    /**
     * @param problems the topic of each sentence
     */
    private void requireNoneStopped(Map<String, String> problems) {
        if (isForced) {
            problems.keySet().forEach(clusters.notes()::add);
        } else if (!problems.isEmpty()) {
            throw incomplete(problems, "");
        }
    }

    private CopyException incomplete(Map<String, String> problems, String condition) {
        String topics =
                problems.values().stream()
                        .map(ScheduleTopics::targetOf)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(","));
        return new CopyException(
                "%s, because these copies are not complete. Leave them out with `--exclude %s`, or first promote them as they are with `--force --topics %s`%s.%n  %s",
                outcome, topics, topics, condition, firstOf(problems.keySet()));
    }

    private void requireAllGroups(List<String> problems) {
        if (isForced) {
            problems.forEach(clusters.notes()::add);
        } else if (!problems.isEmpty()) {
            throw new CopyException(
                    "%s, because some groups cannot be copied.%n  %s", outcome, firstOf(problems));
        }
    }

    private static String firstOf(Collection<String> problems) {
        return problems.stream().limit(10).collect(Collectors.joining("\n  "));
    }

    /** The topics that receive events are still written, and their webhooks are still sending. */
    private void requireOthersIdle(
            List<MirroredTopic> topics,
            Set<String> receiving,
            PositionCopy positions,
            long idleMs) {
        Map<PartitionRef, Long> before = read(topics, positions).ends();
        run.sleep(idleMs);
        Activity after = read(topics, positions);
        Map<PartitionRef, Long> ends = new HashMap<>(after.ends());
        ends.keySet().removeIf(partition -> receiving.contains(partition.topic()));
        requireIdle(
                new Activity(before, after.groups(), after.queues()),
                new Activity(ends, after.groups(), after.queues()));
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
        groups.addAll(after.queues().active());
        List<String> reasons = new ArrayList<>();
        addReason(reasons, "These topics are being written: %s.", written);
        addReason(reasons, "These topics have open transactions: %s.", open);
        addReason(
                reasons,
                "These groups have members or are committing: %s. A member that has not left its group remains until its session expires.",
                groups);
        addReason(
                reasons,
                "These queues are finishing jobs: %s. Stop their workers, or wait until a webhook has sent its backlog.",
                after.queues().busySince(before.queues()));
        if (!reasons.isEmpty()) {
            throw new CopyException(
                    "%s, because the source is still in use. Stop its clients and retry.%n  %s",
                    outcome, String.join("\n  ", reasons));
        }
    }

    private static void addReason(List<String> reasons, String format, Set<String> names) {
        if (!names.isEmpty()) {
            reasons.add(format.formatted(String.join(", ", names)));
        }
    }

    private void awaitCopy(
            PartitionCopies copies, Map<PartitionRef, Long> sourceEnds, Tasks tasks) {
        Map<String, Long> ends = new HashMap<>();
        sourceEnds.forEach((each, end) -> ends.put(each.toString(), end));
        long advancedMs = run.stopwatchMs();
        for (long bytes = -1; ; tasks.pause(POLL_MS)) {
            tasks.throwIfFailed();
            List<PartitionCopies.View> views = copies.views();
            requireNoneStopped(
                    problemsOf(views.stream().filter(PartitionCopies.View::isStopped).toList()));
            Map<String, String> open = new LinkedHashMap<>();
            sourceEnds.keySet().forEach(each -> open.put(each.toString(), each.topic()));
            Set<String> stopped =
                    views.stream()
                            .filter(PartitionCopies.View::isStopped)
                            .map(view -> view.target().topic())
                            .collect(Collectors.toSet());
            for (PartitionCopies.View view : views) {
                String name = view.target().toString();
                String topic = view.target().topic();
                boolean isStranded =
                        ScheduleTopics.hasPrefix(topic)
                                && stopped.contains(ScheduleTopics.targetOf(topic));
                if (isStranded) {
                    clusters.notes()
                            .add(
                                    "Schedule %s has stopped with its topic. It can lack later records, and deliver others again."
                                            .formatted(topic));
                }
                if (isStranded
                        || view.isStopped()
                        || isComplete(view, ends.getOrDefault(name, 0L))) {
                    open.remove(name);
                }
            }
            if (open.isEmpty()) {
                problemsOf(views).keySet().forEach(clusters.notes()::add);
                return;
            }
            long copiedBytes = run.progress().status().bytes();
            advancedMs = copiedBytes == bytes ? advancedMs : run.stopwatchMs();
            bytes = copiedBytes;
            if (run.stopwatchMs() - advancedMs > run.limits().timeoutMs()) {
                Map<String, String> problems =
                        problemsOf(
                                views.stream()
                                        .filter(each -> open.containsKey(each.target().toString()))
                                        .toList());
                if (problems.isEmpty()) {
                    open.forEach((name, topic) ->
                            problems.put(name + ": The copy has not advanced.", topic));
                }
                throw incomplete(problems, " and without the source");
            }
        }
    }

    private static boolean isComplete(PartitionCopies.View view, long sourceEndOffset) {
        return view.isSettled() && view.offset() >= sourceEndOffset;
    }

    /** The topic of each sentence. */
    private static Map<String, String> problemsOf(List<PartitionCopies.View> views) {
        Map<String, String> problems = new LinkedHashMap<>();
        for (PartitionCopies.View view : views) {
            Problem problem = view.problem();
            if (problem != null) {
                problems.put(TopicStatus.describe(view.target(), problem), view.target().topic());
            }
        }
        return problems;
    }

    private void copyRest(Copier copier, PositionCopy positions, Activity source) {
        Router router = clusters.router();
        PositionCopy.Result groups =
                router.retry(
                        "copy the offsets of the groups",
                        () -> {
                            PositionCopy.Result result = positions.commit(source.groups());
                            result.round().orThrow();
                            return result;
                        });
        requireAllGroups(groups.round().problems());
        noteGroups(groups);
        copyQueues(copier.copies(), source.queues().topics());
        router.retry(
                "copy the log start offsets",
                () -> {
                    positions.moveStarts(copier.copies().views());
                    return true;
                });
        requireCopied(copyAccess(copier.statusLog(), false));
        requireCopied(copyInbound(copier.statusLog(), source.queues().topics(), false));
    }

    /** Returns the problems. */
    private List<String> copyInbound(StatusLog log, Set<String> topics, boolean isDryRun) {
        var inbound = new InboundCopy(clusters, options, log);
        return clusters.router()
                .retry("copy the inbound endpoints", () -> inbound.copy(topics, isDryRun));
    }

    /** Returns the problems. */
    private List<String> copyAccess(StatusLog log, boolean isDryRun) {
        if (!options.withAcls()) {
            return List.of();
        }
        var access = new AccessCopy(clusters, options, log, isDryRun);
        return clusters.router()
                .retry("copy the access control", () -> access.copy().orThrow())
                .problems();
    }

    private void copyKeys(Copier copier, Set<String> promoted, int workers) {
        var keys = new KeyCopy(clusters, copier.statusLog());
        requireCopied(
                clusters.source()
                        .retry(
                                "copy the idempotency keys",
                                () ->
                                        keys.copy(
                                                () -> awaitKeyedRecords(copier, promoted, workers),
                                                false))
                        .problems());
    }

    /** A key can refer to any topic, so those that stay mirrored are brought up to date too. */
    private @Nullable Round awaitKeyedRecords(Copier copier, Set<String> promoted, int workers)
            throws IOException {
        Moment read = run.now();
        Router.Metadata target = clusters.router().refresh();
        String why = KeyedRecords.obstacle(clusters, copier.statusLog().statuses());
        if (why != null) {
            return withheld(why);
        }
        Set<String> others =
                KeyedRecords.topics(clusters).stream()
                        .filter(topic -> !topic.isPromoted() && !promoted.contains(topic.name()))
                        .map(MirroredTopic::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        var tasks = new Tasks(run, clusters.notes());
        try (var rest =
                new Copier(clusters, target, others::contains, _ -> false, workers, tasks)) {
            if (!others.isEmpty()) {
                rest.start(null);
            }
            while (!copier.hasReached(read) || !(others.isEmpty() || rest.hasReached(read))) {
                tasks.throwIfFailed();
                if (run.now().msSince(read) > run.limits().timeoutMs()) {
                    return withheld(
                            KeyedRecords.problem(
                                    "not all mirrored topics have caught up within %d ms (--timeout), as `taffrail mirror status` shows"
                                            .formatted(run.limits().timeoutMs())));
                }
                tasks.pause(POLL_MS);
            }
            clusters.router().refresh();
            KeyedRecords.requireAllPartitions(clusters);
            why = KeyedRecords.obstacle(clusters, copier.statusLog().statuses());
            return why == null ? null : withheld(why);
        }
    }

    private void previewKeys(StatusLog log) {
        KeyCopy.Records never =
                () ->
                        KeyedRecords.obstacle(clusters, log.statuses()) instanceof String why
                                ? withheld(why)
                                : Round.OFF;
        requireCopied(
                clusters.source()
                        .retry(
                                "read the idempotency keys",
                                () -> new KeyCopy(clusters, log).copy(never, true))
                        .problems());
    }

    private static Round withheld(String why) {
        return new Round(MirrorStatus.UNKNOWN, List.of(why));
    }

    /**
     * Each attempt reads the source again, because a running mirror may have copied a later state.
     */
    private void copyQueues(PartitionCopies copies, Set<String> topics) {
        var copy = new QueueCopy(clusters, options, copies);
        requireAllGroups(
                clusters.source()
                        .retry("copy the queues", () -> copy.copy(readQueues(topics)).orThrow())
                        .problems());
    }

    private void noteGroups(PositionCopy.Result result) {
        note(
                "These groups have members in the target, and keep their offsets there: %s.",
                result.active);
        note(
                "These groups have had members in the target, and keep offsets that are higher than in the source: %s. To move them, use `taffrail group reset`.",
                result.ahead);
        note(
                "These groups have offsets beyond the end of a partition, and continue at its end instead of applying auto.offset.reset: %s. To move them, use `taffrail group reset`.",
                result.limited);
    }
}
