package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** The steps of "Lost controller majority" in docs/guides/recover-controllers.md. */
@Tag("slow")
class LostMajorityTest {

    @TempDir Path directory;

    @Test
    void copiesOfTheSurvivorFormTheQuorumAgain() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            controllers.createTopic("before");
            controllers.awaitEqualImages();
            String clusterId = controllers.leader().image().clusterId();
            int survivor = controllers.follower();
            List<Integer> lost = List.of(controllers.follower(survivor), controllers.leaderId());
            for (int id : lost) {
                controllers.stop(id);
                controllers.wipe(id);
            }
            for (int id : lost) {
                controllers.start(id);
            }
            await().during(Duration.ofSeconds(1)).until(() -> !controllers.hasLeader());

            for (int id = 1; id <= 3; id++) {
                controllers.stop(id);
            }
            for (int id : lost) {
                controllers.wipe(id);
                FileSystemUtils.copyRecursively(
                        controllers.directory(survivor), controllers.directory(id));
            }
            controllers.startAll();

            controllers.createTopic("after");
            controllers.awaitEqualImages();
            controllers.stop(survivor);
            assertThat(controllers.leader().image().clusterId()).isEqualTo(clusterId);
            assertThat(controllers.leader().image().topics()).hasSize(2);
        }
    }
}
