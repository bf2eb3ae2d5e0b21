package io.taffrail.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Summarizes the JUnit XML reports of a run and decides its exit status. It needs only the JDK, so
 * that it runs from source after a failed build.
 */
public final class TestSummary {

    /** Tests that are skipped for lack of a program have this in their reason. */
    static final String MISSING_PROGRAM = "Missing program";

    private static final int SLOWEST_SHOWN = 10;
    private static final int LINES_SHOWN = 12;
    private static final int COLUMNS_SHOWN = 300;

    private record Suite(String name, double seconds) {}

    private final List<Suite> suites = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<String> modulesWithoutTests = new ArrayList<>();
    private int passed;

    /**
     * Arguments: the exit status of the stages, their duration in seconds, and the directories of
     * the selected modules. The property {@code named.tests} says that the user has named tests,
     * which not every module need have.
     */
    public static void main(String[] arguments) throws IOException {
        var summary = new TestSummary();
        boolean needsTests = System.getProperty("named.tests", "").isEmpty();
        for (String module : Arrays.asList(arguments).subList(2, arguments.length)) {
            summary.readModule(Path.of(module), needsTests);
        }
        boolean isCi = !System.getenv().getOrDefault("CI", "").isEmpty();
        int buildStatus = Integer.parseInt(arguments[0]);
        System.exit(summary.print(System.out, buildStatus, Long.parseLong(arguments[1]), isCi));
    }

    void readModule(Path module, boolean needsTests) throws IOException {
        int before = total();
        read(module.resolve("target", "surefire-reports"));
        if (needsTests && total() == before) {
            modulesWithoutTests.add(module.toString());
        }
    }

    private int total() {
        return passed + failed.size() + skipped.size();
    }

    private void read(Path reports) throws IOException {
        if (!Files.isDirectory(reports)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(reports, "TEST-*.xml")) {
            for (Path file : files) {
                try {
                    var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
                    elements(parser.parse(file.toFile()).getElementsByTagName("testsuite"))
                            .forEach(this::add);
                } catch (ParserConfigurationException | SAXException e) {
                    failed.add(file + ": unreadable report: " + e.getMessage());
                }
            }
        }
    }

    private void add(Element suite) {
        String name = suite.getAttribute("name").replace("io.taffrail.", "");
        suites.add(
                new Suite(
                        name,
                        Double.parseDouble("0" + suite.getAttribute("time").replace(",", ""))));
        for (Element test : elements(suite.getElementsByTagName("testcase"))) {
            String label = name + " " + test.getAttribute("name");
            List<Element> problems = elements(test.getElementsByTagName("failure"));
            problems.addAll(elements(test.getElementsByTagName("error")));
            List<Element> skips = elements(test.getElementsByTagName("skipped"));
            if (!problems.isEmpty()) {
                failed.add(
                        label
                                + ": "
                                + reason(problems.getFirst())
                                + endOfMessage(problems.getFirst()));
            } else if (!skips.isEmpty()) {
                skipped.add(label + ": " + reason(skips.getFirst()));
            } else {
                passed++;
            }
        }
    }

    private static String reason(Element outcome) {
        return (outcome.getAttribute("message") + "\n" + outcome.getTextContent())
                .lines()
                .filter(line -> !line.isBlank())
                // Surefire starts a message of several lines below the exception's name.
                .filter(line -> !line.strip().endsWith("TestAbortedException:"))
                .findFirst()
                .orElse("no reason given")
                .replaceFirst(".*Assumption failed: ", "")
                .strip();
    }

    /** A test that runs a program quotes its output, which ends with the cause. */
    private static String endOfMessage(Element failure) {
        List<String> lines =
                failure.getAttribute("message")
                        .lines()
                        .filter(line -> !line.isBlank())
                        .skip(1)
                        .toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - LINES_SHOWN))
                .map(line -> "\n      " + line.substring(0, Math.min(line.length(), COLUMNS_SHOWN)))
                .collect(Collectors.joining());
    }

    private static List<Element> elements(NodeList nodes) {
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            elements.add((Element) nodes.item(i));
        }
        return elements;
    }

    /** Returns the exit status of the run. */
    int print(PrintStream out, int buildStatus, long seconds, boolean isCi) {
        section(
                out,
                "Slowest classes",
                suites.stream()
                        .sorted(Comparator.comparingDouble(Suite::seconds).reversed())
                        .limit(SLOWEST_SHOWN)
                        .map(each ->
                                String.format(
                                        Locale.ROOT, "%5.0f s  %s", each.seconds(), each.name()))
                        .toList());
        section(out, "Skipped", skipped);
        section(out, "Failed", failed);
        List<String> causes = new ArrayList<>();
        if (buildStatus != 0) {
            causes.add(
                    failed.isEmpty()
                            ? "The build, a check or a test process failed. See the output above."
                            : "The tests that follow a failure may not have run.");
        }
        if (buildStatus == 0 && passed + failed.size() == 0) {
            causes.add("No test ran.");
        } else if (!modulesWithoutTests.isEmpty()) {
            causes.add("No test ran in " + String.join(", ", modulesWithoutTests) + ".");
        }
        if (isCi && skipped.stream().anyMatch(line -> line.contains(MISSING_PROGRAM))) {
            causes.add("In CI, a test that is skipped because a program is missing is a failure.");
        }
        out.println();
        causes.forEach(out::println);
        boolean isPassed = failed.isEmpty() && causes.isEmpty();
        out.printf(
                Locale.ROOT,
                "%s: %d passed, %d failed, %d skipped in %d min %d s%n",
                isPassed ? "PASSED" : "FAILED",
                passed,
                failed.size(),
                skipped.size(),
                seconds / 60,
                seconds % 60);
        return isPassed ? 0 : 1;
    }

    private static void section(PrintStream out, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
            out.println(title + ":");
            lines.forEach(line -> out.println("  " + line));
        }
    }
}
