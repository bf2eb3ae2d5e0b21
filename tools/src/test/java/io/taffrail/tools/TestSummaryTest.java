package io.taffrail.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSummaryTest {

    private static final String PASSING = "<testcase name='works'/>";

    @TempDir Path module;
    private Path reports;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @BeforeEach
    void createReports() throws IOException {
        reports = Files.createDirectories(module.resolve("target", "surefire-reports"));
    }

    private void report(String name, String seconds, String tests) throws IOException {
        Files.writeString(
                reports.resolve("TEST-" + name + ".xml"),
                "<testsuite name='%s' time='%s'>%s</testsuite>".formatted(name, seconds, tests));
    }

    private int status(int buildStatus, boolean isCi) throws IOException {
        var summary = new TestSummary();
        summary.readModule(module, true);
        return summary.print(new PrintStream(printed), buildStatus, 61, isCi);
    }

    private static String skipped(String reason) {
        return "<testcase name='waits'><skipped type='x'>org.opentest4j.TestAbortedException: Assumption failed: %s\n\tat A.b</skipped></testcase>"
                .formatted(reason);
    }

    @Test
    void itPrintsTheSlowestClassesTheSkipsAndOneTotal() throws IOException {
        report("Fast", "1.5", PASSING + PASSING);
        report("Slow", "1,200.2", PASSING + skipped("only root can mount"));

        assertThat(status(0, true)).isZero();
        assertThat(printed.toString())
                .containsSubsequence("1200 s  Slow", "2 s  Fast", "Slow waits: only root can mount")
                .endsWith("PASSED: 3 passed, 0 failed, 1 skipped in 1 min 1 s\n");
    }

    @Test
    void failuresAndErrorsFailTheRun() throws IOException {
        report("A", "1", "<testcase name='a'><failure message='expected 1'/></testcase>");
        report("B", "1", "<testcase name='b'><error>boom</error></testcase>");

        assertThat(status(0, false)).isOne();
        assertThat(printed.toString()).contains("A a: expected 1", "B b: boom", "2 failed");
    }

    @Test
    void aMissingProgramFailsOnlyInCi() throws IOException {
        report("A", "1", PASSING + skipped(TestSummary.MISSING_PROGRAM + ": Chromium"));

        assertThat(status(0, false)).isZero();
        assertThat(status(0, true)).isOne();
    }

    @Test
    void aMissingProgramIsFoundInAReasonOfSeveralLines() throws IOException {
        String skip = skipped(TestSummary.MISSING_PROGRAM + " kafka-go\nno such host");
        report("A", "1", PASSING + skip.replace("Exception: ", "Exception: \n"));

        assertThat(status(0, true)).isOne();
        assertThat(printed.toString()).contains("A waits: Missing program kafka-go");
    }

    @Test
    void anEmptyRunAFailedBuildAndATruncatedReportFail() throws IOException {
        assertThat(status(0, false)).isOne();
        report("A", "1", PASSING);
        assertThat(status(1, false)).isOne();
        Files.writeString(reports.resolve("TEST-B.xml"), "<testsuite name='B'><testc");
        assertThat(status(0, false)).isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aModuleWithoutTestsFailsTheRunUnlessTestsAreNamed(boolean needsTests, int status)
            throws IOException {
        report("A", "1", PASSING);
        var summary = new TestSummary();
        summary.readModule(module, needsTests);
        summary.readModule(Path.of("untested"), needsTests);

        assertThat(summary.print(new PrintStream(printed), 0, 61, false)).isEqualTo(status);
        assertThat(printed.toString().contains("No test ran in untested.")).isEqualTo(needsTests);
    }

    @Test
    void aRunWithOnlySkippedTestsFails() throws IOException {
        report("A", "1", skipped("only root can mount"));

        assertThat(status(0, false)).isOne();
        assertThat(printed.toString()).contains("No test ran.");
    }
}
