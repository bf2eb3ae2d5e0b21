package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Ownership of a coordinator partition: the state that a new owner loads, and the requests that it
 * accepts.
 */
class ShardOwnersTest extends ShardsInMemory {

    @Test
    void aGatewayThatIsNotTheOwnerRejectsRequests() throws Exception {
        assertThat(rejection(commit(one, 1))).isEqualTo(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void theOwnerWritesInItsLeaderEpoch() throws Exception {
        assign(ONE);

        assertThat(commit(one, 7)).isInstanceOf(CallResult.Success.class);

        assertThat(committed(one)).isEqualTo(7);
        assertThat(cluster.batches(SHARD))
                .extracting(BatchHeader::partitionLeaderEpoch)
                .containsExactly(1);
    }

    /** The previous process's last batch may still be in flight, with the same epoch. */
    @Test
    void aRestartedGatewayOwnsNothingUntilItHasRegisteredAgain() throws Exception {
        var registration = new AtomicLong(-1);
        var again = gateway(ONE, registration::get);
        assign(ONE);
        assertThat(rejection(commit(again, 8))).isEqualTo(ErrorCode.NOT_COORDINATOR);

        registration.set(cluster.image().appliedIndex() + 1);
        assertThat(rejection(commit(again, 8))).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assign(ONE);

        assertThat(commit(again, 9)).isInstanceOf(CallResult.Success.class);
    }

    @Test
    void theNextOwnerLoadsTheStateFromACompactedLog() throws Exception {
        assign(ONE);
        commit(one, 6);
        commit(one, 7);
        commit(one, 8);
        cluster.compact(SHARD);

        assign(OTHER);

        assertThat(committed(other)).isEqualTo(8);
    }

    /** As after compaction has also removed the tombstones. */
    @Test
    void aPartitionWhoseLastOffsetsAreEmptyIsLoaded() throws Exception {
        assign(ONE);
        commit(one, 7);
        commit(one, 8);
        cluster.omitBatch(SHARD, cluster.endOffset(SHARD) - 1);

        assign(OTHER);

        assertThat(committed(other)).isEqualTo(7);
    }

    @Test
    void theNextOwnerLoadsTheCommittedOffsets() throws Exception {
        assign(ONE);
        commit(one, 7);

        assign(OTHER);

        assertThat(committed(other)).isEqualTo(7);
        assertThat(rejection(commit(one, 8))).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(commit(other, 9)).isInstanceOf(CallResult.Success.class);
        assertThat(cluster.batches(SHARD))
                .extracting(BatchHeader::partitionLeaderEpoch)
                .containsExactly(1, 2);
    }

    @Test
    void aRequestThatMayPredateAnotherOwnerIsRejected() throws Exception {
        assign(ONE);
        commit(one, 7);
        long beforeNs = Clock.system().nanoTime();
        assign(OTHER);
        commit(other, 9);
        assign(ONE);
        commit(one, 10);

        assertThat(rejection(sent(one, beforeNs, 8))).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(committed(one)).isEqualTo(10);
        assertThat(sent(one, Clock.system().nanoTime(), 11)).isInstanceOf(CallResult.Success.class);
    }

    @Test
    void anUnobservedIntermediateOwnerAlsoCounts() throws Exception {
        assign(ONE);
        commit(one, 7);
        long beforeNs = Clock.system().nanoTime();
        assign(OTHER, ONE);
        commit(one, 10);

        assertThat(rejection(sent(one, beforeNs, 8))).isEqualTo(ErrorCode.NOT_COORDINATOR);
    }

    /** The log accepts the previous owner's writes until it learns of the new owner. */
    @Test
    void aRequestThatWaitedForTheLogToLearnTheOwnerIsRejected() throws Exception {
        assign(OTHER);
        commit(other, 9);
        cluster.holdOffsets();
        assign(ONE);
        await().atMost(10, TimeUnit.SECONDS).until(() -> cluster.heldOffsetCount() == 1);

        var waiting = requested(one, Clock.system().nanoTime(), 8);
        cluster.releaseOffsets();

        assertThat(rejection(waiting.get(10, TimeUnit.SECONDS)))
                .isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(committed(one)).isEqualTo(9);
    }

    @Test
    void theFirstOwnerAcceptsRequestsSentBeforeItLearnedOfItsOwnership() throws Exception {
        long beforeNs = Clock.system().nanoTime();
        assign(ONE);

        assertThat(sent(one, beforeNs, 7)).isInstanceOf(CallResult.Success.class);
    }
}
