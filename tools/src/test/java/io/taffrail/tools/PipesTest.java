package io.taffrail.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The functions that carry exit statuses to the result of a build or a test run. */
class PipesTest {
    @TempDir Path directory;

    private Script run(String script) throws Exception {
        return Script.run(
                directory,
                Map.of("TREE", Script.TREE.toString()),
                ". \"$TREE/tools/pipes.sh\"; " + script);
    }

    @ParameterizedTest
    @CsvSource({"exit 0, 0", "exit 3, 1", "kill -9 $$, 1"})
    void theCommandDecidesTheStatusAndTheReaderGetsAllItsOutput(String end, int status)
            throws Exception {
        Script done =
                run(
                        "mark() { sed 's/^/read /'; }; through mark sh -c 'echo passed; echo BUILD FAILURE >&2; %s'"
                                .formatted(end));

        assertThat(done.exitCode()).isEqualTo(status);
        assertThat(done.output()).contains("read passed\nread BUILD FAILURE\n");
    }

    @ParameterizedTest
    @CsvSource({"true, true, 0", "false, true, 1", "true, false, 1", "false, false, 1"})
    void twoFunctionsFailIfEitherDoes(String first, String second, int status) throws Exception {
        Script done =
                run(
                        "a() { echo passed; %s; }; b() { echo second; %s; }; together a b"
                                .formatted(first, second));

        assertThat(done.exitCode()).isEqualTo(status);
        assertThat(done.output()).contains("passed", "second");
    }

    @Test
    void twoFunctionsRunAtOnce() throws Exception {
        Script done = run("mkfifo f; a() { echo met >f; }; b() { cat f; }; together a b");

        assertThat(done).isEqualTo(new Script(0, "met\n"));
    }
}
