package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A coordinator partition's responses when its log accepts, loses or rejects writes. */
class CoordinatorPartitionTest extends ShardsInMemory {

    @Test
    void noResponseIsSentBeforeTheWriteIsInTheLog() throws Exception {
        assign(ONE);
        commit(one, 1);
        cluster.holdWrites();

        var second = requested(one, 2);
        var read = fetched(one);
        await().atMost(10, TimeUnit.SECONDS).until(() -> cluster.heldWriteCount() == 1);
        assertThat(second).isNotDone();
        assertThat(read).as("it would show what may yet be void").isNotDone();

        cluster.releaseWrites();
        assertThat(second.get(10, TimeUnit.SECONDS)).isInstanceOf(CallResult.Success.class);
        assertThat(offset(read.get(10, TimeUnit.SECONDS))).isEqualTo(2);
    }

    @Test
    void manyRequestsShareABatch() throws Exception {
        assign(ONE);
        commit(one, 0);
        cluster.holdWrites();
        List<CompletableFuture<CallResult<Object>>> all = new ArrayList<>();
        requested(one, 1);
        await().atMost(10, TimeUnit.SECONDS).until(() -> cluster.heldWriteCount() == 1);
        for (int i = 2; i < 100; i++) {
            all.add(requested(one, i));
        }
        cluster.releaseWrites();
        for (var response : all) {
            assertThat(response.get(10, TimeUnit.SECONDS)).isInstanceOf(CallResult.Success.class);
        }
        assertThat(cluster.batches(SHARD)).hasSize(3);
    }

    @Test
    void aWriteWithAnUnknownOutcomeIsRetriedAndStoredOnce() throws Exception {
        assign(ONE);
        commit(one, 1);
        cluster.rejectNext(ErrorCode.NETWORK_EXCEPTION, ErrorCode.NOT_ENOUGH_REPLICAS);

        assertThat(commit(one, 2)).isInstanceOf(CallResult.Success.class);

        assertThat(cluster.batches(SHARD)).hasSize(2);
        assertThat(committed(one)).isEqualTo(2);
    }

    @Test
    void sequencesWrapToZero() {
        assertThat(CoordinatorLogWriter.sequenceAfter(Integer.MAX_VALUE - 1, 1))
                .isEqualTo(Integer.MAX_VALUE);
        assertThat(CoordinatorLogWriter.sequenceAfter(Integer.MAX_VALUE, 1)).isZero();
        assertThat(CoordinatorLogWriter.sequenceAfter(Integer.MAX_VALUE - 1, 5)).isEqualTo(3);
    }

    @Test
    void aPermanentlyRejectedWriteIsDiscarded() throws Exception {
        assign(ONE);
        commit(one, 1);
        cluster.rejectNext(ErrorCode.MESSAGE_TOO_LARGE);

        assertThat(rejection(commit(one, 2))).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);

        assertThat(committed(one)).isEqualTo(1);
    }

    @Test
    void aFencedCoordinatorRespondsWithNotCoordinator() throws Exception {
        assign(ONE);
        commit(one, 1);
        cluster.rejectNext(ErrorCode.FENCED_LEADER_EPOCH);

        assertThat(rejection(commit(one, 2))).isEqualTo(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void aLeaderChangeCausesAPauseButNoError() throws Exception {
        assign(ONE);
        commit(one, 1);

        assign(ONE);

        assertThat(committed(one)).isEqualTo(1);
        assertThat(commit(one, 2)).isInstanceOf(CallResult.Success.class);
        assertThat(cluster.batches(SHARD))
                .extracting(BatchHeader::partitionLeaderEpoch)
                .containsExactly(1, 2);
    }

    @Test
    void anOffsetIsNotReturnedUntilTheLogConfirmsOwnership() throws Exception {
        assign(ONE);
        commit(one, 1);
        cluster.rejectNextOffset(ErrorCode.FENCED_LEADER_EPOCH);

        assertThat(rejection(fetched(one).get(10, TimeUnit.SECONDS)))
                .isEqualTo(ErrorCode.NOT_COORDINATOR);
        assign(ONE);
        assertThat(committed(one)).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(FaultyMachine.Step.class)
    void statePartlyChangedByABugIsNotUsedAgain(FaultyMachine.Step step) throws Exception {
        assign(ONE);
        commit(one, 1);

        fault.set(step);
        if (step == FaultyMachine.Step.REQUEST) {
            assertThat(rejection(commit(one, 2))).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
        } else {
            // Another owner wrote in between, which forces a reload of the log.
            assign(OTHER);
            assign(ONE);
        }

        await().atMost(10, TimeUnit.SECONDS)
                .untilAsserted(
                        () -> assertThat(commit(one, 3)).isInstanceOf(CallResult.Success.class));
        assertThat(fault).as("it was met").hasNullValue();
        assertThat(committed(one)).isEqualTo(3);
    }

    @Test
    void afterABugTheCommittedStateIsReloadedFromTheLog() throws Exception {
        assign(ONE);
        commit(one, 1);
        fault.set(FaultyMachine.Step.REQUEST);
        assertThat(rejection(commit(one, 2))).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);

        await().atMost(10, TimeUnit.SECONDS)
                .until(() -> fetched(one).get(10, TimeUnit.SECONDS) instanceof CallResult.Success);
        assertThat(committed(one)).as("the change was never written").isEqualTo(1);
    }
}
