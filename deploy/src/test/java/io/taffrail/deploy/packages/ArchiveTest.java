package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive on a machine that has Java but no build tools. */
@Tag("system")
class ArchiveTest {

    /** A command and the one line that it prints. */
    private record Step(String command, String output) {

        private static final Pattern IN_README =
                Pattern.compile("```console\n\\$ ([^\n]+)\n([^\n]+)\n```");

        static List<Step> ofFirstScreen() throws IOException {
            Matcher found = IN_README.matcher(Files.readString(Path.of("..", "README.md")));
            List<Step> steps = new ArrayList<>();
            while (steps.size() < 3 && found.find()) {
                steps.add(new Step(found.group(1), found.group(2)));
            }
            return steps;
        }
    }

    @Test
    void theReadmesFirstScreenWorks(@TempDir Path empty) throws Exception {
        Packages.run(Map.of(), "tar", "-xf", Packages.archive().toString(), "-C", empty.toString());
        Path command = empty.resolve("taffrail-" + VersionTest.version()).resolve("bin/taffrail");
        List<Step> steps = Step.ofFirstScreen();
        assertThat(steps.getFirst().command()).isEqualTo("./taffrail up");

        try (var node = new InstalledNode(command, empty)) {
            assertThat(timeless(node.firstLine())).isEqualTo(timeless(steps.getFirst().output()));
            for (Step each : steps.subList(1, 3)) {
                assertThat(timeless(node.ask(each.command()))).isEqualTo(timeless(each.output()));
            }
        }
    }

    /** Removes what differs between runs: times, topic ids, ports and the directory. */
    private static String timeless(String line) {
        return line.replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("\\(\\d+\\.\\d s\\)", "(N s)")
                .replaceAll("@[0-9a-f]{8}:", "@ID:")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:PORT")
                .replaceAll("data in .*/data$", "data in DATA");
    }
}
