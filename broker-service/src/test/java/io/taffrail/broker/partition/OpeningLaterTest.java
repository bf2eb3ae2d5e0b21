package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.api.RejectedBatches;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.WorkTimer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 2 is assigned to follow broker 1, but its log cannot be opened yet. */
class OpeningLaterTest {

    private static final PartitionId ID = new PartitionId("orders", new UUID(0, 1), 0);

    @TempDir Path root;

    private final HandLoop loop = new HandLoop();
    private final ArrayDeque<IOException> failures = new ArrayDeque<>();
    private Partition follower;

    @BeforeEach
    void assign() throws IOException {
        var image = PartitionImage.created(0, List.of(1, 2), List.of(1, 2));
        var ports = QuietPorts.of(2, new FailingStore(), () -> 5);
        follower = new Partition(ID, ports, loop, image, true, LogConfig.DEFAULT, 1);
    }

    @Test
    void aFollowerWhoseDiskIsFullFollowsAsSoonAsThereIsSpace() {
        failures.add(new DiskFullException("no space left"));
        failures.add(new DiskFullException("no space left"));

        CompletableFuture<FollowResult> position = follower.replicaPosition(0);
        loop.fireTimers();
        assertThat(position).isNotDone();

        loop.fireTimers();
        assertThat(position).isCompletedWithValueMatching(FollowResult.UpTo.class::isInstance);
    }

    @Test
    void aFollowerWhoseEarlierLogIsBeingDeletedFollowsAfterTheDeletion() {
        failures.add(new LogDeletionPendingException(ID));

        CompletableFuture<FollowResult> position = follower.replicaPosition(0);
        assertThat(position).isNotDone();

        loop.fireTimers();
        assertThat(position).isCompletedWithValueMatching(FollowResult.UpTo.class::isInstance);
    }

    @Test
    void aFollowerWhoseDiskIsBrokenReportsThatImmediately() {
        failures.add(new IOException("the disk fails"));

        assertThat(follower.replicaPosition(0))
                .isCompletedWithValueMatching(FollowResult.Broken.class::isInstance);
    }

    @Test
    void aFollowerThatWasClosedMeanwhileOpensNothing() {
        failures.add(new LogDeletionPendingException(ID));
        CompletableFuture<FollowResult> position = follower.replicaPosition(0);

        follower.close();
        loop.fireTimers();

        assertThat(position)
                .isCompletedWithValueMatching(FollowResult.NotFollowing.class::isInstance);
    }

    @Test
    void anAppendToAClosedPartitionIsRedirectedToTheLeader() {
        var responses = new ArrayList<AppendResult>();
        follower.become(
                PartitionImage.created(0, List.of(1, 2), List.of(1, 2))
                        .withLeader(2, List.of(1, 2), List.of()),
                LogConfig.DEFAULT,
                1);
        follower.close();

        follower.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(1), AppendOrigin.CLIENT),
                        Acks.LEADER,
                        Long.MAX_VALUE,
                        () -> {},
                        responses::add));

        assertThat(responses)
                .singleElement()
                .extracting(response -> ((AppendResult.Rejected) response).rejected().reason())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aFirstBatchThatFoundNoLogIsNotOvertaken() {
        follower.become(
                PartitionImage.created(0, List.of(1, 2), List.of(1, 2))
                        .withLeader(2, List.of(2), List.of()),
                LogConfig.DEFAULT,
                1);
        failures.add(new DiskFullException("no space left"));
        failures.add(new DiskFullException("no space left"));
        var appended = new ArrayList<Boolean>();

        var rejected = new RejectedBatches(Clock.system());
        for (int sequence : new int[] {0, 1, 2, 3, 0, 1, 2}) {
            var batch = TestLog.idempotentBatch(7, sequence);
            var order = rejected.of(this, "orders", 0, batch);
            follower.append(
                    new PendingAppend(
                            new AppendRequest(
                                    batch, AppendOrigin.CLIENT, this, WorkTimer.NONE, order),
                            Acks.NONE,
                            Long.MAX_VALUE,
                            () -> {},
                            result ->
                                    appended.add(
                                            order.report(result)
                                                    instanceof AppendResult.Appended)));
        }

        assertThat(appended).containsExactly(false, false, false, false, true, true, true);
    }

    /** Fails as the test specifies, and then opens the log. */
    private final class FailingStore extends SyncedAtOnce {

        FailingStore() throws IOException {
            super(root, 2);
        }

        @Override
        public LogReport inspect(PartitionId id, LogConfig config, Loop of) {
            return LogReport.of(LogReport.Condition.UNAVAILABLE);
        }

        @Override
        public PartitionLog open(PartitionId id, boolean isNewHere, LogConfig config, Loop of)
                throws IOException {
            IOException failure = failures.poll();
            if (failure != null) {
                throw failure;
            }
            return super.open(id, isNewHere, config, of);
        }
    }
}
