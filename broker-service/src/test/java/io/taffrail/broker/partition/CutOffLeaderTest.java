package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Broker 1 is the leader and broker 2 is in the ISR. No controller responds to broker 1 any more.
 */
class CutOffLeaderTest {

    @TempDir Path root;

    private LoneBroker broker;

    @BeforeEach
    void cutOffTheControllers() throws IOException {
        broker = new LoneBroker(root);
        broker.controllerResponses();
    }

    @Test
    void pendingAppendsAreRejectedWhenTheFollowerIsUnreachableToo() {
        List<AppendResult> waiting = append(Acks.ALL);
        broker.beSilentFor(1_900);
        assertThat(waiting).isEmpty();

        broker.beSilentFor(100);

        assertIsSentAway(waiting);
        assertThat(broker.partition().view().log().endOffset())
                .as("what was written stays")
                .isEqualTo(1);
    }

    @Test
    void newAppendsAreRejectedRegardlessOfAcksAndWriteNothing() {
        broker.beSilentFor(2_000);
        assertIsSentAway(append(Acks.ALL));
        assertIsSentAway(append(Acks.LEADER));
        assertThat(broker.partition().view().log().endOffset()).isZero();
    }

    @Test
    void waitingConsumersAreWokenAndFollowersAreStillServed() {
        var woken = new ArrayList<String>();
        broker.partition().pendingFetches().add(() -> woken.add("consumer"));

        broker.beSilentFor(2_000);

        assertThat(woken).containsExactly("consumer");
        PartitionView view = broker.partition().view();
        assertThat(view.isIsolated()).isTrue();
        var read = new ReplicaRead(LoneBroker.OTHER, 1, broker.leaderEpoch(), -1, 0, 0);
        assertThat(read.validate(view, true)).isInstanceOf(ReplicaRead.Matches.class);
    }

    @Test
    void itKeepsServingWhileAFollowerFetches() {
        for (int i = 0; i < 20; i++) {
            broker.beSilentFor(900);
            broker.partitions().fetchedBy(LoneBroker.OTHER);
        }
        List<AppendResult> response = append(Acks.ALL);
        broker.otherHasAll();
        assertIsTaken(response);
    }

    @Test
    void itServesAgainAtOnceWhenAFollowerFetches() {
        broker.beSilentFor(2_000);
        broker.partitions().fetchedBy(LoneBroker.OTHER);
        broker.otherHasAll();
        assertThat(broker.partition().view().isIsolated()).isFalse();
        assertIsTaken(append(Acks.LEADER));
    }

    @Test
    void itServesAgainOnceAControllerResponds() {
        broker.beSilentFor(10_000);
        broker.controllerResponses();
        broker.beSilentFor(100);
        assertThat(broker.partition().view().isIsolated()).isFalse();
        assertIsTaken(append(Acks.LEADER));
    }

    @Test
    void aProcessPauseDoesNotCountAsLostContact() {
        // However long the pause was, no time is counted without a tick.
        broker.partitions().checkDoubts();
        broker.beSilentFor(100);
        broker.partitions().checkDoubts();
        assertThat(broker.partition().view().isIsolated()).isFalse();
    }

    @Test
    void aFormerLeaderIsAFollowerAndNotIsolated() {
        broker.beSilentFor(2_000);
        broker.elect(LoneBroker.OTHER);
        assertThat(broker.partition().view().isIsolated()).isFalse();
        assertThat(broker.partition().view().isLeader()).isFalse();
    }

    private List<AppendResult> append(Acks acks) {
        var responses = new ArrayList<AppendResult>();
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(TestLog.batch(1), AppendOrigin.CLIENT),
                                acks,
                                Long.MAX_VALUE,
                                () -> {},
                                responses::add));
        return responses;
    }

    private static void assertIsTaken(List<AppendResult> responses) {
        assertThat(responses).singleElement().isInstanceOf(Appended.class);
    }

    private static void assertIsSentAway(List<AppendResult> responses) {
        assertThat(responses)
                .singleElement()
                .extracting(response -> ((Rejected) response).rejected().reason())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }
}
