package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LeaderWatchTest {

    @Test
    void aLeaderThatRefusesConnectionsIsReplacedWithoutATimeout(@TempDir Path directory)
            throws Exception {
        try (var three = new ThreeControllers(directory, 1_000)) {
            three.electAfter(Duration.ofSeconds(3));
            three.startAll();
            three.foundWithABroker();
            three.awaitEqualImages();
            // Neither follower can time out any more.
            three.electAfter(Duration.ofHours(1));
            int first = restart(three, three.follower());
            restart(three, three.follower(first));
            int lost = three.leaderId();
            int successor = three.follower();
            await().until(() ->
                    three.leader().quorum().voters().stream()
                                    .map(QuorumStatus.Voter::lastIndex)
                                    .distinct()
                                    .count()
                            == 1);

            three.kill(lost);

            assertThat(three.leaderId()).isEqualTo(successor);
            assertThat(three.log(successor).predecessor().orElseThrow().peer())
                    .isEqualTo(three.peer(lost));
            three.createTopic("after");
        }
    }

    private static int restart(ThreeControllers three, int id) throws Exception {
        three.stop(id);
        three.start(id);
        three.createTopic("after-" + id);
        three.awaitEqualImages();
        return id;
    }
}
