package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.LogRequests.Written;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.client.NodeAddress;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a compacted partition is compared by key, and when deleted records are a gap. */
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
        step(copy, copy.position().withHighWatermark(10, new Moment(0, 4)));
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedRecordsAreAGapOnlyIfAnyMirrorHadCaughtUp(boolean hadCaughtUp) {
        var topic = new MirroredTopic(null, "cluster", "", false, false);
        var copy =
                new PartitionCopy(PARTITION, topic, MirrorStatus.Partition.NOT_KNOWN, false, NOW);
        step(copy, copy.position().located(new Written(0, 10)).withGap(20, 2).overtaken(20));

        copy.adopt(MirrorStatus.Partition.NOT_KNOWN, new Moment(1, 1));
        assertThat(copy.isFree()).as("with a status from before the deletion").isFalse();
        copy.adopt(hadCaughtUp ? COPIED : MirrorStatus.Partition.NOT_KNOWN, new Moment(3, 3));

        assertThat(copy.status(NOW).problem() != null).isEqualTo(hadCaughtUp);
        assertThat(copy.isFree()).isEqualTo(!hadCaughtUp);
    }

    private static void step(PartitionCopy copy, CopyPosition next) {
        copy.onStep(new CopyStep.Result(null, next, null, false, true, false), NOW);
    }

    private static PartitionCopy caughtUp(MirrorStatus.Partition earlier) {
        var topic = new MirroredTopic(null, "cluster", "", false, true);
        var copy = new PartitionCopy(PARTITION, topic, earlier, false, NOW);
        var leader = new Leader(new NodeAddress("broker", 1), 0);
        copy.route = new PartitionCopy.Route(PARTITION, leader, leader);
        var chunk =
                new Chunk(
                        List.of(new Chunk.Batch(9, 10, 0, earlier.lastCrc(), null)), 10, false, 0);
        step(
                copy,
                copy.position()
                        .located(new Written(0, 10))
                        .advanced(chunk, 10)
                        .withHighWatermark(10, NOW));
        return copy;
    }
}
