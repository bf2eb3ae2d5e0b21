package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs every command of the README in order, and checks the output shown below it. */
@Tag("system")
class ReadmeTest {

    /**
     * Commands that other tests run, because they do not exit or need a program that Debian lacks.
     */
    private static final List<String> RUN_ELSEWHERE =
            List.of("./taffrail up", "./taffrail build", "./test", "wscat", "docker", "helm");

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws IOException {
        int run = 0;
        for (ConsoleStep step : ConsoleStep.of(Files.readString(SourceTree.resolve("README.md")))) {
            if (RUN_ELSEWHERE.stream().anyMatch(step.command()::startsWith)) {
                continue;
            }
            String printed = Program.shell(onTheTestNode(step.command())).output();
            assertThat(printed.strip())
                    .as(step.command())
                    .matches(ConsoleStep.pattern(step.output()));
            run++;
        }
        assertThat(run).isGreaterThanOrEqualTo(8);
    }

    @Test
    void theFirstScreenIsShort() throws IOException {
        assertThat(Files.readAllLines(SourceTree.resolve("README.md"))).hasSizeLessThan(150);
    }

    private static String onTheTestNode(String command) {
        String node =
                command.replaceAll("\\s+#.*$", "")
                        .replace(
                                "localhost:8080",
                                Node.shared().httpUrl().substring("http://".length()))
                        .replace("localhost:9092", Node.shared().bootstrapServers());
        String quiet =
                node.startsWith("curl -N")
                        ? node.replace("curl -N", "curl -sN --max-time 2")
                        : node;
        return "cd '"
                + SourceTree.ROOT
                + "'; export TAFFRAIL_BROKERS="
                + Node.shared().bootstrapServers()
                + " TAFFRAIL_HTTP="
                + Node.shared().httpUrl()
                + "; "
                + quiet.replaceAll("curl (?!-s)", "curl -s ");
    }
}
