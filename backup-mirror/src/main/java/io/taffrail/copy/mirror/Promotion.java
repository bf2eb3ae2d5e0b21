package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes mirrored topics writable. Checks and steps return {@link Obstacle obstacles}, and only the
 * {@link Judge} decides what they mean. Nothing but the fence is irreversible, and it is complete
 * for each topic by itself, so an interrupted promotion can be repeated.
 */
public final class Promotion {

    /** A cancellation is noticed between pauses, and must leave time to resume the source. */
    private static final long PAUSE_MS_MAX = 500;

    private final Clusters clusters;
    private final MirrorOptions options;
    private final Run run;

    /**
     * A topic that a forced promotion has promoted.
     *
     * @param isComplete whether it is known to have all records of the source
     */
    public record Forced(TopicStatus status, boolean isComplete) {}

    /** Turns obstacles into warnings or an error. */
    private record Judge(PromotionPlan plan, boolean isForced, boolean isDryRun, Notes notes) {

        private boolean accepts(Obstacle obstacle) {
            return switch (obstacle.kind()) {
                case STOPPED, INCOMPLETE -> isForced;
                case IN_USE -> isDryRun;
                case STALLED -> false;
            };
        }

        void require(List<Obstacle> obstacles) {
            obstacles.stream()
                    .filter(this::accepts)
                    .forEach(each ->
                            notes.add(
                                    (each.kind() == Obstacle.Kind.IN_USE
                                                    ? "The source is still in use. "
                                                    : "")
                                            + each.text()));
            List<Obstacle> rest = obstacles.stream().filter(each -> !accepts(each)).toList();
            if (!rest.isEmpty()) {
                throw new CopyException("%s, because %s", plan.outcome(), Obstacle.describe(rest));
            }
        }
    }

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
        return run(idleMs, workers, false, isDryRun).stream().map(MirroredTopic::name).toList();
    }

    /**
     * Like {@link #promote}, but partitions that have stopped and whatever cannot be copied are
     * left as they are. Everything else is finished first.
     */
    public List<Forced> finishAndForce(long idleMs, int workers, boolean isDryRun) {
        List<MirroredTopic> topics = run(idleMs, workers, true, isDryRun);
        Map<UUID, MirrorStatus> statuses = new StatusLog(clusters.router(), run).read();
        return topics.stream()
                .map(topic -> forced(topic, statuses.get(topic.image().id())))
                .toList();
    }

    private Forced forced(MirroredTopic topic, @Nullable MirrorStatus status) {
        boolean hasLost =
                status != null
                        && status.partitions().stream()
                                .anyMatch(each ->
                                        each.problem() instanceof Problem problem
                                                && problem.kind() != Problem.Kind.OTHER);
        return new Forced(
                TopicStatus.of(topic, status, Map.of(), run.nowMs()),
                topic.in(clusters.source().layout()) != null && !hasLost);
    }

    private List<MirroredTopic> run(long idleMs, int workers, boolean isForced, boolean isDryRun) {
        run.progress().begin("checking the source", 0);
        var plan = PromotionPlan.of(clusters.connect(), options, clusters.source().layout());
        var judge = new Judge(plan, isForced, isDryRun, clusters.notes());
        var checks = new PromotionChecks(clusters, options, plan);
        if (plan.topics().isEmpty()) {
            if (!isDryRun) {
                confirm(plan, Map.of());
            }
            List<Obstacle> obstacles = checks.topics();
            if (!isForced
                    && !obstacles.isEmpty()
                    && clusters.source()
                            .retry("identify the source", clusters.source()::isTaffrail)) {
                clusters.notes()
                        .add(
                                "The source may still run the webhooks, endpoints and schedules of the promoted topics. To pause them, add --force. It leaves those of a drill or a stopped copy running: pause them in the source if their clients have moved.");
            }
            judge.require(obstacles);
            if (!isDryRun) {
                new Handover(clusters, options, plan).finish();
            }
            return List.of();
        }
        try (var handover = new Handover(clusters, options, plan)) {
            List<Obstacle> obstacles = new ArrayList<>(handover.check());
            SourceActivity before = checks.activity();
            obstacles.addAll(checks.all(before));
            judge.require(obstacles);
            if (isDryRun) {
                judge.require(checks.insteadOfCopying());
                pause(idleMs);
                judge.require(checks.activity().since(before));
            } else {
                stopDeliveries(handover, checks, judge, idleMs);
                fence(plan, copyRest(plan, checks, judge, idleMs, workers), handover, judge);
            }
        }
        return plan.topics();
    }

    /** Some senders do not retry, so endpoints reject them only once nothing else is in the way. */
    private void stopDeliveries(
            Handover handover, PromotionChecks checks, Judge judge, long idleMs) {
        judge.require(handover.pauseSchedules());
        Set<String> receiving = handover.receiving();
        if (!receiving.isEmpty()) {
            SourceActivity before = checks.activity();
            pause(idleMs);
            judge.require(checks.activity().apartFrom(receiving, before));
            handover.pauseEndpoints(receiving);
        }
    }

    /** Returns the final status of each topic. The source must not change from start to end. */
    private Map<UUID, MirrorStatus> copyRest(
            PromotionPlan plan, PromotionChecks checks, Judge judge, long idleMs, int workers) {
        SourceActivity first = checks.activity();
        requireIdle(judge, first, first);
        try (var copy = new FinalCopy(clusters, options, plan.names(), workers)) {
            copy.start();
            pause(idleMs);
            requireIdle(judge, first, checks.activity());
            judge.require(copy.awaitRecords(first.ends()));
            judge.require(copy.copyState(first));
            judge.require(checks.topics());
            requireIdle(judge, first, checks.activity());
            return copy.report(new StatusLog(clusters.router(), run));
        }
    }

    private static void requireIdle(Judge judge, SourceActivity before, SourceActivity now) {
        judge.require(now.since(before));
    }

    private void fence(
            PromotionPlan plan, Map<UUID, MirrorStatus> statuses, Handover handover, Judge judge) {
        judge.require(handover.checkMode());
        run.progress().begin("promoting", 0);
        var fence = new Fence(clusters.router(), clusters.notes());
        List<MirroredTopic> unfinished =
                plan.topics().stream()
                        .filter(topic -> MirroredTopic.hasStopped(statuses.get(topic.image().id())))
                        .toList();
        ForcedPromotion.reserveSchemaIds(clusters.router(), fence, plan.topics(), unfinished, run);
        var log = new StatusLog(clusters.router(), run);
        log.read();
        new PromotedTopics(clusters.router(), log, clusters.notes())
                .markDrill(plan.topics(), false);
        handover.commit();
        fence.promote(plan.topics(), statuses);
        handover.finish();
        confirm(plan, statuses);
    }

    private void confirm(PromotionPlan plan, Map<UUID, MirrorStatus> statuses) {
        new PromotedTopics(
                        clusters.router(), new StatusLog(clusters.router(), run), clusters.notes())
                .remember(plan.selected(), statuses);
        new Fence(clusters.router(), clusters.notes()).await(plan.selected());
    }

    private void pause(long ms) {
        for (long leftMs = ms; leftMs > 0; leftMs -= PAUSE_MS_MAX) {
            run.sleep(Math.min(PAUSE_MS_MAX, leftMs));
            Run.throwIfCancelled();
        }
    }
}
