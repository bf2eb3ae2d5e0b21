package io.taffrail.gateway.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The committable offset after each sequence of events. */
class MemberPartitionsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final MemberPartitions partitions = new MemberPartitions(true);

    @Test
    void readingWaitsUntilTheStartIsCommitted() {
        Lease lease = assign();
        partitions.locate(lease, 40, Lease.UNKNOWN, true);

        assertThat(partitions.isReading(lease)).isFalse();
        assertThat(commit()).containsExactly(40L);
        assertThat(partitions.isReading(lease)).isTrue();
    }

    @Test
    void anEarlierAcknowledgementChangesNothing() {
        Lease lease = readingAt(0);
        partitions.delivered(lease, 30, 30);
        partitions.acknowledge(lease, 20);
        partitions.acknowledge(lease, 7);

        assertThat(commit()).containsExactly(20L);
        partitions.acknowledge(lease, 12);
        assertThat(commit()).isEmpty();
    }

    @Test
    void markersArePassedOnlyAfterTheLastRecordIsAcknowledged() {
        Lease lease = readingAt(0);
        partitions.delivered(lease, 6, 9);
        partitions.acknowledge(lease, 5);
        assertThat(commit()).containsExactly(5L);

        partitions.acknowledge(lease, 6);
        assertThat(commit()).containsExactly(9L);
    }

    @Test
    void recordsSentBeforeASeekAreNotCommittedAfterIt() {
        Lease lease = readingAt(50);
        Mark sent = partitions.delivered(lease, 60, 60);
        partitions.seek(lease, 15);
        partitions.acknowledge(List.of(sent));

        assertThat(commit()).containsExactly(15L);
    }

    @Test
    void lateEventsOfAnEarlierAssignmentDoNotAffectTheNext() {
        Lease first = readingAt(0);
        Mark sent = partitions.delivered(first, 8, 8);
        partitions.release(first);
        Lease second = readingAt(3);

        partitions.acknowledge(List.of(sent));
        partitions.revoke(first);
        partitions.release(first);

        assertThat(partitions.isReading(second)).isTrue();
        assertThat(partitions.find(ORDERS)).isSameAs(second);
        assertThat(commit()).isEmpty();
    }

    @Test
    void anExplicitCommitIsNotUndone() {
        Lease lease = readingAt(0);
        partitions.acknowledge(List.of(partitions.delivered(lease, 4, 4)));
        partitions.delivered(lease, 11, 11);
        partitions.committedByClient(lease, 11);

        assertThat(commit()).isEmpty();
    }

    @Test
    void aRevokedPartitionWaitsForItsRecordsToBeAcknowledged() {
        Lease lease = readingAt(0);
        Mark start = lease.mark();
        partitions.deliver(start, 5, 5);
        partitions.revoke(lease);
        partitions.stopped(lease);

        assertThat(partitions.deliver(start.at(5), 6, 6)).isFalse();
        assertThat(partitions.isSettled(lease)).isFalse();
        partitions.acknowledge(lease, 5);
        assertThat(partitions.isSettled(lease)).isTrue();
    }

    @Test
    void aTransactionFromAnEarlierAssignmentCannotRepeatARecord() {
        Lease first = readingAt(5);
        assertThat(partitions.isProcessed(first.mark().at(4))).isTrue();
        assertThat(partitions.isProcessed(first.mark().at(5))).isTrue();
        partitions.committedByTransaction(first, 6);
        assertThat(partitions.isProcessed(first.mark().at(6))).isFalse();

        partitions.release(first);
        Lease second = readingAt(6);
        assertThat(partitions.isProcessed(second.mark().at(6))).isTrue();
        assertThat(partitions.isProcessed(second.mark().at(7))).isFalse();
    }

    @Test
    void nothingPassesAFailedTransactionUntilItsOffsetIsAcknowledged() {
        Lease lease = readingAt(10);
        partitions.transactionFailed(lease.mark().at(12));

        assertThat(partitions.rejectionAfterFailure(lease.mark().at(13))).isNotNull();
        assertThat(partitions.rejectionAfterFailure(lease.mark().at(12))).isNull();
        partitions.acknowledge(lease, 12);
        assertThat(partitions.rejectionAfterFailure(lease.mark().at(13))).isNull();
    }

    @Test
    void readingContinuesAfterAResetWhenAnyOffsetIsCommitted() {
        Lease lease = readingAt(2);
        partitions.relocate(lease.mark());
        partitions.locate(lease, 9, Lease.UNKNOWN, true);
        assertThat(partitions.isReading(lease)).isFalse();
        assertThat(partitions.uncommitted()).extracting(Mark::offset).containsExactly(9L);
        partitions.committedByClient(lease, 9);
        assertThat(partitions.isReading(lease)).isTrue();
    }

    private Lease assign() {
        partitions.assign(ORDERS, new UUID(1, 1));
        return partitions.find(ORDERS);
    }

    private Lease readingAt(long committed) {
        Lease lease = assign();
        partitions.locate(lease, committed, committed, true);
        return lease;
    }

    private List<Long> commit() {
        List<Mark> marks = partitions.uncommitted();
        marks.forEach(mark -> partitions.committed(mark.lease(), mark.offset()));
        return marks.stream().map(Mark::offset).toList();
    }
}
