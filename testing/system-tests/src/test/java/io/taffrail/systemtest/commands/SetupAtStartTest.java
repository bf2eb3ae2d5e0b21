package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code taffrail up --apply}, and the fixtures of the testing guide that use it. */
@Tag("system")
class SetupAtStartTest {

    @TempDir private Path directory;

    /** Saves a page's block of code in that language. */
    private Path save(String page, String language, int index, String name) throws IOException {
        String text = Files.readString(SourceTree.resolve("docs/guides/" + page + ".md"));
        return Files.writeString(
                directory.resolve(name),
                text.split("```" + language + "\n")[index + 1].split("```")[0]);
    }

    @Test
    void aSecuredNodeIsReadyOnlyWhenItsFileIsApplied() throws Exception {
        // The command waits for this pipe, so the node is observed before the file is applied.
        Path pipe = directory.resolve("taffrail.yaml");
        assertThat(Program.run("mkfifo", pipe.toString()).exitCode()).isZero();
        try (var executor = Executors.newSingleThreadExecutor();
                var node = new NodeProcess(directory)) {
            assertThat(TaffrailCommand.run("secure", "--data", node.data().toString()).exitCode())
                    .isZero();
            node.options().addAll(List.of("--apply", pipe.toString()));
            node.environment().put("TOPIC", "orders");
            var started =
                    executor.submit(() -> {
                        node.start();
                        return node.output();
                    });
            String readiness = "curl -sk https://127.0.0.1:%d/readyz".formatted(node.httpPort());
            await().atMost(Duration.ofMinutes(2))
                    .until(() ->
                            ProcessHandle.current()
                                    .descendants()
                                    .anyMatch(SetupAtStartTest::isApply));
            assertThat(Program.shell(readiness).output()).contains("OUT_OF_SERVICE");

            Files.writeString(pipe, "topics:\n  - name: ${TOPIC}\n");

            assertThat(started.get()).containsSubsequence("created topic orders", "taffrail is up");
            assertThat(Program.shell(readiness).output()).contains("\"UP\"");
        }
    }

    private static boolean isApply(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains("NOP_FallbackServiceProvider");
    }

    @Test
    void aNodeExitsIfItsFileIsInvalid() throws Exception {
        Path file = Files.writeString(directory.resolve("taffrail.yaml"), "topics:\n  - nam: a\n");
        try (var node = new NodeProcess(directory)) {
            node.environment().put("TAFFRAIL_APPLY", file.toString());

            assertThatThrownBy(node::start)
                    .hasMessageContainingAll(
                            "taffrail.yaml:2: Unknown field nam", "was not applied")
                    .hasMessageNotContaining("has no effect");
            assertThat(node.awaitExit()).isEqualTo(1);
        }
    }

    @Test
    @Tag("swarm")
    @Tag("clients")
    void thePytestFixtureWorks() throws IOException {
        save("testing", "python", 0, "conftest.py");
        save("testing", "python", 1, "test_orders.py");

        assertThat(runTests(Installed.program("pytest") + " -q --basetemp=temporary"))
                .contains("1 passed");
    }

    @Test
    @Tag("swarm")
    @Tag("clients")
    void theNodeJsFixtureWorks() throws IOException {
        save("testing", "ts", 0, "taffrail.ts");
        save("testing", "ts", 1, "orders.test.ts");

        assertThat(runTests("node --test --test-reporter=tap")).contains("# pass 1");
    }

    private String runTests(String command) throws IOException {
        save("setup", "yaml", 0, "taffrail.yaml");
        Program tests =
                Program.shell(
                        "cd '%s' && PATH='%s':$PATH %s"
                                .formatted(directory, SourceTree.ROOT, command));
        assertThat(tests.exitCode()).as(tests.output()).isZero();
        return tests.output();
    }
}
