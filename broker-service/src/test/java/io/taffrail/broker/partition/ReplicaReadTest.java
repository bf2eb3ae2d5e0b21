package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.ReplicaRead.Diverges;
import io.taffrail.broker.partition.ReplicaRead.Finding;
import io.taffrail.broker.partition.ReplicaRead.Matches;
import io.taffrail.broker.partition.ReplicaRead.Rejected;
import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.replication.EpochComparison;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.tier.RemoteLog;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader of epoch 5 whose log holds offsets 0 to 9 of epoch 2 and 10 to 14 of epoch 5. */
class ReplicaReadTest {

    private static final PartitionImage ALONE =
            PartitionImage.created(0, List.of(1, 2), List.of(1));

    @TempDir Path root;
    private PartitionLog log;

    @BeforeEach
    void open() throws IOException {
        log = TestLog.open(root);
        append(10, 2);
        append(5, 5);
    }

    @Test
    void aMatchingFollowerMayReadBeyondTheHighWatermark() {
        assertThat(look(5, 5, 12)).isEqualTo(new Matches(15));
        assertThat(look(5, 2, 10)).isEqualTo(new Matches(15));
    }

    @Test
    void aFollowerWithMoreOfAnEpochThanTheLeaderGetsItsEndOffset() {
        assertThat(look(5, 2, 13)).isEqualTo(new Diverges(new EpochEnd(2, 10)));
    }

    @Test
    void aFollowerWithAnEpochThatTheLeaderNeverHadGetsThePreviousEpoch() {
        assertThat(look(5, 4, 10)).isEqualTo(new Diverges(new EpochEnd(2, 10)));
    }

    @Test
    void anEmptyFollowerSpecifiesNoEpochAndMatches() {
        assertThat(look(5, -1, 0)).isEqualTo(new Matches(15));
    }

    @Test
    void onlyTheCurrentLeaderEpochIsServed() {
        assertThat(look(4, 2, 10)).isEqualTo(new Rejected(EpochComparison.FENCED));
        assertThat(look(6, 2, 10)).isEqualTo(new Rejected(EpochComparison.UNKNOWN));
    }

    @Test
    void aFollowerServesNoFollower() {
        var following = new PartitionView(log.view(), 10, 5, false, true, false);
        assertThat(read(5, 5, 12).validate(following, true))
                .isEqualTo(new Rejected(EpochComparison.NOT_SERVING));
    }

    @Test
    void aBrokerThatIsNotAReplicaIsRejected() {
        assertThat(read(5, 5, 12).validate(leading(), false))
                .isEqualTo(new Rejected(EpochComparison.NOT_SERVING));
    }

    @Test
    void aLogThatEndsWhereTheLeadersBeginsIsConfirmedOnlyByTheSameEpoch() {
        log.deleteRecordsBefore(12);

        assertThat(read(5, 2, 12).isUnconfirmed(leading(), ALONE)).isTrue();
        assertThat(read(5, 5, 12).isUnconfirmed(leading(), ALONE)).isFalse();
    }

    @Test
    void aLogIsConfirmedWhileTheLeaderHasItsLastRecord() {
        log.deleteRecordsBefore(9);

        assertThat(read(5, 2, 10).isUnconfirmed(leading(), ALONE)).isFalse();
    }

    @Test
    void aPurgeDoesNotRestartAReplicaThatCanBeElected() {
        log.deleteRecordsBefore(10);
        ReplicaRead read = read(5, 2, 10);

        assertThat(read.isUnconfirmed(leading(), ALONE)).isTrue();
        assertThat(read.isUnconfirmed(leading(), ALONE.withIsr(List.of(1, 2), List.of())))
                .isFalse();
        assertThat(read.isUnconfirmed(leading(), ALONE.withIsr(List.of(1), List.of(2)))).isFalse();
    }

    @Test
    void aFollowerThatHasDeletedItsRecordsKeepsItsProducers() {
        log.deleteRecordsBefore(10);

        assertThat(new ReplicaRead(2, 7, 5, 2, 10, 10).isUnconfirmed(leading(), ALONE)).isFalse();
    }

    @Test
    void theTierConfirmsALogThatEndsWithItsLastRecord() {
        log.deleteRecordsBefore(10);

        assertThat(read(5, 2, 10).isUnconfirmed(uploadedTo(10, 2), ALONE)).isFalse();
        assertThat(read(5, 2, 10).isUnconfirmed(uploadedTo(10, 3), ALONE)).isTrue();
        assertThat(read(5, 2, 10).isUnconfirmed(uploadedTo(8, 2), ALONE)).isTrue();
    }

    private PartitionView uploadedTo(long endOffset, int lastEpoch) {
        var tier = new TierImage(1, 0, endOffset, lastEpoch, new TierImage.Index(2, 0, 0), 0, 0, 0);
        return leading().with(new RemoteLog(null, tier));
    }

    private Finding look(int leaderEpoch, int lastFetchedEpoch, long fetchOffset) {
        return read(leaderEpoch, lastFetchedEpoch, fetchOffset).validate(leading(), true);
    }

    private static ReplicaRead read(int leaderEpoch, int lastFetchedEpoch, long fetchOffset) {
        return new ReplicaRead(2, 7, leaderEpoch, lastFetchedEpoch, fetchOffset, 0);
    }

    private PartitionView leading() {
        return new PartitionView(log.view(), 10, 5, true, true, false);
    }

    private void append(int records, int leaderEpoch) {
        var request = new AppendRequest(TestLog.batch(records), AppendOrigin.CLIENT);
        log.append(request, leaderEpoch, TestLog.NOW_MS);
    }
}
