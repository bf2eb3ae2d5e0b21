package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.Finding.Impact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every diagnosis has a row in the table, and the row's test checks it. */
class DiagnosesPageTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final List<String> TESTS =
            List.of(
                    "testing/system-tests/src/test",
                    "testing/faults/src/main",
                    "gateway-service/app/src/test",
                    "gateway-service/records-api/src/test",
                    "gateway-service/monitoring/src/test",
                    "gateway-service/dashboard/src/test");

    private record Row(
            List<String> types, List<String> sentences, List<String> alerts, List<String> tests) {}

    @Test
    void everyTypeHasARowWithASentence() throws IOException {
        // An idle group is counted in the summary, but is not a problem.
        List<String> types =
                Stream.of(Impact.values())
                        .filter(impact -> impact != Impact.GROUP_IDLE)
                        .map(impact -> impact.name().toLowerCase(Locale.ROOT))
                        .toList();

        assertThat(
                        rows().stream()
                                .filter(row -> !row.sentences.isEmpty())
                                .flatMap(row -> row.types.stream()))
                .hasSameElementsAs(types);
    }

    @Test
    void everyPrometheusAlertHasARow() throws IOException {
        List<String> alerts = new ArrayList<>();
        for (Path file : files("deploy/observability/prometheus/rules")) {
            alerts.addAll(find("alert: Taffrail(\\w+)", Files.readString(file)));
        }

        assertThat(rows().stream().flatMap(row -> row.alerts.stream())).hasSameElementsAs(alerts);
    }

    @Test
    void theTestOfEachRowMentionsItsSentencesAndAlerts() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String directory : TESTS) {
            sources.addAll(files(directory));
        }
        for (Row row : rows()) {
            assertThat(row.tests).as("the test of %s", row).hasSize(1);
            var source = new StringBuilder();
            for (Path file : sources) {
                if (file.endsWith(row.tests.getFirst() + ".java")) {
                    source.append(Files.readString(file));
                }
            }

            // A browser test has its checks in a script.
            for (String script : find("\"dev\", \"(\\w+\\.mjs)\"", source.toString())) {
                source.append(Files.readString(ROOT.resolve("web-ui/dev").resolve(script)));
            }
            assertThat(
                            Stream.concat(
                                    row.sentences.stream(),
                                    row.alerts.stream().map(alert -> '"' + alert + '"')))
                    .as("what %s must mention", row.tests)
                    .isNotEmpty()
                    .allMatch(text -> source.indexOf(text) >= 0);
        }
    }

    private static List<Row> rows() throws IOException {
        return Files.readAllLines(ROOT.resolve("docs/internals/diagnoses.md")).stream()
                .filter(line -> line.startsWith("|") && line.contains("`"))
                .map(line ->
                        Stream.of(line.split("\\|")).map(cell -> find("`([^`]+)`", cell)).toList())
                .map(cells -> new Row(cells.get(1), cells.get(2), cells.get(3), cells.get(5)))
                .toList();
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
    }

    private static List<Path> files(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
