package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code web-ui/dev/topicJobs.mjs}, which also covers lost responses and an expired session.
 */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
class TopicJobsPageTest {

    private static final int SCRIPT_S_MAX = 400;

    @TempDir Path directory;

    @Test
    @Timeout(SCRIPT_S_MAX + 100)
    void aTopicAndItsDataAreCreatedRepairedAndDeleted() throws Exception {
        Installed.assumeChromium();
        try (var node = SecuredNode.start(directory)) {
            Program script =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "node",
                            SourceTree.resolve("web-ui", "dev", "topicJobs.mjs").toString(),
                            "--url",
                            node.httpUrl(),
                            "--user",
                            SecuredNode.ADMIN,
                            "--password",
                            SecuredNode.PASSWORD);

            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }
}
