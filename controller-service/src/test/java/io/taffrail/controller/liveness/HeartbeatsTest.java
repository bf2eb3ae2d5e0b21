package io.taffrail.controller.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.BeginShutdown;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.liveness.Heartbeats.Heartbeat;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {

    private static final long EPOCH = 5;

    private final Heartbeats heartbeats = new Heartbeats(2_000, true);
    private final MetadataImage fenced =
            MetadataImage.EMPTY.evolve(
                    new NodeRegistered(
                            new NodeImage(
                                    1,
                                    NodeRole.BROKER,
                                    EPOCH,
                                    new UUID(0, 1),
                                    List.of(),
                                    null,
                                    true,
                                    false,
                                    List.of())),
                    EPOCH);
    private final MetadataImage alive = fenced.evolve(new NodeUnfenced(1, EPOCH), 6);

    @Test
    void aCloneIsRejectedWhileTheOriginalIsConnectedAndTheOriginalOnceItWasReplaced() {
        var clone =
                new ControllerCommand.RegisterNode(
                        1, "", new UUID(0, 2), List.of(), null, List.of(new UUID(3, 3)));
        heartbeats.begin(alive, 0);
        assertThat(heartbeats.rejection(alive, clone, -1, 10))
                .as("a restart together with the controller")
                .isEmpty();

        heartbeats.onHeartbeat(1, EPOCH, "connection", 100);
        assertThat(heartbeats.rejection(alive, clone, -1, 500).orElseThrow().rejected().reason())
                .isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
        assertThat(heartbeats.rejection(alive, clone, -1, 2_100))
                .as("after a power loss")
                .isEmpty();
        heartbeats.closed(alive, 1, "connection", 1_200);
        assertThat(heartbeats.rejection(alive, clone, -1, 500)).as("after a kill").isEmpty();
        assertThat(
                        heartbeats
                                .rejection(alive, clone, EPOCH - 1, 500)
                                .orElseThrow()
                                .rejected()
                                .reason())
                .isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
    }

    @Test
    void aNodeThatHasCaughtUpWithItsRegistrationMayServe() {
        assertThat(Heartbeats.commandFor(fenced, new Heartbeat(1, EPOCH, EPOCH, false, false)))
                .contains(new UnfenceNode(1, EPOCH));
        assertThat(Heartbeats.commandFor(fenced, new Heartbeat(1, EPOCH, EPOCH - 1, false, false)))
                .as("it does not know yet that it is registered")
                .isEmpty();
        assertThat(Heartbeats.commandFor(fenced, new Heartbeat(1, EPOCH, EPOCH, true, false)))
                .as("it does not want to")
                .isEmpty();
    }

    @Test
    void aNodeMayRequestFencingOrShutdown() {
        assertThat(Heartbeats.commandFor(alive, new Heartbeat(1, EPOCH, 9, true, false)))
                .contains(new FenceNode(1, EPOCH));
        assertThat(Heartbeats.commandFor(alive, new Heartbeat(1, EPOCH, 9, false, true)))
                .contains(new BeginShutdown(1, EPOCH));
        assertThat(Heartbeats.commandFor(alive, new Heartbeat(1, EPOCH, 9, false, false)))
                .isEmpty();
    }

    @Test
    void heartbeatsOfAnEarlierRegistrationAreIgnored() {
        assertThat(Heartbeats.commandFor(fenced, new Heartbeat(1, EPOCH - 1, 9, false, false)))
                .isEmpty();
        heartbeats.onHeartbeat(1, EPOCH - 1, "connection", 1_000);
        assertThat(heartbeats.expired(alive, 1_001)).contains(new FenceNode(1, EPOCH));
    }

    @Test
    void aSilentNodeIsFencedAfterTheSessionTimeoutAndNotBefore() {
        heartbeats.onHeartbeat(1, EPOCH, "connection", 1_000);

        assertThat(heartbeats.expired(alive, 2_999)).isEmpty();
        assertThat(heartbeats.expired(alive, 3_000)).containsExactly(new FenceNode(1, EPOCH));
    }

    @Test
    void aNodeThatIsFencedAlreadyIsNotFencedAgain() {
        assertThat(heartbeats.expired(alive.evolve(new NodeFenced(1, EPOCH), 7), 9_000)).isEmpty();
    }

    @Test
    void aClosedConnectionCountsAsATimeout() {
        heartbeats.onHeartbeat(1, EPOCH, "connection", 1_000);

        assertThat(heartbeats.closed(alive, 1, "connection", 1_200))
                .contains(new FenceNode(1, EPOCH));
    }

    @Test
    void behindAProxyOnlySilenceFencesANode() {
        var proxied = new Heartbeats(2_000, false);
        proxied.onHeartbeat(1, EPOCH, "connection", 1_000);

        assertThat(proxied.closed(alive, 1, "connection", 1_200)).isEmpty();
        assertThat(proxied.expired(alive, 2_999)).isEmpty();
        assertThat(proxied.expired(alive, 3_000)).containsExactly(new FenceNode(1, EPOCH));
    }

    @Test
    void anOldConnectionThatClosesLateFencesNoNode() {
        assertThat(heartbeats.onHeartbeat(1, EPOCH, "old", 1_000)).isTrue();
        assertThat(heartbeats.onHeartbeat(1, EPOCH, "old", 1_100)).isFalse();
        assertThat(heartbeats.onHeartbeat(1, EPOCH, "new", 1_200)).isTrue();

        assertThat(heartbeats.closed(alive, 1, "old", 1_200)).isEmpty();
        assertThat(heartbeats.expired(alive, 1_300)).isEmpty();
    }

    @Test
    void aPauseOfTheControllerCountsAgainstNoNode() {
        heartbeats.onHeartbeat(1, EPOCH, "connection", 1_000);

        heartbeats.resumed(1_800, 3_200);

        assertThat(heartbeats.closed(alive, 1, "connection", 3_210)).isEmpty();
        assertThat(heartbeats.expired(alive, 4_799)).isEmpty();
        assertThat(heartbeats.expired(alive, 4_800)).hasSize(1);
    }

    @Test
    void aNewLeaderGivesEveryNodeAFullSession() {
        heartbeats.begin(alive, 50_000);

        assertThat(heartbeats.expired(alive, 51_999)).isEmpty();
        assertThat(heartbeats.expired(alive, 52_000)).hasSize(1);
    }
}
