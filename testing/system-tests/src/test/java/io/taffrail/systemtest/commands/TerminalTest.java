package io.taffrail.systemtest.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.cli.Taffrail;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on a pseudo-terminal, which util-linux's {@code script} provides. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
@Tag("swarm")
@Tag("deployment")
class TerminalTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String QUESTION = "[y/N]";

    @TempDir private Path home;
    private final Standalone node = Node.shared();
    private final String name = "terminal-" + UUID.randomUUID();

    @Test
    void aTerminalGetsDetailsAndAPromptBeforeADeletion() throws Exception {
        assumeTrue(Files.isExecutable(SCRIPT), "Missing program " + SCRIPT);
        piped("topic create %s -p 2 -c retention.ms=30d -c retention.bytes=10GB");
        piped("produce %s a b c -p 0");
        piped("group reset %1$s -t %1$s:0 --to 1 --execute");
        piped("queue create %s workers --from 1h");
        TaffrailCommand.runWithInput(
                "\"string\"", "schema", "register", name + "-value", "-", "--http", node.httpUrl());
        terminal(
                "profile create staging -b %s --http %s"
                        .formatted(node.bootstrapServers(), node.httpUrl()),
                "",
                "");

        // A slow broker leaves a cell unknown.
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(terminal("topic list --profile staging", "", ""))
                                .containsPattern(name + " +2 +1 +3 +\\d+ B +30d, 10GB"));
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(terminal("--profile staging group list", "", ""))
                                .containsPattern(name + " +Empty .* 0 +2 +" + name));
        assertThat(terminal("--profile staging topic describe " + name, "", ""))
                .containsPattern("retention.ms +2592000000 \\(30d\\) +topic")
                .containsPattern("cleanup.policy +delete +default");
        assertThat(terminal("--profile staging consume " + name, "add --from start", "\u0003"))
                .contains("Waiting for new records");

        assertThat(terminal("--profile staging topic delete " + name, QUESTION, "\n"))
                .contains(
                        "up to 3 records",
                        "1 consumer group: " + name,
                        "The schema " + name + "-value remains",
                        "with profile staging?",
                        "Nothing was changed");
        assertThat(terminal("--profile staging queue delete " + name + " workers", QUESTION, "y\n"))
                .contains(
                        "This deletes queue workers",
                        "recreates the queue",
                        "deleted queue workers");
        assertThat(piped("topic list").lines()).contains(name);
        assertThat(terminal("--profile staging topic delete --yes " + name, "", ""))
                .contains("deleted " + name)
                .doesNotContain(QUESTION);
    }

    @Test
    void creatingAQueueAgainSaysThatItExists() {
        piped("topic create %s");

        assertThat(piped("queue create %s workers")).contains("created queue workers");
        assertThat(piped("queue create %s workers")).contains("kept the existing queue workers");
        assertThat(piped("queue create %s workers --from end"))
                .contains("altered the existing queue workers");
    }

    private String piped(String line) {
        Program run =
                TaffrailCommand.run(
                        "-b %s --http %s %s"
                                .formatted(
                                        node.bootstrapServers(),
                                        node.httpUrl(),
                                        line.formatted(name))
                                .split(" "));
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    /** Types the reply once the command has printed the prompt. */
    private String terminal(String line, String prompt, String reply)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile(home, "output", null);
        // The children of a background job ignore Ctrl-C unless the signal is reset.
        String command =
                "exec env --default-signal=INT '%s/bin/java' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s %s"
                        .formatted(System.getProperty("java.home"), Taffrail.class.getName(), line);
        var builder =
                new ProcessBuilder(SCRIPT.toString(), "-qec", command, "/dev/null")
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        Process process = builder.start();
        try {
            if (!prompt.isEmpty()) {
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(output).content(UTF_8).contains(prompt));
                process.getOutputStream().write(reply.getBytes(UTF_8));
                process.getOutputStream().flush();
            }
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
