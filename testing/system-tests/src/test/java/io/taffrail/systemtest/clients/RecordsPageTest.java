package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Searches, reads and produces records in a browser. {@code web-ui/dev/records.mjs} contains the
 * checks, and prints a line for each.
 */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
class RecordsPageTest {

    private static final int SCRIPT_S_MAX = 400;
    private static final String KEPT = "✓ ";
    private static final String BROKEN = "✕ ";

    @TestFactory
    List<DynamicTest> inABrowser() {
        Installed.assumeChromium();
        Program script =
                Program.runWithin(
                        SCRIPT_S_MAX,
                        "node",
                        SourceTree.resolve("web-ui", "dev", "records.mjs").toString(),
                        "--url",
                        "http://127.0.0.1:" + Node.shared().httpPort());
        List<DynamicTest> promises =
                script.output()
                        .lines()
                        .filter(line -> line.startsWith(KEPT) || line.startsWith(BROKEN))
                        .map(line ->
                                DynamicTest.dynamicTest(
                                        line.substring(KEPT.length()),
                                        () -> assertThat(line).startsWith(KEPT)))
                        .toList();
        boolean isBroken = script.output().lines().anyMatch(line -> line.startsWith(BROKEN));
        assertThat(script.exitCode()).as(script.output()).isEqualTo(isBroken ? 1 : 0);
        assertThat(promises).as(script.output()).isNotEmpty();
        return promises;
    }
}
