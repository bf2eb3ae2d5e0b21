package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.getField;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The successor that a leader has chosen does not take over. */
@Tag("slow")
class FailedSuccessorTest {

    private static final String REQUEST_VOTE = "RaftServerImpl.requestVote";
    private static final String START_ELECTION = "RaftServerImpl.startLeaderElection";

    @TempDir Path directory;
    private ThreeControllers controllers;
    private RatisMetadataLog leader;
    private int leaderId;

    @BeforeEach
    void start() throws Exception {
        controllers = new ThreeControllers(directory, 10_000).startAll();
        controllers.foundWithABroker();
        leader = controllers.leader();
        leaderId = controllers.leaderId();
        // A voter with a shorter log could not win.
        await().until(() -> distinctLogEnds() == 1);
    }

    private long distinctLogEnds() {
        return leader.quorum().voters().stream()
                .map(QuorumStatus.Voter::lastIndex)
                .distinct()
                .count();
    }

    @AfterEach
    void stop() throws Exception {
        CodeInjectionForTesting.remove(REQUEST_VOTE);
        CodeInjectionForTesting.remove(START_ELECTION);
        controllers.close();
    }

    @Test
    void anotherVoterThatWinsRemovesTheLeader() throws Exception {
        var chosen = new AtomicInteger(-1);
        deliverVoteRequestsOf(candidate -> {
            chosen.compareAndSet(-1, candidate);
            return candidate != chosen.get() && candidate != leaderId;
        });

        assertRemoved();
    }

    @Test
    void aReelectedLeaderTransfersLeadershipAgain() throws Exception {
        long term = leader.quorum().term();
        var isReelected = new AtomicBoolean();
        CodeInjectionForTesting.put(
                START_ELECTION,
                (_, _, args) -> {
                    var request = (StartLeaderElectionRequestProto) args[0];
                    isReelected.compareAndSet(false, request.getLeaderLastEntry().getTerm() > term);
                    return true;
                });
        deliverVoteRequestsOf(candidate -> isReelected.get() || candidate == leaderId);

        assertRemoved();
        assertThat(isReelected).isTrue();
    }

    @Test
    void theLeaderIsNotRemovedIfTheSuccessorStopsDuringItsElection() throws Exception {
        var chosen = new CompletableFuture<Integer>();
        var hasStopped = new AtomicBoolean();
        deliverVoteRequestsOf(candidate -> {
            chosen.complete(candidate);
            return hasStopped.get() && candidate != leaderId;
        });
        var removal = leader.changeVoters(new VoterChange.Remove(leaderId), "User:test");

        await().until(() -> !leader.isLeader());
        controllers.kill(chosen.get(20, TimeUnit.SECONDS));
        hasStopped.set(true);

        assertThat(removal.get(60, TimeUnit.SECONDS)).isInstanceOf(Rejected.class);
        CodeInjectionForTesting.remove(REQUEST_VOTE);
        awaitWrite();
        assertThat(controllers.leader().quorum().voters()).hasSize(3);
    }

    @Test
    void noOtherLeaderIsAskedIfTheSuccessorStopsAfterTheProbe() throws Exception {
        var all = List.of(controllers.peer(1), controllers.peer(2), controllers.peer(3));
        controllers.kill(leaderId);
        awaitWrite();
        Object voters = getField(controllers.log(controllers.follower()), "voters");
        var transfer = (LeadershipTransfer) getField(voters, "transfer");

        assertThat(transfer.removeItself(controllers.peer(leaderId), all))
                .isInstanceOf(Rejected.class);

        awaitWrite();
    }

    @Test
    void theLeaderAcceptsWritesAfterTransfersToAStoppedVoter() throws Exception {
        // Of voters with equal logs, the first is chosen.
        controllers.kill(controllers.follower());

        // Whether a request fails before Ratis checks it is a race.
        for (int attempt = 0; attempt < 5; attempt++) {
            leader.resign();
        }

        awaitWrite();
    }

    private void awaitWrite() {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> controllers.createTopic("after-" + UUID.randomUUID()));
    }

    private static void deliverVoteRequestsOf(IntPredicate candidates) {
        CodeInjectionForTesting.put(
                REQUEST_VOTE,
                (_, candidate, _) -> {
                    if (!candidates.test(RatisNames.id((RaftPeerId) candidate))) {
                        throw new IllegalStateException("the vote request is lost");
                    }
                    return true;
                });
    }

    private void assertRemoved() throws Exception {
        var removal = leader.changeVoters(new VoterChange.Remove(leaderId), "User:test");

        assertThat(removal.get(30, TimeUnit.SECONDS)).isEqualTo(new Accepted());
        assertThat(controllers.leader().quorum().voters())
                .extracting(QuorumStatus.Voter::id)
                .hasSize(2)
                .doesNotContain(leaderId);
    }
}
