package io.taffrail.broker.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.queue.state.Acknowledgement.Type;
import io.taffrail.broker.queue.state.Acquisition.Range;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.WorkerSession;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharePartitionTest {

    private static final LeaderEpochs LOG = LeaderEpochs.EMPTY.with(1, 0);
    private static final QueueSettings SETTINGS =
            new QueueSettings(
                    1_000, 5, 100, 100, null, false, true, 0, 0, 0, false, false, "", false, false,
                    false, 0);

    private final SharePartition state = restored(Snapshot.startingAt(0, LOG, 0), LOG, SETTINGS);

    private static SharePartition restored(
            Snapshot stored, LeaderEpochs log, QueueSettings settings) {
        return new SharePartition(
                Snapshot.of(stored.toBytes()), log, Long.MAX_VALUE, settings, 0, 0);
    }

    private static List<Range> fetch(SharePartition from, String member, int max, int members) {
        Acquisition taken = from.begin(new AcquireOptions(member, max, true, 0, -1), members);
        from.acquire(taken, 0, Long.MAX_VALUE, 0);
        return taken.ranges();
    }

    private void acknowledge(long first, long last, Type type) {
        assertThat(state.acknowledge("a", List.of(new Acknowledgement(first, last, type)), 0))
                .isNull();
    }

    @Test
    void oneSlowRecordNeitherStallsTenMillionOthersNorTakesMemory() {
        state.admit(1);
        fetch(state, "slow", 1, 1);
        while (state.frontier() < 10_000_000) {
            state.admit(state.frontier() + 99);
            Range range = fetch(state, "a", 99, 1).getFirst();
            acknowledge(range.first(), range.last(), Type.ACCEPT);
        }
        assertThat(state.startOffset()).isZero();
        assertThat(state.tracked()).isEqualTo(1);
        assertThat(state.snapshot(LOG, 0, 0).toBytes()).hasSizeLessThan(32);
    }

    /** KAFKA-18494. */
    @Test
    void holesBetweenStoredOutcomesAreAvailableAfterAReload() {
        state.admit(10);
        fetch(state, "a", 10, 1);
        acknowledge(2, 3, Type.ACCEPT);
        acknowledge(6, 6, Type.RELEASE);
        assertThat(fetch(restored(state.snapshot(LOG, 0, 0), LOG, SETTINGS), "b", 10, 1))
                .containsExactly(
                        new Range(0, 1, 1),
                        new Range(4, 5, 1),
                        new Range(6, 6, 2),
                        new Range(7, 9, 1));
    }

    /** KAFKA-17541, KAFKA-19972. */
    @Test
    void aPoisonRecordThatCrashesItsConsumerIsDiscardedAlone() {
        state.admit(16);
        for (var got = fetch(state, "a", 16, 1); !got.isEmpty(); got = fetch(state, "a", 16, 1)) {
            if (got.stream().anyMatch(range -> range.first() <= 1 && range.last() >= 1)) {
                state.releaseAll("a", 0);
            } else {
                got.forEach(range -> acknowledge(range.first(), range.last(), Type.ACCEPT));
            }
        }
        assertThat(state.totals()).isEqualTo(new Totals(15, 0, 1, 0));
    }

    @Test
    void locksAreDividedAmongMembers() {
        state.admit(200);
        assertThat(fetch(state, "a", 500, 4)).containsExactly(new Range(0, 24, 1));
    }

    @Test
    void anAcknowledgementOfAnotherMembersRecordChangesNothing() {
        state.admit(2);
        fetch(state, "a", 1, 1);
        fetch(state, "b", 1, 1);
        assertThat(
                        state.acknowledge("a", List.of(new Acknowledgement(0, 1, Type.ACCEPT)), 0)
                                .reason())
                .isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(state.tracked()).isEqualTo(2);
    }

    @Test
    void aBackoffDoublesUpToItsLimitAndSurvivesAReload() {
        var settings =
                new QueueSettings(
                        1_000, 5, 100, 100, null, false, true, 100, 300, 0, false, false, "", false,
                        false, false, 0);
        assertThat(IntStream.of(1, 2, 3).mapToObj(count -> settings.retryDelayMs(count, 0)))
                .containsExactly(100L, 200L, 300L);
        state.configure(settings);
        state.admit(1);
        fetch(state, "a", 1, 1);
        acknowledge(0, 0, Type.RELEASE);
        SharePartition reloaded = restored(state.snapshot(LOG, 40, 0), LOG, settings);
        reloaded.expire(59);
        assertThat(reloaded.ready()).isZero();
        reloaded.expire(60);
        assertThat(reloaded.ready()).isOne();
    }

    @Test
    void endingTheDelaysKeepsLocksAndDeliveryCounts() {
        var settings =
                new QueueSettings(
                        1_000, 5, 100, 100, null, false, true, 200_000, 300_000, 0, false, false,
                        "", false, false, false, 0);
        state.configure(settings);
        state.admit(4);
        fetch(state, "a", 4, 1);
        acknowledge(0, 1, Type.RELEASE);
        acknowledge(3, 3, Type.ACCEPT);
        assertThat(state.ready()).isZero();

        assertThat(state.endDelays()).isEqualTo(QueueResult.DONE);

        assertThat(state.endDelays()).isEqualTo(QueueResult.UNCHANGED);
        assertThat(fetch(restored(state.snapshot(LOG, 0, 0), LOG, settings), "b", 2, 1))
                .isNotEmpty()
                .allMatch(range -> range.last() <= 1);
        assertThat(fetch(state, "b", 1, 1)).containsExactly(new Range(0, 0, 2));
        assertThat(fetch(state, "b", 4, 1)).containsExactly(new Range(1, 1, 2));
        acknowledge(2, 2, Type.ACCEPT);
    }

    @Test
    void tenThousandRetriesAreStoredCompactlyAndNoneIsDueEarly() {
        var settings =
                new QueueSettings(
                        1_000, 5, 10_000, 0, null, false, true, 200_000, 300_000, 0, false, false,
                        "", false, false, false, 0);
        state.configure(settings);
        state.admit(10_000);
        fetch(state, "a", 10_000, 1);
        for (int offset = 0; offset < 10_000; offset++) {
            state.settle("a", new Acknowledgement(offset, offset, Type.RELEASE), offset / 20);
        }
        Snapshot stored = state.snapshot(LOG, 500, 0);
        assertThat(stored.toBytes()).hasSizeLessThan(2_000);

        SharePartition reloaded = restored(stored, LOG, settings);
        for (long nowMs = 199_000; nowMs < 243_000; nowMs += 1_000) {
            reloaded.expire(nowMs - 500);
            assertThat(reloaded.ready()).isGreaterThanOrEqualTo(state.ready());
            state.expire(nowMs);
            assertThat(reloaded.ready()).isLessThanOrEqualTo(state.ready());
        }
        assertThat(reloaded.ready()).isEqualTo(10_000);
    }

    @Test
    void recordsThatReplaceTruncatedOnesAreNotFinished() {
        state.admit(20);
        fetch(state, "a", 20, 1);
        acknowledge(0, 19, Type.ACCEPT);
        Snapshot stored = state.snapshot(LOG.with(2, 10), 0, 0);
        assertThat(restored(stored, LOG.with(2, 10).with(3, 20), SETTINGS).startOffset())
                .isEqualTo(20);
        assertThat(restored(stored, LOG.with(2, 10).with(3, 12), SETTINGS).startOffset())
                .isEqualTo(12);
        assertThat(restored(stored, LOG.with(3, 15), SETTINGS).startOffset()).isEqualTo(10);
    }

    private static WorkerSession request(boolean isBusyElsewhere, long commands) {
        return new WorkerSession(1, WorkerSession.Step.FETCH, 3, isBusyElsewhere, commands);
    }

    private static List<Range> receive(
            SharePartition from, WorkerLocks worker, int max, long nowMs) {
        from.expire(nowMs);
        if (!from.admits(worker, nowMs)) {
            return List.of();
        }
        Acquisition taken = from.begin(new AcquireOptions("a", max, true, 0, 10_000, worker), 1);
        from.acquire(taken, 0, Long.MAX_VALUE, nowMs);
        return taken.ranges();
    }

    private static SharePartition anotherPartition() {
        SharePartition other = restored(Snapshot.startingAt(0, LOG, 0), LOG, SETTINGS);
        other.admit(10);
        return other;
    }

    private void leaveOneAttemptOfOffsetZero() {
        state.admit(10);
        for (int i = 0; i < 4; i++) {
            fetch(state, "a", 1, 1);
            acknowledge(0, 0, Type.RELEASE);
        }
    }

    @Test
    void aWorkersLimitSpansPartitionsAndDroppedLocksFreeIt() {
        var worker = new WorkerLocks(request(false, 0));
        SharePartition other = anotherPartition();
        state.admit(10);
        receive(other, worker, 2, 0);
        assertThat(receive(state, worker, 5, 0)).containsExactly(new Range(0, 0, 1));
        other.close();
        assertThat(receive(state, worker, 5, 0)).containsExactly(new Range(1, 2, 1));
        acknowledge(1, 1, Type.ACCEPT);
        acknowledge(2, 2, Type.RENEW);
        assertThat(worker.heldLocks().records()).isEqualTo(2);

        state.releaseAll(worker, Type.RETURN, 0);
        assertThat(worker.heldLocks()).isEqualTo(HeldLocks.NOTHING);
        assertThat(receive(state, worker, 1, 0)).containsExactly(new Range(0, 0, 1));
    }

    @Test
    void oneBusyWorkerIsDrainedForALastAttemptWhileOthersContinue() {
        leaveOneAttemptOfOffsetZero();
        var drained = new WorkerLocks(request(true, 0));
        assertThat(receive(state, drained, 3, 0)).isEmpty();
        assertThat(receive(state, new WorkerLocks(request(true, 0)), 3, 0))
                .containsExactly(new Range(1, 3, 1));

        drained.onRequest(request(false, 1));
        assertThat(receive(anotherPartition(), drained, 3, 0)).isEmpty();
        assertThat(receive(state, drained, 3, 0)).containsExactly(new Range(0, 0, 5));
        assertThat(receive(anotherPartition(), drained, 3, 0)).isEmpty();
        acknowledge(0, 0, Type.ACCEPT);
        assertThat(drained.heldLocks()).isEqualTo(HeldLocks.NOTHING);
    }

    @Test
    void aWorkerWithALongJobIsNotDrainedForever() {
        leaveOneAttemptOfOffsetZero();
        var worker = new WorkerLocks(request(true, 0));
        assertThat(receive(state, worker, 1, 0)).isEmpty();
        assertThat(receive(state, worker, 1, 1_000)).containsExactly(new Range(1, 1, 1));
        assertThat(receive(state, worker, 1, 2_000)).isEmpty();
    }

    @Test
    void overlappingJobsThatOutlastTheLockDurationDoNotStarveALastAttempt() {
        leaveOneAttemptOfOffsetZero();
        state.admit(200);
        var worker = new WorkerLocks(request(true, 0));
        long busyUntilMs = 5_000;
        List<Range> received = List.of();
        for (long nowMs = 0; nowMs < 30_000 && state.startOffset() == 0; nowMs += 500) {
            worker.onRequest(request(nowMs < busyUntilMs, nowMs));
            received = receive(state, worker, 1, nowMs);
            for (Range job : received) {
                acknowledge(job.first(), job.last(), Type.ACCEPT);
                busyUntilMs = nowMs + 5_000;
            }
        }
        assertThat(received).containsExactly(new Range(0, 0, 5));
    }

    @Test
    void aWorkerWhoseLockExpiresReceivesNothingUntilItsNextCommand() {
        state.admit(10);
        var worker = new WorkerLocks(request(false, 0));
        receive(state, worker, 1, 0);
        assertThat(receive(state, worker, 1, 10_000)).isEmpty();
        worker.onRequest(request(false, 1));
        assertThat(receive(state, worker, 1, 10_000)).containsExactly(new Range(0, 0, 2));
    }

    @Test
    void recordsThatWereOnlyReadAheadTakeNoMemoryAndStayReady() {
        state.admit(200);
        fetch(state, "a", 3, 1);
        acknowledge(1, 1, Type.RETURN);
        acknowledge(2, 2, Type.ACCEPT);
        for (SharePartition each :
                List.of(state, restored(state.snapshot(LOG, 0, 0), LOG, SETTINGS))) {
            each.forgetReadAhead();
            assertThat(each.tracked()).isEqualTo(2);
            assertThat(each.frontier()).isEqualTo(3);
            assertThat(each.counts(0, 200, 200, 0, null).lag()).isEqualTo(199);
        }
    }

    @Test
    void forgottenRecordsStillWaitForTheirKey() {
        var settings =
                new QueueSettings(
                        1_000, 5, 100, 100, null, false, true, 0, 0, 0, true, false, "", false,
                        false, false, 0);
        SharePartition ordered = restored(Snapshot.startingAt(0, LOG, 0), LOG, settings);
        for (long offset = 0; offset < 2; offset++) {
            ordered.admit(200);
            LongStream.range(offset, 200)
                    .forEach(each -> ordered.setKey(each, new KeyHash(each % 3, 0)));
            assertThat(fetch(ordered, "a", 1, 1)).containsExactly(new Range(offset, offset, 1));
            assertThat(ordered.ready()).isEqualTo(2 - offset);

            SharePartition reloaded = restored(ordered.snapshot(LOG, 0, 0), LOG, settings);
            reloaded.forgetReadAhead();
            assertThat(reloaded.tracked()).isZero();
            ordered.forgetReadAhead();
            assertThat(ordered.tracked()).isEqualTo(offset + 1);
        }
    }

    @Test
    void finishingABatchDoesNotExceedTheLockLimit() {
        state.admit(200);
        Acquisition taken = state.begin(new AcquireOptions("a", 10, false, 0, -1), 1);
        state.acquire(taken, 0, 199, 0);
        assertThat(taken.records()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOrderedDeliveryStoresTheCompactedOffsetsThatItPasses(boolean wereAdmitted) {
        var settings =
                new QueueSettings(
                        1_000, 5, 100, 100, null, false, true, 0, 0, 0, true, false, "", false,
                        false, false, 0);
        SharePartition ordered = restored(Snapshot.startingAt(0, LOG, 0), LOG, settings);
        if (wereAdmitted) {
            ordered.admit(2);
        }
        ordered.skip(0, 1);
        ordered.admit(4);
        ordered.setKey(2, null);
        ordered.setKey(3, null);
        assertThat(ordered.takeChange()).isFalse();

        assertThat(fetch(ordered, "a", 1, 1)).containsExactly(new Range(2, 2, 1));
        assertThat(ordered.takeChange()).isTrue();

        ordered.skip(0, 1);
        assertThat(fetch(ordered, "a", 1, 1)).containsExactly(new Range(3, 3, 1));
        assertThat(ordered.takeChange()).as("the same gap again").isFalse();
    }
}
