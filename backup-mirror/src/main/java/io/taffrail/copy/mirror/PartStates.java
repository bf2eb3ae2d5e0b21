package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorReport.Kind;
import io.taffrail.kernel.mirror.MirrorReport.Part;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How far this process has copied each kind of state, for its report and its log. Thread-safe. */
final class PartStates {

    /** A leader election takes less time, and is not worth a report. */
    private static final long QUIET_DELAY_MS = 10_000;

    private final Run run;
    private final Notes notes;
    private final Map<Kind, Part> parts = new EnumMap<>(Kind.class);
    private final Map<Kind, Long> delayedSinceMs = new EnumMap<>(Kind.class);
    private final Map<Kind, List<String>> lastingProblems = new EnumMap<>(Kind.class);

    /** Copies one kind of state once. */
    @FunctionalInterface
    interface Copy {
        Round run() throws IOException;
    }

    PartStates(Run run, Notes notes) {
        this.run = run;
        this.notes = notes;
    }

    /**
     * Until its first round has ended, each kind is as an earlier process has left it.
     *
     * @param earlier null if there was none
     */
    synchronized void begin(Collection<Kind> kinds, @Nullable MirrorReport earlier) {
        for (Kind kind : kinds) {
            parts.put(
                    kind,
                    Optional.ofNullable(earlier)
                            .flatMap(report -> report.part(kind))
                            .orElse(new Part(kind, MirrorStatus.UNKNOWN, List.of())));
        }
    }

    /** Runs a round, and records its result or its failure. */
    void run(Kind kind, Copy copy) {
        try {
            Round round = copy.run();
            synchronized (this) {
                lastingProblems.put(kind, round.problems());
                record(kind, round);
            }
        } catch (IOException | CopyException | UnreadableMetadata | Router.TopicDeleted e) {
            onFailure(kind, "Cannot copy the %s: %s".formatted(kind.text(), e.getMessage()));
        }
    }

    private synchronized void onFailure(Kind kind, String why) {
        record(
                kind,
                new Round(
                        MirrorStatus.UNKNOWN,
                        lastingProblems.getOrDefault(kind, List.of()),
                        List.of(why)));
    }

    private void record(Kind kind, Round round) {
        Part before = parts.getOrDefault(kind, new Part(kind, MirrorStatus.UNKNOWN, List.of()));
        List<String> problems = new ArrayList<>(round.problems());
        long nowMs = run.stopwatchMs();
        // If a whole cluster is unavailable, one problem is enough.
        if (round.delays().isEmpty()
                || (kind != Kind.RECORDS && delayedSinceMs.containsKey(Kind.RECORDS))) {
            delayedSinceMs.remove(kind);
        } else if (nowMs - delayedSinceMs.computeIfAbsent(kind, _ -> nowMs) >= QUIET_DELAY_MS) {
            problems.addAll(round.delays());
        }
        before.problems().stream().filter(each -> !problems.contains(each)).forEach(notes::forget);
        problems.forEach(notes::add);
        boolean isComplete =
                problems.isEmpty() && round.delays().isEmpty() && round.copiedUpToMs() >= 0;
        if (round.equals(Round.OFF)) {
            parts.remove(kind);
        } else {
            parts.put(
                    kind,
                    new Part(
                            kind,
                            isComplete ? round.copiedUpToMs() : before.copiedUpToMs(),
                            problems));
        }
    }

    /** Below the level of erasures, a gateway can be unable to read a report with that kind. */
    synchronized List<Part> parts(short targetLevel) {
        Map<Kind, Part> shown = new EnumMap<>(parts);
        if (targetLevel < RulesLevels.ERASURES
                && shown.remove(Kind.ERASURES) instanceof Part part) {
            shown.computeIfPresent(
                    Kind.RECORDS,
                    (kind, records) ->
                            new Part(
                                    kind,
                                    records.copiedUpToMs(),
                                    Stream.concat(
                                                    records.problems().stream(),
                                                    part.problems().stream())
                                            .toList()));
        }
        return List.copyOf(shown.values());
    }

    /**
     * Without a mirrored topic, the source may be gone. Only the topics that are left behind
     * matter.
     */
    synchronized List<Part> withoutTopics() {
        return List.of(
                new Part(
                        Kind.RECORDS,
                        MirrorStatus.UNKNOWN,
                        lastingProblems.getOrDefault(Kind.RECORDS, List.of())));
    }
}
