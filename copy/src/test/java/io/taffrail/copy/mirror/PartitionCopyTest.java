package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.client.NodeAddress;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** When a compacted partition is compared by key. */
class PartitionCopyTest {

    private static final PartitionRef PARTITION = new PartitionRef(new UUID(0, 1), "table", 0);
    private static final MirrorStatus.Partition COPIED =
            new MirrorStatus.Partition(10, 10, 1, 0, 77, null);
    private static final Moment NOW = new Moment(2, 2);

    @Test
    void anAuditFollowsTheNextCompleteCopyAfterTheClockIsSetBack() {
        PartitionCopy copy = caughtUp(COPIED);

        copy.onCompactionSeen(new Moment(1, 3));
        assertThat(copy.needsAudit()).isFalse();
        copy.position.onHighWatermark(10, new Moment(0, 4));
        assertThat(copy.needsAudit()).isTrue();
    }

    @Test
    void aRestartNeedsNoAudit() {
        assertThat(caughtUp(COPIED).isSettled()).isTrue();
    }

    @Test
    void recordsWithoutAStatusNeedAnAudit() {
        assertThat(caughtUp(MirrorStatus.Partition.NOT_KNOWN).needsAudit()).isTrue();
    }

    @Test
    void anAuditIsLeftToTheNextProcessUntilItHasEnded() {
        PartitionCopy copy = caughtUp(COPIED);

        copy.onCompactionSeen(NOW);
        assertThat(copy.isSettled()).isFalse();
        assertThat(caughtUp(copy.status(NOW)).needsAudit()).isTrue();
        copy.beginAudit();
        assertThat(caughtUp(copy.status(NOW)).needsAudit()).isTrue();
        copy.endAudit(NOW, new Comparison.Result(10, null));
        assertThat(caughtUp(copy.status(NOW)).isSettled()).isTrue();
    }

    private static PartitionCopy caughtUp(MirrorStatus.Partition earlier) {
        var topic = new MirroredTopic(null, "cluster", "", false, true);
        var copy = new PartitionCopy(PARTITION, topic, earlier, false, NOW);
        var leader = new Leader(new NodeAddress("broker", 1), 0);
        copy.route = new PartitionCopy.Route(PARTITION, leader, leader);
        CopyPosition next = copy.position.copy();
        next.offset = 10;
        next.isConfirmed = true;
        next.onHighWatermark(10, NOW);
        copy.onStep(next, 2);
        return copy;
    }
}
