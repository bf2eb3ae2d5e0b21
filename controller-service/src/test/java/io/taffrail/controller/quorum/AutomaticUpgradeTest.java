package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AutomaticUpgradeTest {

    private static final short LOWEST = RulesLevels.SUPPORTED.min();

    @TempDir private Path directory;

    @Test
    void aControllerLeadsOnlyAfterItHasRaisedTheLevel() throws Exception {
        List<Throwable> broken = new CopyOnWriteArrayList<>();
        QuorumConfig config = QuorumConfig.alone(1, directory);
        try (var earlier = new RatisMetadataLog(config, Clock.system(), 1, broken::add)) {
            earlier.start();
            soon().until(earlier::isLeader);
            ThreeControllers.ask(earlier, new CreateCluster((short) 1));
        }

        try (var log = new RatisMetadataLog(config, Clock.system(), 2, broken::add)) {
            CompletableFuture<Short> levelWhenLeading = levelWhenLeading(log);
            log.start();

            assertThat(levelWhenLeading.get(30, TimeUnit.SECONDS)).isEqualTo(LOWEST);
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void aMajorityRaisesTheLevelAndALateVoterFollows() throws Exception {
        try (var controllers = stoppedAt(5)) {
            controllers.start(1);
            controllers.start(2);
            assertThat(controllers.leader().image().rulesLevel()).isEqualTo(LOWEST);

            controllers.start(3);
            soon().until(() -> controllers.log(3).image().rulesLevel() == LOWEST);
        }
    }

    /** The oldest releases respond to every query with their cluster id. */
    @ParameterizedTest
    @ValueSource(strings = {"10", "mJ3dPq0RT5Wc6kq9Xh2LAg"})
    void aControllerStopsBesideAnOlderOneAndKeepsTheLevel(String response) throws Exception {
        try (var controllers = stoppedAt(5);
                var _ = startOlder(controllers, 2, response)) {
            controllers.start(1);

            soon().until(() -> !controllers.broken().isEmpty());
            assertThat(controllers.broken().removeFirst())
                    .isInstanceOf(UnreadableMetadata.class)
                    .hasMessageContainingAll("controller 2", "stop all nodes");
            assertThat(controllers.log(1).image().rulesLevel()).isEqualTo((short) 5);
            assertThat(controllers.log(1).isLeader()).isFalse();
        }
    }

    @Test
    void anOlderControllerDoesNotStopAnUpgradedCluster() throws Exception {
        try (var controllers = stoppedAt(LOWEST);
                var _ = startOlder(controllers, 3, "10")) {
            controllers.start(1);
            controllers.start(2);

            assertThat(ThreeControllers.ask(controllers.leader(), new CreateCluster()))
                    .isInstanceOf(Accepted.class);
            assertThat(controllers.broken()).isEmpty();
        }
    }

    @Test
    void anOperatorCanRaiseTheLevelOnlyWhileEveryVoterIsUp() throws Exception {
        try (var controllers = new ThreeControllers(directory, 1_000).startAll()) {
            ThreeControllers.ask(controllers.leader(), new CreateCluster((short) (LOWEST - 1)));
            var raise = new UpdateFeature(RulesLevels.FEATURE, LOWEST, false);
            int follower = controllers.follower();

            controllers.stop(follower);
            assertThat(ThreeControllers.ask(controllers.leader(), raise).toString())
                    .contains("controller %d is down".formatted(follower));

            controllers.start(follower);
            soon().until(() ->
                    ThreeControllers.ask(controllers.leader(), raise) instanceof Accepted);
        }
    }

    /** The leader stops last, because a successor would raise the level. */
    private ThreeControllers stoppedAt(int level) throws Exception {
        var controllers = new ThreeControllers(directory, 1_000).startAll();
        ThreeControllers.ask(controllers.leader(), new CreateCluster((short) level));
        controllers.awaitEqualImages();
        int leader = controllers.leaderId();
        for (int id :
                List.of(controllers.follower(), controllers.follower(controllers.follower()))) {
            controllers.kill(id);
        }
        controllers.kill(leader);
        return controllers;
    }

    /** Reports that level, and otherwise takes no part in the quorum. */
    private RaftServer startOlder(ThreeControllers controllers, int id, String response)
            throws IOException {
        QuorumConfig.Peer peer = controllers.peer(id);
        PeerPorts.awaitFree(peer.port());
        var config =
                new QuorumConfig(
                        id,
                        List.of(controllers.peer(1), controllers.peer(2), controllers.peer(3)),
                        directory.resolve("older"),
                        60_000,
                        1_000,
                        5_000,
                        null);
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(RatisNames.peerId(id))
                        .setGroup(RatisNames.group(config.peers()))
                        .setProperties(RatisProperties.of(config))
                        .setStateMachine(
                                new BaseStateMachine() {
                                    @Override
                                    public CompletableFuture<Message> queryStale(
                                            Message request, long minIndex) {
                                        return CompletableFuture.completedFuture(
                                                request.getContent().isEmpty()
                                                        ? Message.EMPTY
                                                        : Message.valueOf(response));
                                    }
                                })
                        .build();
        server.start();
        return server;
    }

    private static CompletableFuture<Short> levelWhenLeading(MetadataLog log) {
        var level = new CompletableFuture<Short>();
        log.listen(
                new MetadataLog.Listener() {
                    @Override
                    public void onApplied(
                            MetadataEntry entry, MetadataImage before, MetadataImage after) {}

                    @Override
                    public void onSnapshot(MetadataImage image) {}

                    @Override
                    public void onLeadership(boolean isLeader) {
                        level.complete(log.image().rulesLevel());
                    }
                });
        return level;
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(30));
    }
}
