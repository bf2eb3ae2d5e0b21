package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.controller.command.CommandReply.Accepted;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A controller that loses the leader just before it receives the entry that makes it a voter. */
@Tag("slow")
@Isolated("Ratis' injection points apply to all servers in the process")
class InterruptedJoinTest {

    private static final String ON_APPEND = "RaftServerImpl.appendEntries";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir Path directory;

    @AfterEach
    void reconnect() {
        CodeInjectionForTesting.remove(ON_APPEND);
    }

    @Test
    void itCompletesTheJoinWithoutARestart() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000)) {
            controllers.electAfter(Duration.ofSeconds(2));
            controllers.startAll().foundWithABroker();
            controllers.createTopic("before");
            int id = controllers.follower();
            controllers.stop(id);
            controllers.wipe(id);
            Path marker = controllers.directory(id).resolve("joining");
            AtomicBoolean isCutOff =
                    cutOffWhenAdded(id, controllers.leader().image().appliedIndex());

            controllers.start(id);
            await().atMost(LIMIT).until(() -> isCutOff.get() && controllers.log(id).leaderId() < 0);
            reconnect();

            controllers.createTopic("after");
            controllers.awaitTopicOn(id, "after");
            await().atMost(LIMIT).untilAsserted(() -> assertThat(marker).doesNotExist());
            controllers.awaitEqualImages();
            controllers.stop(controllers.follower(id));
            controllers.createTopic("with-its-vote");
        }
    }

    @Test
    void oneThatAnOperatorRemovesMeanwhileWaitsToBeAddedAgain() throws Exception {
        try (var controllers = new ThreeControllers(directory, 10_000)) {
            controllers.electAfter(Duration.ofSeconds(2));
            controllers.startAll().foundWithABroker();
            var addition = new VoterChange.Add(controllers.addPeer(4));
            AtomicBoolean isCutOff =
                    cutOffWhenAdded(4, controllers.leader().image().appliedIndex());
            controllers.start(4);
            change(controllers, addition);
            await().atMost(LIMIT).until(() -> isCutOff.get() && controllers.log(4).leaderId() < 0);

            change(controllers, new VoterChange.Remove(4));
            reconnect();

            await().during(Duration.ofSeconds(3))
                    .atMost(LIMIT)
                    .until(() -> controllers.leader().quorum().voters().size() == 3);
            change(controllers, addition);
            controllers.createTopic("after");
            controllers.awaitTopicOn(4, "after");
        }
    }

    private static void change(ThreeControllers controllers, VoterChange change) {
        await().atMost(LIMIT)
                .until(() ->
                        controllers.leader().changeVoters(change, "User:test").get()
                                instanceof Accepted);
    }

    /** Drops the entry that adds the controller, and all requests after its first as a voter. */
    private static AtomicBoolean cutOffWhenAdded(int id, long afterIndex) {
        var isCutOff = new AtomicBoolean();
        CodeInjectionForTesting.put(
                ON_APPEND,
                (recipient, _, arguments) -> {
                    if (recipient.equals(RatisNames.peerId(id))) {
                        var request = (AppendEntriesRequestProto) arguments[1];
                        boolean addsIt =
                                request.getEntriesList().stream()
                                        .anyMatch(entry ->
                                                entry.getIndex() > afterIndex
                                                        && addsVoter(
                                                                entry.getConfigurationEntry()));
                        if (addsIt || isCutOff.get()) {
                            throw new IllegalStateException("dropped");
                        }
                        isCutOff.compareAndSet(false, !request.getInitializing());
                    }
                    return true;
                });
        return isCutOff;
    }

    private static boolean addsVoter(RaftConfigurationProto voters) {
        return voters.getOldPeersCount() > 0 && voters.getPeersCount() > voters.getOldPeersCount();
    }
}
