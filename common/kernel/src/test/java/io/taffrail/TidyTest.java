package io.taffrail;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The coding conventions that can be checked automatically. Each names the alternative. */
@Tag("slow")
class TidyTest {

    private static final Map<String, String> INSTEAD_IN_MAIN =
            Map.of(
                    "Thread\\.sleep\\(", "await a condition, or schedule on a Loop",
                    "System\\.currentTimeMillis\\(", "pass nowMs, or ask the Clock",
                    "Instant\\.now\\(", "pass nowMs, or ask the Clock",
                    "LocalDateTime\\.now\\(", "pass nowMs, or ask the Clock",
                    "\\.printStackTrace\\(", "log it with its context",
                    "\\b(TODO|FIXME|XXX)\\b", "do it, or file an issue",
                    "UnsupportedOperationException", "a narrower interface");

    private static final Map<String, String> INSTEAD_IN_TESTS =
            Map.of(
                    "Thread\\.sleep\\(", "await().until(…)",
                    "@Disabled", "a test that runs, or none",
                    "\\b(TODO|FIXME|XXX)\\b", "do it, or file an issue");

    private static final Pattern NAMELESS =
            Pattern.compile(".*(Manager|Util|Utils|Helper|Impl|Info)\\.java");

    @Test
    void mainCodeFollowsTheConventions() {
        assertThat(violations(Sources.in("src/main/java"), INSTEAD_IN_MAIN)).isEmpty();
    }

    @Test
    void testsAwaitAndNeverSleepOrSkip() {
        assertThat(violations(Sources.in("src/test/java"), INSTEAD_IN_TESTS)).isEmpty();
    }

    @Test
    void everyPackageIsDocumentedAndNullMarked() {
        List<String> silent = new ArrayList<>();
        Sources.in("src/main/java").stream()
                .map(Path::getParent)
                .distinct()
                .forEach(directory -> {
                    Path info = directory.resolve("package-info.java");
                    if (!Files.exists(info) || !Sources.read(info).contains("@NullMarked")) {
                        silent.add(Sources.ROOT.relativize(directory).toString());
                    }
                });
        assertThat(silent).isEmpty();
    }

    @Test
    void filesAreNamedAfterWhatTheyAre() {
        assertThat(Sources.in("src/main/java"))
                .filteredOn(file -> NAMELESS.matcher(file.toString()).matches())
                .isEmpty();
    }

    @Test
    void tomcatsInternalClassesAreUsedInOnePackage() {
        List<Path> others =
                Sources.in("src/main/java").stream()
                        .filter(file -> !file.getParent().endsWith("io/taffrail/gateway/tomcat"))
                        .toList();
        // A valve is Tomcat's documented extension point, and every service has this one.
        List<Path> noValves =
                others.stream().filter(file -> !file.endsWith("TrustedProxies.java")).toList();
        String instead = "a class in gateway.tomcat; see docs/internals/tomcat.md";

        assertThat(violations(others, Map.of(unquoted("(coyote|tomcat)"), instead))).isEmpty();
        assertThat(violations(noValves, Map.of(unquoted("catalina"), instead))).isEmpty();
    }

    /** Matches a use of an Apache package, but not the name of a logger. */
    private static String unquoted(String apachePackage) {
        return "(?<![\".])org\\.apache\\." + apachePackage + "\\.";
    }

    private static Map<String, String> violations(List<Path> files, Map<String, String> insteadOf) {
        Map<String, String> found = new TreeMap<>();
        for (Path file : files) {
            boolean isAllowed = file.endsWith("SystemClock.java") || file.endsWith("TidyTest.java");
            if (isAllowed) {
                continue;
            }
            String text = Sources.read(file);
            insteadOf.forEach((pattern, instead) -> {
                if (Pattern.compile(pattern).matcher(text).find()) {
                    found.put(Sources.ROOT.relativize(file) + " has " + pattern, instead);
                }
            });
        }
        return found;
    }
}
