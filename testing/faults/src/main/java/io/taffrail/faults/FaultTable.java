package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Formats one Markdown row per fault, aggregated over all its loads. */
final class FaultTable {

    private FaultTable() {}

    /**
     * The outcome of one load.
     *
     * @param gaps one entry per round
     */
    record Load(long operations, long notOk, CheckResult result, List<RoundGaps> gaps) {

        static Load of(ClientHistory history, CheckResult result, List<Round> rounds) {
            List<WriteOperation> operations = history.operations();
            return new Load(
                    operations.size(),
                    operations.stream().filter(each -> each.outcome() != Outcome.OK).count(),
                    result,
                    rounds.stream().map(each -> RoundGaps.of(history, each)).toList());
        }
    }

    static String head() {
        return """
        | fault | on | runs | operations | failed | lost | unseen | duplicated | reordered | inconsistent | back, skipped | gap, Kafka ms | gap, REST ms | gap, readers ms | all violations |
        |---|---|---|---|---|---|---|---|---|---|---|---|---|---|---|\
        """;
    }

    static String row(String name, String on, List<Load> loads) {
        List<RoundGaps> rounds = loads.stream().flatMap(each -> each.gaps().stream()).toList();
        return "| %s | %s | %d | %d | %d | %d | %d | %d | %d | %d | %d | %s | %s | %s | %d |"
                .formatted(
                        name,
                        on,
                        rounds.size(),
                        sum(loads, Load::operations),
                        sum(loads, Load::notOk),
                        count(loads, Violation.LOST, Violation.LOST_UPDATE),
                        count(loads, Violation.UNSEEN),
                        count(loads, Violation.DUPLICATED),
                        count(loads, Violation.REORDERED),
                        count(
                                loads,
                                Violation.INCONSISTENT,
                                Violation.INVENTED,
                                Violation.PARTIAL,
                                Violation.STALE),
                        count(loads, Violation.WENT_BACK, Violation.SKIPPED),
                        medianAndWorst(rounds, RoundGaps::kafkaMs),
                        medianAndWorst(rounds, RoundGaps::restMs),
                        medianAndWorst(rounds, RoundGaps::readerMs),
                        count(loads, Violation.values()));
    }

    private static long count(List<Load> loads, Violation... violations) {
        return sum(loads, load -> Stream.of(violations).mapToLong(load.result()::count).sum());
    }

    private static long sum(List<Load> loads, ToLongFunction<Load> count) {
        return loads.stream().mapToLong(count).sum();
    }

    private static String medianAndWorst(List<RoundGaps> rounds, ToLongFunction<RoundGaps> gap) {
        List<Long> sorted = new ArrayList<>();
        rounds.forEach(each -> sorted.add(gap.applyAsLong(each)));
        sorted.sort(null);
        return sorted.isEmpty()
                ? "–"
                : String.format(
                        Locale.ROOT,
                        "%d, %d",
                        sorted.get((sorted.size() - 1) / 2),
                        sorted.getLast());
    }
}
