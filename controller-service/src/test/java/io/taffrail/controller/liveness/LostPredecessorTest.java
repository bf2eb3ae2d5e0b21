package io.taffrail.controller.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.quorum.Predecessor;
import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controller of joined node 2 is elected at time 0, after that of node 1. */
class LostPredecessorTest {

    private final Heartbeats heartbeats = new Heartbeats(2_000, true);
    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void elect() {
        for (int id : List.of(1, 2, 1001, 1002)) {
            image =
                    image.evolve(
                            new NodeRegistered(
                                    new NodeImage(
                                            id,
                                            NodeRole.of(id),
                                            1,
                                            new UUID(0, id),
                                            List.of(
                                                    new Endpoint(
                                                            Endpoint.KAFKA,
                                                            "node-" + id % 1000,
                                                            9092)),
                                            null,
                                            false,
                                            false,
                                            List.of())),
                            1);
        }
        image =
                image.evolve(
                        new ConfigChanged(
                                ConfigResource.ALL_BROKERS,
                                RebalanceConfigs.MEMBERS,
                                "1@node-1:9094,2@node-2:9094"),
                        2);
        heartbeats.begin(image, 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 100, true", "1000, 2000, false", "500, 3000, false"})
    void onlyTheNodesInItsProcessAreFencedEarly(long nowMs, long silentMs, boolean hasExited) {
        assertThat(fenced("node-1", nowMs, silentMs, hasExited))
                .containsExactly(new FenceNode(1, 1), new FenceNode(1001, 1));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a pause below the session timeout, node-1, 1200, 1999, false",
        "no time to respond, node-1, 499, 3000, false",
        "no quorum for a minute, node-1, 1900, 60000, true",
        "a separate controller, elsewhere, 1900, 3000, true"
    })
    void weakerEvidenceFencesNoNode(
            String what, String host, long nowMs, long silentMs, boolean hasExited) {
        assertThat(fenced(host, nowMs, silentMs, hasExited)).as(what).isEmpty();
    }

    @Test
    void aHeartbeatOfOneRoleShowsThatTheProcessRuns() {
        heartbeats.onHeartbeat(1001, 1, "connection", 100);
        assertThat(fenced("node-1", 1_500, 2_500, true)).isEmpty();
    }

    @Test
    void aPauseOfTheSuccessorDoesNotCountAsTimeToRespond() {
        heartbeats.resumed(1_400, 1_500);
        assertThat(fenced("node-1", 1_500, 2_500, false)).isEmpty();
    }

    @Test
    void theFirstRegistrationAfterTheElectionRenewsASession() {
        heartbeats.onFound(2, 1_500);
        heartbeats.onFound(2, 3_000);

        assertThat(heartbeats.expired(image, 3_499)).hasSize(3).doesNotContain(new FenceNode(2, 1));
        assertThat(heartbeats.expired(image, 3_500)).contains(new FenceNode(2, 1));
    }

    private List<ControllerCommand> fenced(
            String host, long nowMs, long silentMs, boolean hasExited) {
        heartbeats.onPredecessor(
                image,
                new Predecessor(new QuorumConfig.Peer(1, host, 9094), silentMs, hasExited),
                nowMs);
        return heartbeats.expired(image, nowMs);
    }
}
