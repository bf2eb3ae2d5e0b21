package io.taffrail.gateway.mirror;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.mirror.MirroredTopic.PartitionProblem;
import io.taffrail.kernel.mirror.MirrorCoverage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Mirrors that have stopped, lag or report a problem, as alerts. One mirror copies many topics, so
 * an alert covers all that are affected. Deterministic, without I/O.
 */
final class MirrorAlerts {

    private static final String LAG = "mirror_lag";

    /** While the status cannot be read, no alert fires or resolves. */
    static final Observation UNKNOWN =
            new Observation(List.of(), alert -> !alert.id().startsWith("mirror/"));

    private MirrorAlerts() {}

    /**
     * @param topics in the order of their names
     */
    static Observation of(Collection<MirroredTopic> topics, MirrorCoverage coverage) {
        List<Alert> present = new ArrayList<>();
        List<MirroredTopic> stopped = topics.stream().filter(MirroredTopic::isStopped).toList();
        if (!stopped.isEmpty()) {
            present.add(stopped(stopped));
        }
        Map<Kind, List<MirroredTopic>> byKind = new EnumMap<>(Kind.class);
        for (MirroredTopic topic : topics) {
            topic.problems().stream()
                    .map(each -> each.problem().kind())
                    .distinct()
                    .forEach(kind ->
                            byKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(topic));
        }
        byKind.forEach((kind, affected) -> present.add(problem(kind, affected)));
        List<MirroredTopic> lagging =
                topics.stream()
                        .filter(topic -> topic.isLagging() && !topic.isStopped())
                        .sorted(Comparator.comparingLong(topic -> -topic.lagMs().orElse(0)))
                        .toList();
        if (!lagging.isEmpty()) {
            present.add(lagging(lagging));
        }
        Set<String> unknown = new HashSet<>();
        for (MirrorCoverage.Row row : coverage.rows()) {
            if (row.hasOwnCause()) {
                present.add(incomplete(row));
            } else if (row.state() == MirrorCoverage.State.UNKNOWN) {
                unknown.add(idOf(row));
            }
        }
        // A gateway that has just started cannot tell yet whether a mirror is only starting.
        boolean areAllReported = topics.stream().allMatch(topic -> topic.status() != null);
        boolean areLagsKnown =
                stopped.isEmpty() && topics.stream().allMatch(topic -> topic.lagMs().isPresent());
        return new Observation(
                present,
                alert ->
                        alert.type().equals(LAG)
                                ? areLagsKnown
                                : !unknown.contains(alert.id())
                                        && (areAllReported || UNKNOWN.isMeasured().test(alert)));
    }

    private static String idOf(MirrorCoverage.Row row) {
        return "mirror/" + row.kind().id();
    }

    private static Alert incomplete(MirrorCoverage.Row row) {
        List<String> problems = row.problems();
        String cause =
                problems.isEmpty()
                        ? "The copy is more than a minute behind."
                        : problems.getFirst()
                                + (problems.size() == 1
                                        ? ""
                                        : " There are %d more problems."
                                                .formatted(problems.size() - 1));
        return new Alert(
                idOf(row),
                "mirror_problem",
                Alert.WARNING,
                "",
                "The mirror's copy of " + row.kind().text() + " is incomplete",
                cause,
                "Run taffrail mirror status to see what a failover would lack.");
    }

    private static Alert stopped(List<MirroredTopic> topics) {
        MirrorStatus status = topics.getFirst().status();
        return new Alert(
                "mirror/stopped",
                "mirror_stopped",
                Alert.WARNING,
                topics.getFirst().name(),
                "The mirror of " + names(topics) + " has stopped",
                (status == null
                                ? "It has never reported."
                                : "It last reported at " + time(status.reportedMs()) + ".")
                        + " New records of the source are not copied.",
                "Start taffrail mirror run. If the whole source is lost, promote all topics with taffrail mirror promote --force.");
    }

    private static Alert problem(Kind kind, List<MirroredTopic> topics) {
        MirroredTopic first = topics.getFirst();
        PartitionProblem shown =
                first.problems().stream()
                        .filter(each -> each.problem().kind() == kind)
                        .findFirst()
                        .orElseThrow();
        String what =
                switch (kind) {
                    case GAP -> "a gap";
                    case DIVERGENCE -> "a divergence";
                    case SOURCE_RECREATED -> "a recreated source topic";
                    case SOURCE_DELETED -> "a deleted source topic";
                    case OTHER -> "a problem";
                };
        return new Alert(
                "mirror/" + kind.name().toLowerCase(Locale.ROOT),
                "mirror_problem",
                Alert.WARNING,
                first.name(),
                "The mirror of " + names(topics) + " reports " + what,
                first.name() + "-" + shown.partition() + ": " + shown.problem().text(),
                "Run taffrail mirror status to list the affected partitions.");
    }

    private static Alert lagging(List<MirroredTopic> topics) {
        MirroredTopic worst = topics.getFirst();
        return new Alert(
                "mirror/lag",
                LAG,
                Alert.WARNING,
                worst.name(),
                "The mirror of "
                        + names(topics)
                        + (worst.lagMs().isPresent()
                                ? " is more than a minute behind"
                                : " has not caught up yet"),
                worst.lagMs().isPresent()
                        ? "A failover would lose the records since "
                                + time(worst.nowMs() - worst.lagMs().getAsLong())
                                + "."
                        : "A failover would lose records.",
                "Run taffrail mirror status. Check the source, the network and the mirror's rate limit.");
    }

    private static String names(List<MirroredTopic> topics) {
        return topics.getFirst().name()
                + (topics.size() == 1 ? "" : " and " + (topics.size() - 1) + " more");
    }

    private static String time(long timeMs) {
        return Instant.ofEpochSecond(timeMs / 1000).toString();
    }
}
