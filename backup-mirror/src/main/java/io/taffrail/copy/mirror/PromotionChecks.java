package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.TopicChanges.NewTopic;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs the mirror's comparisons without changing either cluster, and returns their problems. */
final class PromotionChecks {

    private final Clusters clusters;
    private final MirrorOptions options;
    private final PromotionPlan plan;
    private final StatusLog log;
    private final PartitionCopies copies;
    private final PositionCopy positions;
    private final SourceQueues queues;

    PromotionChecks(Clusters clusters, MirrorOptions options, PromotionPlan plan) {
        this.clusters = clusters;
        this.options = options;
        this.plan = plan;
        this.log = new StatusLog(clusters.router(), clusters.run());
        this.copies = new PartitionCopies(clusters.run());
        this.positions = new PositionCopy(clusters, options, copies, log);
        this.queues = new SourceQueues(clusters, options);
    }

    SourceActivity activity() {
        return SourceActivity.read(clusters.source(), plan.topics(), positions, queues);
    }

    /** Everything but the source's clients, so it also works while they run. */
    List<Obstacle> all(SourceActivity source) {
        log.read();
        List<Obstacle> found = new ArrayList<>(topics());
        found.addAll(diverged());
        new Fence(clusters.router(), clusters.notes()).check(plan.topics());
        found.addAll(
                Obstacle.of(
                        Obstacle.Kind.INCOMPLETE,
                        clusters.source().retry("compare the clusters", () -> otherState(source))));
        return found;
    }

    /** What only copying would find out, from the reports of a running mirror. */
    List<Obstacle> insteadOfCopying() {
        List<Obstacle> found = new ArrayList<>();
        for (MirroredTopic topic : plan.topics()) {
            MirrorStatus status = log.statuses().get(topic.image().id());
            for (PartitionRef partition : PartitionRef.allOf(topic.image())) {
                if (status != null
                        && !status.isStopped(clusters.run().nowMs())
                        && PartitionCopies.statusOf(partition, status).problem()
                                instanceof Problem problem
                        && problem.kind() == Problem.Kind.OTHER) {
                    found.add(Obstacle.of(Obstacle.Kind.STALLED, partition, problem));
                }
            }
        }
        return found;
    }

    /** The topics without a copy, and the copies without an original. */
    List<Obstacle> topics() {
        TopicPlan compared = TopicCopy.check(clusters, options);
        List<String> problems = new ArrayList<>(compared.problems().keySet());
        if (!compared.created.isEmpty()) {
            problems.add(
                    "These topics of the source are not mirrored: %s. Copy them with `taffrail mirror run --topics`, or leave them out with --exclude or --topics."
                            .formatted(
                                    Names.listed(
                                            compared.created.stream()
                                                    .map(NewTopic::name)
                                                    .toList())));
        }
        List<Obstacle> found = new ArrayList<>(Obstacle.of(Obstacle.Kind.INCOMPLETE, problems));
        for (MirroredTopic topic : plan.topics()) {
            if (topic.problemIn(clusters.source().layout()) instanceof Problem problem) {
                found.add(
                        Obstacle.of(
                                Obstacle.Kind.STOPPED,
                                PartitionRef.allOf(topic.image()).getFirst(),
                                problem));
            }
        }
        return found;
    }

    /**
     * A divergence is known from the status, without copying. A gap has no remedy, and is only
     * named.
     */
    private List<Obstacle> diverged() {
        List<Obstacle> found = new ArrayList<>();
        for (MirroredTopic topic : plan.topics()) {
            for (PartitionRef partition : PartitionRef.allOf(topic.image())) {
                Problem problem =
                        PartitionCopies.statusOf(partition, log.statuses().get(partition.topicId()))
                                .problem();
                if (problem != null && problem.kind() == Problem.Kind.DIVERGENCE) {
                    found.add(Obstacle.of(Obstacle.Kind.STOPPED, partition, problem));
                } else if (problem != null && !MirroredTopic.stops(problem)) {
                    clusters.notes().add(TopicStatus.describe(partition, problem));
                }
            }
        }
        return found;
    }

    private List<String> otherState(SourceActivity source) throws IOException {
        PositionCopy.Result groups = positions.check(source.groups());
        groups.describe(clusters.notes());
        clusters.notes()
                .add(
                        "These groups have offsets only in the target, and keep them: %s. If they were trials, delete them.",
                        positions.onlyInTarget(source.groups(), plan.names()::contains));
        List<String> problems = new ArrayList<>(groups.round().problems());
        problems.addAll(
                new QueueCopy(clusters, options, copies, log)
                        .check(source.queues())
                        .orThrow()
                        .problems());
        problems.addAll(new InboundCopy(clusters, options, log).copy(true));
        problems.addAll(
                new ErasureCopy(clusters, plan.names()::contains, log).copy(true).problems());
        if (options.withAcls()) {
            problems.addAll(
                    new AccessCopy(clusters, options, log, true).copy().orThrow().problems());
        }
        problems.addAll(
                new KeyCopy(clusters, log)
                        .copy(() -> KeyedRecords.obstacles(clusters, log), true)
                        .problems());
        return problems;
    }
}
