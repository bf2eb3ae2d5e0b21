package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every version in a POM has an effect. Spring Boot's imported versions ignore a property of the
 * same name, and override the version that another module has declared.
 */
class PinsTest {
    private static final String PROPERTY = "<([\\w.-]+\\.version)>([^<]+)</";
    private static final String PIN =
            "<artifactId>([^<]+)</artifactId>\\s*<version>([^<]+)</version>";

    @Test
    void everyVersionPropertyIsUsed() throws IOException {
        String poms = poms(Packages.TREE);

        assertThat(properties(poms).keySet())
                .isNotEmpty()
                .filteredOn(name -> !poms.contains("${" + name + "}"))
                .as("unused properties: pin a version in dependencyManagement")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"event-sourcing", "stream-processing"})
    void anExampleHasTheTestedVersions(String example) throws IOException {
        Map<String, String> tested = properties(poms(Packages.TREE));
        String pom = Files.readString(Packages.TREE.resolve("examples/" + example + "/pom.xml"));

        assertThat(
                        matches(
                                pom,
                                "<groupId>org.(apache.kafka|springframework.boot)</groupId>\\s*"
                                        + PIN))
                .isNotEmpty()
                .allSatisfy(pin ->
                        assertThat(pin.group(3))
                                .as(pin.group(2))
                                .isEqualTo(
                                        tested.get(
                                                pin.group(1).endsWith("kafka")
                                                        ? "kafka.version"
                                                        : "spring-boot.version")));
    }

    @Test
    @Tag("system")
    void everyPinnedLibraryIsShippedInThatVersion() throws IOException {
        String poms = poms(Packages.TREE);
        Map<String, String> properties = properties(poms);
        List<String> shipped = shipped();
        List<String> checked = new ArrayList<>();

        // A test copies an older client, which is not a dependency.
        String dependencies = poms.replaceAll("(?s)<artifactItems>.*?</artifactItems>", "");
        for (MatchResult pin : matches(dependencies, PIN)) {
            String version = pin.group(2).replace("${project.version}", VersionTest.version());
            String name =
                    pin.group(1)
                            + "-"
                            + properties.getOrDefault(version.replaceAll("[${}]", ""), version);
            for (String jar : shipped) {
                if (jar.matches(Pattern.quote(pin.group(1)) + "-\\d.*")) {
                    assertThat(jar).matches(Pattern.quote(name) + "(-[a-z].*)?\\.jar");
                    checked.add(pin.group(1));
                }
            }
        }
        assertThat(checked).contains("postgresql", "kafka-clients", "lz4-java");
    }

    @Test
    @Tag("system")
    void noUnusedJarIsShipped() throws IOException {
        assertThat(shipped())
                .as("add a starter to unshipped.artifacts in pom.xml")
                .noneMatch(jar -> jar.matches("(spring-boot-starter|tomcat-embed-websocket)-.*"));
    }

    private static List<String> shipped() throws IOException {
        Path lib = Packages.TREE.resolve("target/dist/lib");
        assumeTrue(Files.exists(lib), "nothing is built: run ./taffrail build first");
        try (Stream<Path> files = Files.list(lib)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    /** The text of a module's POM and those of its modules. */
    private static String poms(Path module) throws IOException {
        String pom = Files.readString(module.resolve("pom.xml"));
        var all = new StringBuilder(pom);
        for (MatchResult child : matches(pom, "<module>([^<]+)</module>")) {
            all.append(poms(module.resolve(child.group(1))));
        }
        return all.toString();
    }

    private static Map<String, String> properties(String poms) {
        return new TreeMap<>(
                matches(poms, PROPERTY).stream()
                        .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2))));
    }

    private static List<MatchResult> matches(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).results().toList();
    }
}
