package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.replication.ReplicaPosition;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader treats a follower's fetch offset as replicated, so the position must be durable. */
class FollowerAppendsTest {

    @TempDir Path root;

    private long disputedOffset = -1;
    private final HeldSyncs store = new HeldSyncs();
    private final LogFlush flush = new LogFlush(store, new HandLoop(), this::onSynced);
    private final FollowerAppends following =
            new FollowerAppends(
                    new PartitionId("orders", new UUID(0, 1), 0),
                    Clock.system(),
                    flush,
                    new TopicTraffic(null),
                    (offset, _, _) -> {
                        disputedOffset = offset;
                        return true;
                    });
    private PartitionLog log;

    @BeforeEach
    void open() throws IOException {
        log = TestLog.open(root);
    }

    private void onSynced() {
        following.onSynced(log);
    }

    @Test
    void theNextPositionIsReportedWhenTheFetchedRecordsAreOnDisk() {
        var told = take(records(0, 3, 1));
        assertThat(told).isNotDone();
        store.runHeld();
        assertThat(told).isCompletedWithValue(new FollowResult.UpTo(at(3, 1)));
    }

    @Test
    void aPositionIsReportedToANewLeaderOnlyWhenItIsOnDisk() {
        take(records(0, 3, 1));
        following.end();
        var told = new CompletableFuture<FollowResult>();
        following.reportPosition(log, told);
        assertThat(told).as("three records are in the log, and none is synced").isNotDone();
        store.runHeld();
        assertThat(told).isCompletedWithValue(new FollowResult.UpTo(at(3, 1)));
    }

    @Test
    void aDurablePositionIsReportedImmediately() {
        take(records(0, 3, 1));
        store.runHeld();
        var told = new CompletableFuture<FollowResult>();
        following.reportPosition(log, told);
        assertThat(told).isCompletedWithValue(new FollowResult.UpTo(at(3, 1)));
    }

    @Test
    void aPositionAfterATruncationAlsoWaitsForTheDisk() {
        take(records(0, 2, 1));
        take(records(2, 1, 1));
        var told = take(new LeaderResponse.Diverges(new EpochEnd(1, 2)));
        assertThat(told).as("two records are left, and none is synced").isNotDone();
        store.runHeld();
        assertThat(told).isCompletedWithValue(new FollowResult.UpTo(at(2, 1)));
    }

    @Test
    void aRejectedFetchIsRetriedFromTheDurablePosition() {
        take(records(0, 3, 1));
        following.end();
        var told =
                take(
                        new LeaderResponse.Rejected(
                                new Rejection(ErrorCode.NOT_LEADER_OR_FOLLOWER, "not yet")));
        assertThat(told).isNotDone();
        store.runHeld();
        assertThat(told).isCompletedWithValue(new FollowResult.TryLater(at(3, 1), "not yet"));
    }

    @Test
    void aNewLogStartOffsetIsReportedOnlyWhenItIsOnTheDisk() {
        take(records(0, 6, 1));
        store.runHeld();
        var told = take(new LeaderResponse.Records(ByteBuffer.allocate(0), 6, 4));
        assertThat(told).isNotDone();
        store.runHeld();
        assertThat(told).isCompletedWithValue(new FollowResult.UpTo(new ReplicaPosition(6, 1, 4)));
    }

    @Test
    void aDisputeStartsWhereTheLogsDivergeEvenBelowTheLogStartOffset() {
        take(records(0, 5, 1));
        take(records(5, 5, 1));
        store.runHeld();
        take(new LeaderResponse.Records(ByteBuffer.allocate(0), 10, 8));
        store.runHeld();

        take(new LeaderResponse.Diverges(new EpochEnd(1, 5)));

        assertThat(disputedOffset).as("the leader may have reused offsets 5 to 7").isEqualTo(5);
    }

    private CompletableFuture<FollowResult> take(LeaderResponse response) {
        var told = new CompletableFuture<FollowResult>();
        following.apply(log, response, told);
        return told;
    }

    private static ReplicaPosition at(long offset, int epoch) {
        return new ReplicaPosition(offset, epoch, 0);
    }

    private static LeaderResponse records(long firstOffset, int count, int leaderEpoch) {
        ByteBuffer batch = TestLog.batch(firstOffset, count, leaderEpoch);
        return new LeaderResponse.Records(batch, 0, 0);
    }
}
