package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Controller 1 gets its directory from an earlier cluster with the same ids and addresses. */
@Tag("slow")
class OtherClusterTest {

    @TempDir Path directory;

    @Test
    void itNeitherVotesNorLeadsNorFollowsAndJoinsOnceItIsEmpty() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            Path earlier = keepEarlierCluster(controllers);
            controllers.startAll().foundWithABroker();
            controllers.createTopic("present");
            controllers.awaitEqualImages();
            String clusterId = controllers.leader().image().clusterId();
            stopAll(controllers);
            controllers.wipe(1);
            FileSystemUtils.copyRecursively(earlier, controllers.directory(1));

            // Its log is the longest, and with one other controller it would have a majority.
            controllers.start(1);
            controllers.start(2);
            await().during(Duration.ofSeconds(2)).until(() -> !controllers.hasLeader());
            assertThat(controllers.broken()).as("neither knows which one is wrong").isEmpty();

            controllers.start(3);
            await().atMost(Duration.ofSeconds(30)).until(() -> !controllers.broken().isEmpty());
            assertThat(controllers.leader().image().clusterId()).isEqualTo(clusterId);
            assertThat(controllers.log(1).leaderId()).isEqualTo(-1);
            controllers.stop(1);

            assertThatThrownBy(() -> controllers.start(1))
                    .hasMessageContaining("controllers [2, 3] belong to cluster " + clusterId)
                    .hasMessageContaining("move that directory away");

            controllers.wipe(1);
            controllers.start(1);
            controllers.awaitTopicOn(1, "present");
            assertThat(controllers.broken())
                    .allSatisfy(why -> assertThat(why).hasMessageStartingWith("controller 1 has"));
            controllers.broken().clear();
        }
    }

    private Path keepEarlierCluster(ThreeControllers controllers) throws Exception {
        controllers.foundWithABroker();
        for (int i = 0; i < 10; i++) {
            controllers.createTopic("earlier-" + i);
        }
        controllers.awaitEqualImages();
        stopAll(controllers);
        Path earlier = Files.move(controllers.directory(1), directory.resolve("earlier"));
        controllers.wipe(2);
        controllers.wipe(3);
        return earlier;
    }

    private static void stopAll(ThreeControllers controllers) throws IOException {
        for (int id = 1; id <= 3; id++) {
            controllers.stop(id);
        }
    }
}
