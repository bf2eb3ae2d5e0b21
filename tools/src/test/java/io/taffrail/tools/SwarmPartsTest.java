package io.taffrail.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A long test that belongs to no part would never run in the nightly workflow. */
class SwarmPartsTest {

    private static final Set<String> KINDS = Set.of("system", "smoke", "slow", "alone");
    private static final Pattern TAG = Pattern.compile("(?m)^ *@(?:[\\w.]+\\.)?Tag\\(\"?([^\")]*)");

    private static List<String> parts() throws IOException {
        return Files.readAllLines(Script.TREE.resolve("tools/swarm-parts.txt")).stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    @Test
    void everyLongTestHasOnePartAndEveryPartHasTests() throws Exception {
        List<String> parts = parts();
        Set<String> used = new HashSet<>();
        for (String file :
                run("find . '(' -name target -o -name node_modules ')' -prune -o -path '*/src/test/java/*.java' -print")
                        .output()
                        .lines()
                        .toList()) {
            // The formatter puts a blank line between declarations, and none among their
            // annotations.
            for (String declaration :
                    Files.readString(Script.TREE.resolve(file)).split("\n\n", -1)) {
                List<String> tags =
                        TAG.matcher(declaration)
                                .results()
                                .map(tag -> tag.group(1))
                                .filter(tag -> !KINDS.contains(tag))
                                .toList();
                if (!tags.isEmpty()) {
                    assertThat(tags)
                            .as("%s: a long test has the tag swarm and that of one part", file)
                            .hasSize(2)
                            .contains("swarm")
                            .containsAnyElementsOf(parts);
                    used.addAll(tags);
                }
            }
        }
        assertThat(used).containsAll(parts);
    }

    @Test
    void theTestingPageSaysWhenToRunEachPart() throws IOException {
        assertThat(Files.readString(Script.TREE.resolve("docs/internals/testing.md")))
                .contains(parts().stream().map(part -> "\n| `" + part + "` | ").toList());
    }

    @ParameterizedTest
    @CsvSource({
        "--swarm storge, storage",
        "--swarm storage disks, one part at a time",
        "-Dseed=1, needs a module or a part",
        "--full -Dseed=1, cannot be combined"
    })
    void invalidArgumentsRunNothing(String arguments, String advice) throws Exception {
        Script test = run("./test " + arguments);

        assertThat(test.exitCode()).isEqualTo(2);
        assertThat(test.output()).contains(advice);
    }

    private static Script run(String script) throws Exception {
        return Script.run(Script.TREE, Map.of(), script);
    }
}
