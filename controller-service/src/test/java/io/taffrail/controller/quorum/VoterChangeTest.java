package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds and removes controllers while the others keep serving (KIP-853). */
@Tag("slow")
class VoterChangeTest {

    @TempDir Path directory;

    @Test
    void aFourthIsAddedOnceItRunsAndAnotherRemoved() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            controllers.createTopic("before");
            QuorumConfig.Peer fourth = controllers.addPeer(4);
            controllers.start(4);
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> Files.exists(controllers.directory(4).resolve("joining")));
            assertThat(controllers.leader().quorum().voters()).hasSize(3);

            await().atMost(Duration.ofSeconds(30))
                    .until(() ->
                            change(controllers, new VoterChange.Add(fourth)) instanceof Accepted);
            controllers.awaitVoters(1, 2, 3, 4);
            controllers.awaitTopicOn(4, "before");
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> !Files.exists(controllers.directory(4).resolve("joining")));

            int removed = controllers.follower(4);
            assertThat(change(controllers, new VoterChange.Remove(removed)))
                    .isEqualTo(new Accepted());
            assertThat(controllers.leader().quorum().voters())
                    .extracting(QuorumStatus.Voter::id)
                    .doesNotContain(removed)
                    .contains(4);
            controllers.stop(removed);

            controllers.stop(4);
            controllers.start(4);
            controllers.createTopic("after");
            controllers.awaitTopicOn(4, "after");
            assertThat(controllers.leader().quorum().voters())
                    .as("who votes is in the log, and outlives restarts")
                    .hasSize(3);
        }
    }

    @Test
    void aNewcomerFindsALeaderThatItWasNotToldOf() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            QuorumConfig.Peer follower = controllers.peer(controllers.follower());
            QuorumConfig.Peer fourth = controllers.addPeer(4);
            JoinMarker.writeForNewcomer(controllers.directory(4));

            controllers.start(4, List.of(follower, fourth));

            controllers.awaitVoters(1, 2, 3, 4);
        }
    }

    @Test
    void aControllerThatBeganAloneGrowsToThree() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000)) {
            try (var alone =
                    new RatisMetadataLog(
                            QuorumConfig.alone(1, controllers.directory(1)),
                            Clock.system(),
                            9,
                            controllers.broken()::add)) {
                alone.start();
                await().atMost(Duration.ofSeconds(30)).until(alone::isLeader);
                ThreeControllers.ask(alone, new ControllerCommand.CreateCluster());
            }
            controllers.start(1);
            for (int id : List.of(2, 3)) {
                controllers.start(id);
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> Files.exists(controllers.directory(id).resolve("joining")));
                await().atMost(Duration.ofSeconds(30))
                        .until(() ->
                                change(controllers, new VoterChange.Add(controllers.peer(id)))
                                        instanceof Accepted);
            }

            controllers.stop(1);
            await().atMost(Duration.ofSeconds(30))
                    .until(() ->
                            ThreeControllers.ask(
                                            controllers.leader(),
                                            new ControllerCommand.CreateCluster())
                                    instanceof Accepted);
            controllers.start(1);
            controllers.awaitEqualImages();
            controllers.awaitVoters(1, 2, 3);
        }
    }

    @Test
    void theLeaderCanBeRemovedAndAnotherLeads() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            int leader = controllers.leaderId();

            CommandReply reply = change(controllers, new VoterChange.Remove(leader));

            assertThat(reply).isEqualTo(new Accepted());
            await().atMost(Duration.ofSeconds(20)).until(() -> !controllers.log(leader).isLeader());
            controllers.createTopic("after");
            assertThat(controllers.leader().quorum().voters())
                    .extracting(QuorumStatus.Voter::id)
                    .doesNotContain(leader);
        }
    }

    @Test
    void theLeaderCanBeRemovedWhileItIsWrittenTo() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            RatisMetadataLog leader = controllers.leader();
            int id = controllers.leaderId();
            var isOver = new AtomicBoolean();
            var replies = new ConcurrentLinkedQueue<CompletableFuture<CommandReply>>();
            Thread writer =
                    Thread.ofPlatform()
                            .daemon()
                            .start(() -> {
                                while (!isOver.get()) {
                                    replies.add(writeTo(leader, replies.size()));
                                    LockSupport.parkNanos(1_000_000);
                                }
                            });

            assertThat(change(controllers, new VoterChange.Remove(id))).isEqualTo(new Accepted());
            await().atMost(Duration.ofSeconds(20)).until(() -> !leader.isLeader());
            isOver.set(true);

            assertThat(writer.join(Duration.ofSeconds(20))).as("no write waits forever").isTrue();
            assertThat(replies)
                    .as("every write is answered")
                    .allSatisfy(reply -> reply.get(20, TimeUnit.SECONDS));
        }
    }

    private static CompletableFuture<CommandReply> writeTo(RatisMetadataLog leader, int count) {
        return leader.propose(
                new CreateTopic("topic-" + count, 1, 1, List.of(), Map.of()), "User:test");
    }

    @Test
    void aRemovalIsNotRedirectedToTheLeaderThatItRemoves() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            int leader = controllers.leaderId();
            QuorumConfig.Peer deposed = controllers.peer(controllers.follower());
            var all = List.of(controllers.peer(1), controllers.peer(2), controllers.peer(3));
            var rest = all.stream().filter(peer -> peer.id() != leader).toList();

            assertThatIOException()
                    .isThrownBy(() -> PeerProbe.changeMembers(deposed, all, rest, null));

            controllers.awaitVoters(1, 2, 3);
        }
    }

    @Test
    void aRemovalThatLeavesNoLiveMajorityIsRejected() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            int stopped = controllers.follower();
            controllers.stop(stopped);

            for (int live : List.of(controllers.leaderId(), controllers.follower())) {
                var rejected = (Rejected) change(controllers, new VoterChange.Remove(live));
                assertThat(rejected.rejected().reason()).isEqualTo(ErrorCode.INVALID_REQUEST);
                assertThat(rejected.rejected().message()).contains("a majority is 2");
            }

            assertThat(change(controllers, new VoterChange.Remove(stopped)))
                    .isEqualTo(new Accepted());
            controllers.createTopic("with-two-voters");
        }
    }

    @Test
    void aControllerCannotBeAddedUnderAnotherId() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            QuorumConfig.Peer voter = controllers.peer(controllers.follower());
            var alias = new QuorumConfig.Peer(4, voter.host(), voter.port());

            assertThat(change(controllers, new VoterChange.Add(alias)))
                    .isInstanceOf(Rejected.class);

            controllers.awaitVoters(1, 2, 3);
        }
    }

    @Test
    void aMemberThatStartsANewClusterAtItsAddressStops() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            int lost = controllers.follower();
            controllers.stop(lost);
            controllers.wipe(lost);
            PeerPorts.awaitFree(controllers.peer(lost).port());
            var failure = new CompletableFuture<Throwable>();
            var config =
                    new QuorumConfig(
                            lost,
                            List.of(controllers.peer(lost)),
                            controllers.directory(lost),
                            300,
                            10_000);

            try (var first =
                    new RatisMetadataLog(
                            config.joinableAt("127.0.0.1"), Clock.system(), 9, failure::complete)) {
                first.start();

                assertThat(failure.get(60, TimeUnit.SECONDS))
                        .hasMessageContaining("taffrail up --join");
                assertThat(first.image().nodes()).isEmpty();
            }
        }
    }

    @Test
    void invalidChangesAreRejected() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000).startAll()) {
            controllers.foundWithABroker();
            int follower = controllers.follower();

            assertThat(
                            reason(
                                    change(
                                            controllers,
                                            new VoterChange.Add(
                                                    new QuorumConfig.Peer(2, "127.0.0.1", 1)))))
                    .isEqualTo(ErrorCode.DUPLICATE_VOTER);
            assertThat(reason(change(controllers, new VoterChange.Remove(9))))
                    .isEqualTo(ErrorCode.VOTER_NOT_FOUND);
            assertThat(
                            reason(
                                    controllers
                                            .log(follower)
                                            .changeVoters(new VoterChange.Remove(1), "User:test")
                                            .get(20, TimeUnit.SECONDS)))
                    .isEqualTo(ErrorCode.NOT_CONTROLLER);
        }
    }

    private static CommandReply change(ThreeControllers controllers, VoterChange change)
            throws Exception {
        return controllers.leader().changeVoters(change, "User:test").get(30, TimeUnit.SECONDS);
    }

    private static ErrorCode reason(CommandReply reply) {
        return ((Rejected) reply).rejected().reason();
    }
}
