package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.kernel.runtime.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** The steps that copy what is left before a promotion. Each returns what it could not copy. */
final class FinalCopy implements AutoCloseable {

    private static final long POLL_MS = 20;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final Set<String> topics;
    private final int workers;
    private final Run run;
    private final Tasks tasks;
    private final Copier copier;

    FinalCopy(Clusters clusters, MirrorOptions options, Set<String> topics, int workers) {
        this.clusters = clusters;
        this.options = options;
        this.topics = topics;
        this.workers = workers;
        this.run = clusters.run();
        this.tasks = new Tasks(run, clusters.notes());
        this.copier =
                new Copier(
                        clusters,
                        clusters.router().metadata(),
                        topics::contains,
                        _ -> false,
                        workers,
                        tasks);
    }

    void start() {
        copier.start(null);
    }

    /** Waits until each partition has reached its end or has stopped. */
    List<Obstacle> awaitRecords(Map<PartitionRef, Long> sourceEnds) {
        long advancedMs = run.stopwatchMs();
        for (long bytes = -1; ; tasks.pause(POLL_MS)) {
            tasks.throwIfFailed();
            List<PartitionCopies.View> views = copier.copies().views();
            Map<String, PartitionRef> open = unfinished(sourceEnds, views);
            long copiedBytes = run.progress().status().bytes();
            advancedMs = copiedBytes == bytes ? advancedMs : run.stopwatchMs();
            bytes = copiedBytes;
            if (open.isEmpty() || run.stopwatchMs() - advancedMs > run.limits().timeoutMs()) {
                return obstaclesOf(views, open);
            }
        }
    }

    /** By their names, which are the same in both clusters. */
    private Map<String, PartitionRef> unfinished(
            Map<PartitionRef, Long> sourceEnds, List<PartitionCopies.View> views) {
        Map<String, PartitionRef> open = new LinkedHashMap<>();
        sourceEnds.keySet().forEach(each -> open.put(each.toString(), each));
        Set<String> stopped =
                views.stream()
                        .filter(PartitionCopies.View::isStopped)
                        .map(view -> view.target().topic())
                        .collect(Collectors.toSet());
        for (PartitionCopies.View view : views) {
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
            PartitionRef original = open.get(view.target().toString());
            if (original != null
                    && (isStranded
                            || view.isStopped()
                            || isComplete(view, sourceEnds.getOrDefault(original, 0L)))) {
                open.remove(original.toString());
            }
        }
        return open;
    }

    private static boolean isComplete(PartitionCopies.View view, long sourceEndOffset) {
        return view.isSettled() && view.offset() >= sourceEndOffset;
    }

    private List<Obstacle> obstaclesOf(
            List<PartitionCopies.View> views, Map<String, PartitionRef> open) {
        List<Obstacle> found = new ArrayList<>();
        Map<String, Problem> problems = new HashMap<>();
        for (PartitionCopies.View view : views) {
            Problem problem = view.problem();
            if (problem != null && view.isStopped()) {
                found.add(Obstacle.of(Obstacle.Kind.STOPPED, view.target(), problem));
            } else if (problem != null) {
                problems.put(view.target().toString(), problem);
                clusters.notes().add(TopicStatus.describe(view.target(), problem));
            }
        }
        var unexplained = new Problem(Problem.Kind.OTHER, "The copy has not advanced.");
        open.forEach((name, partition) ->
                found.add(
                        Obstacle.of(
                                Obstacle.Kind.STALLED,
                                partition,
                                problems.getOrDefault(name, unexplained))));
        return found;
    }

    /** Copies everything that must follow the records. */
    List<Obstacle> copyState(SourceActivity source) {
        Router router = clusters.router();
        StatusLog log = copier.statusLog();
        var positions = new PositionCopy(clusters, options, copier.copies(), log);
        List<String> problems =
                new ArrayList<>(
                        router.retry(
                                "copy the offsets of the groups",
                                () -> copyGroups(positions, source.groups())));
        copyQueues(source.queues().topics(), problems);
        router.retry(
                "copy the log start offsets",
                () -> {
                    positions.moveStarts(copier.copies().views());
                    return true;
                });
        if (options.withAcls()) {
            var access = new AccessCopy(clusters, options, log, false);
            problems.addAll(
                    router.retry("copy the access control", () -> access.copy().orThrow())
                            .problems());
        }
        problems.addAll(
                router.retry(
                        "copy the inbound endpoints",
                        () -> new InboundCopy(clusters, options, log).copy(false)));
        var keys = new KeyCopy(clusters, log);
        problems.addAll(clusters.source().retry("copy the idempotency keys", () -> copyKeys(keys)));
        problems.addAll(copyErasures());
        return Obstacle.of(Obstacle.Kind.INCOMPLETE, problems);
    }

    /** Clients must not find records in the target that the source no longer returns. */
    private List<String> copyErasures() {
        var erasures = new ErasureCopy(clusters, topics::contains, copier.statusLog());
        long untilMs = run.stopwatchMs() + run.limits().timeoutMs();
        while (true) {
            Round round =
                    clusters.source()
                            .retry("copy the erasures", () -> erasures.copy(false).orThrow());
            List<String> problems = new ArrayList<>(round.problems());
            if (round.copiedUpToMs() == MirrorStatus.UNKNOWN) {
                problems.add("An erasure of the source waits for records that are not copied yet.");
            }
            clusters.router()
                    .retry("read the erasures", erasures::unhidden)
                    .forEach(topic ->
                            problems.add(
                                    "The target is still erasing keys from topic %s. Retry when it has finished."
                                            .formatted(topic)));
            if (problems.equals(round.problems()) || run.stopwatchMs() >= untilMs) {
                return problems;
            }
            tasks.pause(PartitionCopies.POLL_MS);
            Run.throwIfCancelled();
        }
    }

    private List<String> copyGroups(PositionCopy positions, PositionCopy.Snapshot source)
            throws IOException {
        PositionCopy.Result result = positions.commit(source);
        List<String> problems = result.round().orThrow().problems();
        result.describe(clusters.notes());

        return problems;
    }

    /**
     * Each attempt reads the source again, because a running mirror may have copied a later state.
     */
    private void copyQueues(Set<String> names, List<String> problems) {
        var queues = new SourceQueues(clusters, options);
        var copy = new QueueCopy(clusters, options, copier.copies(), copier.statusLog());
        problems.addAll(
                clusters.source()
                        .retry(
                                "copy the queues",
                                () -> copy.copy(queues.readWhole(names)).orThrow())
                        .problems());
    }

    private List<String> copyKeys(KeyCopy keys) throws IOException {
        List<String> problems = keys.copy(this::awaitKeyedRecords, false).problems();
        if (problems.isEmpty()) {
            keys.requireEndedClaims();
        }
        return problems;
    }

    /** A key can refer to any topic, so those that stay mirrored are brought up to date too. */
    private List<String> awaitKeyedRecords() throws IOException {
        Moment read = run.now();
        Router.Metadata target = clusters.router().refresh();
        Set<String> others =
                KeyedRecords.topics(clusters).stream()
                        .filter(topic -> !topic.isPromoted() && !topics.contains(topic.name()))
                        .map(MirroredTopic::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        var threads = new Tasks(run, clusters.notes());
        try (var rest =
                new Copier(clusters, target, others::contains, _ -> false, workers, threads)) {
            if (!others.isEmpty()) {
                rest.start(null);
            }
            while (!copier.hasReached(read) || !(others.isEmpty() || rest.hasReached(read))) {
                threads.throwIfFailed();
                if (run.now().msSince(read) > run.limits().timeoutMs()) {
                    return List.of(
                            KeyedRecords.problem(
                                    "not all mirrored topics have caught up within %d ms (--timeout), as `taffrail mirror status` shows"
                                            .formatted(run.limits().timeoutMs())));
                }
                threads.pause(POLL_MS);
            }
            clusters.router().refresh();
            KeyedRecords.requireAllPartitions(clusters);
            return KeyedRecords.obstacles(clusters, copier.statusLog());
        }
    }

    /** Records where each copy has ended, and why it has stopped. */
    Map<UUID, MirrorStatus> report(StatusLog log) {
        Map<UUID, MirrorStatus> statuses = copier.copies().statuses(run.now(), log.read());
        log.write(statuses);
        return statuses;
    }

    @Override
    public void close() {
        copier.close();
    }
}
