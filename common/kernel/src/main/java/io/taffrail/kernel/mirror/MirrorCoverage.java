package io.taffrail.kernel.mirror;

import static io.taffrail.kernel.mirror.MirrorStatus.UNKNOWN;

import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorReport.Kind;
import io.taffrail.kernel.mirror.MirrorReport.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How complete the copy of each kind of state is. The command line, the dashboard and the alerts
 * all derive it here, so that they agree. Deterministic, without I/O.
 *
 * @param sources the bootstrap servers of the mirrors that have reported
 * @param rows one for each kind, in their order; none if no topic is mirrored or left behind
 */
public record MirrorCoverage(List<String> sources, List<Row> rows) {

    public static final MirrorCoverage NONE = new MirrorCoverage(List.of(), List.of());

    /** A copy that is older than this is behind. */
    public static final long LAG_MS_MAX = 60_000;

    /** The first that applies. */
    public enum State {
        PROBLEM,
        BEHIND,
        /** The first copy is in progress, or the mirror does not report this kind. */
        UNKNOWN,
        /** The mirror's options exclude it, or the source has no such state. */
        NOT_COPIED,
        CURRENT;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param copiedUpToMs everything that the source had at this time is copied; or unknown
     * @param problems sentences, without those in the statuses of topics
     * @param hasOwnCause whether it needs attention for a reason that no topic's status shows
     */
    public record Row(
            Kind kind, State state, long copiedUpToMs, List<String> problems, boolean hasOwnCause) {

        public boolean needsAttention() {
            return state == State.PROBLEM || state == State.BEHIND;
        }
    }

    /**
     * @param mirrored the topics that are not promoted
     * @param reports the latest of each mirror, including those that no longer apply
     */
    public static MirrorCoverage of(
            Collection<TopicImage> mirrored,
            Function<UUID, @Nullable MirrorStatus> statuses,
            Collection<MirrorReport> reports,
            long nowMs) {
        List<MirrorReport> withoutTopics =
                reports.stream()
                        .filter(each ->
                                each.topicIds().isEmpty()
                                        && nowMs - each.reportedMs()
                                                <= MirrorStatus.STOPPED_AFTER_MS
                                        && each.parts().stream()
                                                .anyMatch(part -> !part.problems().isEmpty()))
                        .toList();
        if (mirrored.isEmpty() && withoutTopics.isEmpty()) {
            return NONE;
        }
        Set<UUID> unreported = new HashSet<>();
        mirrored.forEach(topic -> unreported.add(topic.id()));
        List<MirrorReport> current = new ArrayList<>();
        for (MirrorReport report :
                reports.stream()
                        .sorted(Comparator.comparingLong(MirrorReport::reportedMs).reversed())
                        .toList()) {
            if (unreported.removeAll(Set.copyOf(report.topicIds()))) {
                current.add(report);
            }
        }
        long startedMs = current.stream().mapToLong(MirrorReport::startedMs).min().orElse(nowMs);
        current.addAll(withoutTopics);
        List<Row> rows = new ArrayList<>();
        // Positions wait for their records, and everything waits for a mirror that has stopped.
        boolean areRecordsLate = false;
        for (Kind kind : Kind.values()) {
            List<Part> parts = current.stream().flatMap(each -> each.part(kind).stream()).toList();
            List<Long> times = new ArrayList<>();
            boolean hasTopicProblem = false;
            if (kind.isInTopics()) {
                for (TopicImage topic : mirrored) {
                    if (topic.name().equals(StateTopics.SCHEMAS) == (kind == Kind.SCHEMAS)) {
                        MirrorStatus status = statuses.apply(topic.id());
                        times.add(copiedUpToMs(topic, status));
                        hasTopicProblem |= status != null && status.hasProblem();
                    }
                }
            } else {
                parts.forEach(part -> times.add(part.copiedUpToMs()));
            }
            List<String> problems =
                    parts.stream().flatMap(part -> part.problems().stream()).distinct().toList();
            boolean isKnown = kind.isInTopics() || unreported.isEmpty();
            long oldestMs =
                    times.stream().mapToLong(ms -> ms < 0 ? startedMs : ms).min().orElse(nowMs);
            long upToMs = isKnown && !times.isEmpty() ? Collections.min(times) : UNKNOWN;
            State state;
            if (hasTopicProblem || !problems.isEmpty()) {
                state = State.PROBLEM;
            } else if (nowMs - oldestMs > LAG_MS_MAX) {
                state = State.BEHIND;
            } else if (isKnown && times.isEmpty()) {
                state = State.NOT_COPIED;
            } else {
                state = upToMs < 0 ? State.UNKNOWN : State.CURRENT;
            }
            areRecordsLate |= kind == Kind.RECORDS && nowMs - oldestMs > LAG_MS_MAX / 2;
            boolean isLateAlone = state == State.BEHIND && !kind.isInTopics() && !areRecordsLate;
            rows.add(new Row(kind, state, upToMs, problems, isLateAlone || !problems.isEmpty()));
        }
        return new MirrorCoverage(
                current.stream().map(MirrorReport::source).distinct().sorted().toList(), rows);
    }

    private static long copiedUpToMs(TopicImage topic, @Nullable MirrorStatus status) {
        return status == null || status.partitions().size() < topic.partitions().size()
                ? UNKNOWN
                : status.partitions().stream()
                        .mapToLong(MirrorStatus.Partition::copiedUpToMs)
                        .min()
                        .orElse(UNKNOWN);
    }
}
