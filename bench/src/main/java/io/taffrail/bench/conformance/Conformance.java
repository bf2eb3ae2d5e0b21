package io.taffrail.bench.conformance;

import io.taffrail.bench.LoadOptions;
import io.taffrail.bench.conformance.TransactionSequence.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Compares Taffrail's results with those of a live Kafka, or with recorded ones. */
public final class Conformance {

    /**
     * @param deliberate how often each deliberate difference occurred
     * @param unexplained the transcript of each sequence with any other difference, up to that
     *     difference
     */
    public record Report(int steps, Map<String, Integer> deliberate, List<String> unexplained) {}

    private interface Suite {
        List<List<Step>> run(String bootstrap, int sequences)
                throws ExecutionException, InterruptedException;
    }

    private Conformance() {}

    public static void main(String[] args) throws Exception {
        var options = new LoadOptions(args, "kafka", "taffrail", "sequences", "record", "suite");
        Suite suite =
                switch (options.text("suite", "transactions")) {
                    case "transactions" -> ClusterRun::of;
                    case "share" -> ShareSequence::of;
                    case "streams" -> StreamsRun::of;
                    default ->
                            throw new IllegalArgumentException(
                                    "--suite is unknown: use transactions, share or streams");
                };
        List<String> kafka =
                results(suite, options.text("kafka"), options.count("sequences", 2_000));
        String file = options.text("record", "");
        if (!file.isEmpty()) {
            Files.write(Path.of(file), kafka);
            return;
        }
        Report report = compare(suite, options.text("taffrail"), kafka);
        report.unexplained().forEach(System.out::println);
        System.out.printf(
                "sequences=%d steps=%d unexplained=%d deliberate=%s%n",
                kafka.size(), report.steps(), report.unexplained().size(), report.deliberate());
        System.exit(report.unexplained().isEmpty() ? 0 : 1);
    }

    /** One line per seed, with the results of its steps separated by spaces. */
    private static List<String> results(Suite suite, String bootstrap, int sequences)
            throws ExecutionException, InterruptedException {
        return suite.run(bootstrap, sequences).stream()
                .map(steps -> steps.stream().map(Step::result).collect(Collectors.joining(" ")))
                .toList();
    }

    public static Report compare(String taffrail, Path recorded)
            throws IOException, ExecutionException, InterruptedException {
        return compare(ClusterRun::of, taffrail, Files.readAllLines(recorded));
    }

    public static Report compareShareGroups(String taffrail, Path recorded)
            throws IOException, ExecutionException, InterruptedException {
        return compare(ShareSequence::of, taffrail, Files.readAllLines(recorded));
    }

    public static Report compareStreamsGroups(String taffrail, Path recorded)
            throws IOException, ExecutionException, InterruptedException {
        return compare(StreamsRun::of, taffrail, Files.readAllLines(recorded));
    }

    private static Report compare(Suite suite, String taffrail, List<String> kafka)
            throws ExecutionException, InterruptedException {
        List<List<Step>> ours = suite.run(taffrail, kafka.size());
        Map<String, Integer> deliberate = new TreeMap<>();
        List<String> unexplained = new ArrayList<>();
        int compared = 0;
        for (int index = 0; index < ours.size(); index++) {
            List<Step> steps = ours.get(index);
            List<String> expected = List.of(kafka.get(index).split(" ", -1));
            var transcript = new StringBuilder("seed " + (index + 1) + "\n");
            for (int i = 0; i < steps.size(); i++) {
                Step step = steps.get(i);
                String theirs = i < expected.size() ? expected.get(i) : "nothing";
                compared++;
                transcript.append("  ").append(step.request()).append(" -> ").append(step.result());
                if (!step.result().equals(theirs)) {
                    transcript.append(", but Kafka: ").append(theirs);
                    DeliberateDifference known =
                            DeliberateDifference.of(steps.subList(0, i), step, theirs);
                    if (known == null) {
                        unexplained.add(transcript + " UNEXPLAINED");
                        break;
                    }
                    deliberate.merge(known.name(), 1, Integer::sum);
                    if (known == DeliberateDifference.FENCED_END) {
                        break;
                    }
                }
                transcript.append('\n');
            }
        }
        return new Report(compared, deliberate, unexplained);
    }
}
