package io.taffrail.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script in a small repository, whose steps print what a file of their name says. */
@Tag("system")
class ReleaseCheckTest {
    @TempDir Path tree;

    @BeforeEach
    void createRepository() throws Exception {
        Files.createDirectories(tree.resolve("tools"));
        Files.copy(Script.TREE.resolve("tools/release-check"), tree.resolve("tools/release-check"));
        Script created =
                run(
                        """
                        mkdir bench target
                        echo target >.gitignore
                        printf 'disks x\\nstorage y\\n' >tools/swarm-parts.txt
                        echo 'echo 1.0.0' | tee tools/release tools/earlier-release bench/upgrade bench/regression
                        echo 'if [ -f "target/$2" ]; then . "target/$2"; fi' >test
                        chmod -R +x test tools bench
                        git init -q && git config user.name test && git config user.email test@example.com
                        git config commit.gpgsign false && git add . && git commit -qm first
                        """);
        assertThat(created.exitCode()).as(created.output()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    echo PASSED: 3 passed, 0 failed, 10 skipped in 1 min 2 s | not run: 10 of its tests
                    echo PASSED: 3 passed, 2 skipped in 1 min; echo late     | not run: 2 of its tests
                    echo No test ran.; echo FAILED; exit 1                   | not run: all of its tests
                    echo test: missing prerequisites: Go; exit 1             | not run: missing prerequisites: Go
                    echo fill-disks is skipped: it needs root                | not run: the faults
                    kill -9 $PPID                                            | not run: interrupted
                    git commit -q --allow-empty -m second                    | not run: the tree changed
                    exit 1                                                   | FAILED
                    """)
    void onlyWhatHasNotPassedIsResumed(String behaviour, String result) throws Exception {
        Files.writeString(tree.resolve("target/storage"), behaviour);
        assertThat(run("check").exitCode()).isNotZero();
        assertThat(run("check --status").output())
                .containsPattern("disks .* passed")
                .containsPattern("storage .* " + result);

        Script resumed = run("rm target/storage && check");

        assertThat(resumed.exitCode()).isZero();
        assertThat(resumed.output()).contains("storage: passed").doesNotContain("disks: ");
    }

    @Test
    void aResultBelongsToItsCommitAndTheDescendants() throws Exception {
        run("check && git commit -q --allow-empty -m fix");

        assertThat(run("check disks").output())
                .containsPattern("disks +\\w{9} +0 .* passed")
                .containsPattern("storage +\\w{9} +1 .* passed");
        assertThat(run("git reset -q HEAD~ && check --status").output())
                .containsPattern("disks .* not run");
        assertThat(run("touch changed && check").output()).contains("Commit or stash");
    }

    @Test
    void namedStepsDecideTheStatusAndLeaveTheTreeUnchanged() throws Exception {
        Files.writeString(tree.resolve("target/storage"), "exit 1");

        assertThat(run("check full disks").exitCode()).isZero();
        assertThat(run("check storage disks").exitCode()).isOne();
        assertThat(run("check dsks").output()).contains("unknown step", "storage");
        assertThat(run("git status --porcelain").output()).isEmpty();
    }

    @Test
    void theResultsOfAnotherVersionDoNotCount() throws Exception {
        run("check && echo 'echo 1.1.0' >tools/release && git commit -qam next");

        assertThat(run("check disks").output())
                .containsPattern("disks .* passed")
                .containsPattern("storage .* not run");
    }

    @Test
    void searchedSeedsSurviveTheNextStep() throws Exception {
        String searched = "testing/simulation/target";
        Files.writeString(
                tree.resolve("target/disks"),
                "mkdir -p %s && echo 7 a bug >%1$s/known-seeds.txt".formatted(searched));
        Files.writeString(tree.resolve("target/storage"), "rm -rf " + searched);

        String advice = run("check disks storage | sed -n 's/.*To store them, run: //p'").output();

        assertThat(run(advice).exitCode()).isZero();
        assertThat(tree.resolve("testing/simulation/known-seeds.txt")).hasContent("7 a bug");
    }

    private Script run(String script) throws Exception {
        return Script.run(tree, Map.of(), "check() { tools/release-check \"$@\"; }; " + script);
    }
}
