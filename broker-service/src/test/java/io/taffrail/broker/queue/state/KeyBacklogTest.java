package io.taffrail.broker.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.queue.state.Acknowledgement.Type;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueuedRecord;
import io.taffrail.protocol.wire.QueuedRecord.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An ordered queue with room for 100 records, over a log that is a list of keys. */
class KeyBacklogTest {

    private static final LeaderEpochs EPOCHS = LeaderEpochs.EMPTY.with(1, 0);
    private static final QueueSettings SETTINGS = settings(true);

    private final List<Long> log = new ArrayList<>();
    private SharePartition state = restored(Snapshot.startingAt(0, EPOCHS, 0), SETTINGS);

    private static QueueSettings settings(boolean isOrdered) {
        return new QueueSettings(
                60_000, 2, 100, 0, null, false, true, 0, 0, 0, isOrdered, false, "dlq", false, true,
                false, 0);
    }

    private static SharePartition restored(Snapshot stored, QueueSettings settings) {
        return new SharePartition(
                Snapshot.of(stored.toBytes()), EPOCHS, Long.MAX_VALUE, settings, 0, 0);
    }

    private void reload() {
        state = restored(state.snapshot(EPOCHS, 0, 0), SETTINGS);
    }

    private void append(long key, int count) {
        log.addAll(Collections.nCopies(count, key));
    }

    private KeyHash keyAt(long offset) {
        return new KeyHash(log.get((int) offset), 0);
    }

    /** Reads the log as a scan does, and locks up to that many records. */
    private List<Long> fetch(int max) {
        while (state.firstUnknownKey() != SharePartition.NONE
                || (state.frontier() < log.size() && state.room() > 0)) {
            if (state.firstUnknownKey() == SharePartition.NONE) {
                state.admit(state.frontier() + 1);
            }
            state.setKey(state.firstUnknownKey(), keyAt(state.firstUnknownKey()));
        }
        while (state.hasDueBacklog()) {
            BacklogPass pass = state.beginBacklogPass(Integer.MAX_VALUE);
            while (pass.wantsMore()) {
                pass.onRecord(pass.position(), keyAt(pass.position()));
            }
            pass.end();
        }
        Acquisition taken = state.begin(new AcquireOptions("a", max, true, 0, -1), 1);
        state.acquire(taken, state.deliveryStart(), Long.MAX_VALUE, 0);
        return taken.ranges().stream()
                .flatMap(each -> LongStream.rangeClosed(each.first(), each.last()).boxed())
                .toList();
    }

    private void settle(long offset, Type type, long millis, String reason) {
        assertThat(state.settle("a", new Acknowledgement(offset, offset, type, millis, reason), 0))
                .isEqualTo(QueueResult.DONE);
    }

    private void fail(long offset) {
        settle(offset, Type.RETURN, 5_000, null);
    }

    /** Accepts records until none is ready, and returns them. */
    private List<Long> drain() {
        List<Long> accepted = new ArrayList<>();
        for (List<Long> got = fetch(100); !got.isEmpty(); got = fetch(100)) {
            got.forEach(offset -> settle(offset, Type.ACCEPT, -1, null));
            accepted.addAll(got);
        }
        return accepted;
    }

    private static List<Long> range(long start, long end) {
        return LongStream.range(start, end).boxed().toList();
    }

    @Test
    void aFailingKeyTakesLittleMemoryAndLosesNothingInAReload() {
        append(1, 5_000);
        append(2, 3);
        fail(fetch(1).getFirst());

        assertThat(drain()).isEqualTo(range(5_000, 5_003));
        assertThat(state.tracked()).isEqualTo(3);
        assertThat(state.counts(1, 5_003, 5_003, 0, null).blocked()).isEqualTo(4_999);
        reload();
        assertThat(drain()).isEmpty();
        state.expire(5_000);
        assertThat(drain()).isEqualTo(range(0, 5_000));
        assertThat(state.startOffset()).isEqualTo(5_003);
        assertThat(state.tracked()).isZero();
    }

    @Test
    void recordsFromBeforeAReloadLeaveTheMemoryWhenTheirKeyFails() {
        append(1, 30);
        fetch(1);
        reload();

        fail(fetch(1).getFirst());

        assertThat(state.tracked()).isEqualTo(3);
    }

    @Test
    void slowKeysThatHaveNotFailedLeaveRoomForOthers() {
        LongStream.rangeClosed(1, 10).forEach(key -> append(key, 30));
        append(11, 1);

        assertThat(fetch(100)).hasSize(11).contains(300L);
    }

    @Test
    void aKeyWithoutABacklogDoesNotWaitForThoseThatRecover() {
        append(1, 500);
        append(2, 1);
        append(3, 1);
        fail(fetch(1).getFirst());
        state.expire(5_000);

        List<Long> delivered = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            delivered.addAll(fetch(1));
            settle(delivered.getLast(), Type.ACCEPT, -1, null);
        }

        assertThat(delivered).containsExactly(500L, 0L, 501L, 1L);
    }

    @Test
    void aSkippedRecordDoesNotReturnWithABacklog() {
        append(1, 5);
        fetch(1);
        state.deadLetter(2);
        state.archived(2, true);
        fail(0);
        state.expire(5_000);

        assertThat(drain()).containsExactly(0L, 1L, 3L, 4L);
    }

    @Test
    void aRewindRepeatsOneKeyInOrderAndEndsItsLockAndDelay() {
        LongStream.range(0, 8).forEach(offset -> append(1 + offset % 2, 1));
        drain();
        append(1, 1);
        append(2, 1);
        fetch(2);
        fail(9);

        state.rewindKey(1, 3);
        state.rewindKey(2, SharePartition.NONE);
        reload();

        assertThat(drain()).containsExactly(9L, 4L, 6L, 8L);
    }

    @Test
    void aKeyIsDroppedOnlyWhenTheKeysOfAllRecordsAreKnown() {
        append(1, 3);
        fail(fetch(1).getFirst());
        reload();

        assertThat(state.dropKey(1)).isNotEqualTo(QueueResult.DONE);
        assertThat(fetch(1)).isEmpty();
        assertThat(state.dropKey(1)).isEqualTo(QueueResult.DONE);
        append(1, 1);

        assertThat(drain()).containsExactly(3L);
    }

    @Test
    void aQueueThatLosesItsOrderingRepeatsRecordsInsteadOfSkippingThem() {
        append(1, 3);
        append(2, 1);
        fail(fetch(1).getFirst());
        drain();

        assertThat(restored(state.snapshot(EPOCHS, 0, 0), settings(false)).frontier()).isOne();
    }

    @Test
    void retentionCountsItsShareOfABacklogAsLost() {
        LongStream.range(0, 1_000).forEach(offset -> append(offset % 10 == 0 ? 1 : 2, 1));
        fail(fetch(1).getFirst());
        drain();

        state.onLogStart(500);

        assertThat(state.totals().lostOffsets()).isEqualTo(50);
        assertThat(drain()).isEqualTo(range(50, 100).stream().map(each -> 10 * each).toList());
    }

    @Test
    void theLastReasonIsInspectedStoredAndGivenToTheDeadLetter() {
        append(1, 2);
        settle(fetch(1).getFirst(), Type.RELEASE, 5_000, "status 500");
        reload();

        assertThat(state.inspect(0, 1L, 1_000))
                .isEqualTo(new QueuedRecord(State.DELAYED, 1, 4_000, "status 500"));
        assertThat(state.inspect(1, 1L, 1_000).state()).isEqualTo(State.BLOCKED);
        assertThat(state.inspect(2, 7L, 1_000).state()).isEqualTo(State.READY);
        assertThat(state.reasonChars()).isEqualTo(10);
        state.expire(5_000);
        settle(fetch(1).getFirst(), Type.RELEASE, -1, null);
        assertThat(state.archiving(1).getFirst().reason()).endsWith("limit: status 500");
        state.archived(0, true);
        assertThat(state.inspect(0, 1L, 0).state()).isEqualTo(State.FINISHED);
        assertThat(state.reasonChars()).isZero();
    }

    @Test
    void aSnapshotWithoutBacklogsHasVersion0() {
        var out = new FieldWriter();
        out.u8(0);
        // Frontier 9, no epochs, 7 accepted, and offsets 3 and 4 after one delivery.
        LongStream.of(0, 9, 0, 7, 0, 0, 0, 1, 3, 1, 1).forEach(out::number);
        out.u8(0);

        Snapshot stored = Snapshot.of(out.toBytes());

        assertThat(stored.unfinished())
                .containsExactly(new Snapshot.Unfinished(3, 4, 1, 0, false, false, null));
        assertThat(stored.toBytes()).isEqualTo(out.toBytes());
    }
}
