package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.api.FetchSession.Key;
import io.taffrail.broker.api.FetchSession.Position;
import io.taffrail.broker.partition.LoneBroker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which partitions a fetch session checks, and which changes it reports (KIP-227). */
class FetchSessionTest {

    private static final Key ORDERS = new Key(LoneBroker.TOPIC, null, 0);
    private static final Key TRADES = new Key("trades", null, 0);
    private static final Key BILLS = new Key("bills", null, 0);

    @TempDir Path root;

    private final FetchSession session = new FetchSession(7, false, 0);
    private final AtomicInteger woken = new AtomicInteger();
    private LoneBroker broker;

    @BeforeEach
    void open() throws IOException {
        broker = new LoneBroker(root);
    }

    @Test
    void aNewSessionChecksAllPartitionsInRequestOrder() {
        ask(TRADES, ORDERS, BILLS);
        assertThat(toLookAt()).containsExactly(TRADES, ORDERS, BILLS);
    }

    @Test
    void anUpToDatePartitionIsNotCheckedUntilItGrows() {
        ask(ORDERS, TRADES);
        position(ORDERS).watch(broker.partition(), true);
        rest(ORDERS, TRADES);
        assertThat(toLookAt()).isEmpty();

        broker.append(1);

        assertThat(toLookAt()).containsExactly(ORDERS);
    }

    @Test
    void anUpdatedPositionIsCheckedAndReportedAgain() {
        ask(ORDERS, TRADES);
        position(ORDERS).markReported();
        position(TRADES).markReported();
        rest(ORDERS, TRADES);

        ask(ORDERS);

        assertThat(toLookAt()).containsExactly(ORDERS);
        assertThat(position(ORDERS).markReported()).isTrue();
        assertThat(position(TRADES).markReported()).isFalse();
    }

    @Test
    void aNewOffsetForAPartitionReplacesThePreviousOne() {
        ask(ORDERS);
        Position before = position(ORDERS);
        session.update(Map.of(ORDERS, new FetchPartition().setFetchOffset(40)), List.of());
        assertThat(position(ORDERS)).isSameAs(before);
        assertThat(before.requested.fetchOffset()).isEqualTo(40);
    }

    @Test
    void aServedPartitionMovesToTheEndAndAnUnservedOneKeepsItsTurn() {
        ask(ORDERS, TRADES, BILLS);
        position(ORDERS).markSent(withRecords());
        position(TRADES).markSent(at(10, 0));
        assertThat(toLookAt()).containsExactly(TRADES, BILLS, ORDERS);
    }

    @Test
    void onlyUnsentChangesCountAsUpdates() {
        ask(ORDERS);
        Position position = position(ORDERS);
        assertThat(position.hasUpdate(at(10, 0))).as("the first answer").isTrue();
        position.markSent(at(10, 0));
        assertThat(position.hasUpdate(at(10, 0))).as("the same again").isFalse();
        assertThat(position.hasUpdate(at(11, 0))).as("another high watermark").isTrue();
        assertThat(position.hasUpdate(at(10, 1))).as("another start").isTrue();
        assertThat(position.hasUpdate(withRecords())).as("records").isTrue();
        var cut = new EpochEndOffset().setEpoch(2).setEndOffset(5);
        assertThat(position.hasUpdate(at(10, 0).setDivergingEpoch(cut))).as("a cut").isTrue();
    }

    @Test
    void anErrorIsRepeatedUntilItIsResolved() {
        ask(ORDERS);
        Position position = position(ORDERS);
        PartitionData error =
                PartitionRead.empty(new FetchPartition())
                        .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
        position.markSent(error);
        assertThat(position.hasUpdate(error)).isTrue();
    }

    @Test
    void theResponseAfterAnErrorIsAnUpdateEvenIfItIsUnchanged() {
        ask(ORDERS);
        Position position = position(ORDERS);
        position.markSent(at(10, 0));
        position.markSent(at(10, 0).setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code()));
        assertThat(position.hasUpdate(at(10, 0))).isTrue();
    }

    @Test
    void theHighWatermarkIsSentAgainToAFollowerThatHadToTruncate() {
        ask(ORDERS);
        Position position = position(ORDERS);
        var diverging = new EpochEndOffset().setEpoch(2).setEndOffset(5);
        position.markSent(at(10, 0).setDivergingEpoch(diverging));
        assertThat(position.hasUpdate(at(10, 0))).isTrue();
    }

    @Test
    void theHighWatermarkIsSentAgainInANewLeaderEpoch() {
        ask(ORDERS);
        position(ORDERS).markSent(at(10, 0));
        session.update(Map.of(ORDERS, new FetchPartition().setCurrentLeaderEpoch(3)), List.of());
        assertThat(position(ORDERS).hasUpdate(at(10, 0))).isTrue();
    }

    @Test
    void aFollowerIsWokenByAppendsAndAConsumerByTheHighWatermark() {
        session.wakeWhenGrown(woken::incrementAndGet);
        ask(ORDERS, TRADES);
        position(ORDERS).watch(broker.partition(), true);
        position(TRADES).watch(broker.partition(), false);

        broker.append(1);
        assertThat(grown()).as("written").containsExactly(ORDERS);
        assertThat(woken).hasValue(1);

        broker.otherHasAll();
        assertThat(grown()).as("replicated").containsExactlyInAnyOrder(ORDERS, TRADES);
    }

    @Test
    void aHighWatermarkAloneIsSentToAFollowerButDoesNotWakeIt() {
        session.wakeWhenGrown(woken::incrementAndGet);
        ask(ORDERS);
        broker.append(1);
        position(ORDERS).watch(broker.partition(), true);
        broker.otherHasAll();
        assertThat(grown()).containsExactly(ORDERS);
        assertThat(woken).hasValue(0);
    }

    @Test
    void aHighWatermarkAloneWakesAFollowerThatConsumersRead() {
        session.wakeWhenGrown(woken::incrementAndGet);
        ask(ORDERS);
        broker.append(1);
        position(ORDERS).watch(broker.partition(), true);
        broker.partition().pendingReplicaFetches().markHasReaders();
        broker.otherHasAll();
        assertThat(woken).hasValue(1);
    }

    @Test
    void aFinishedRequestIsNotWokenAndDoesNotUnregisterTheNextOne() {
        Runnable first = () -> woken.addAndGet(100);
        Runnable next = woken::incrementAndGet;
        ask(ORDERS);
        position(ORDERS).watch(broker.partition(), true);
        session.wakeWhenGrown(first);
        session.wakeWhenGrown(next);
        session.cancelWake(first);
        broker.append(1);
        assertThat(woken).hasValue(1);

        session.cancelWake(next);
        position(ORDERS).watch(broker.partition(), true);
        broker.append(1);
        assertThat(woken).hasValue(1);
        assertThat(grown()).as("the next request looks at it").contains(ORDERS);
    }

    @Test
    void aForgottenPartitionIsNotCheckedEvenIfItJustGrew() {
        ask(ORDERS);
        position(ORDERS).watch(broker.partition(), true);
        broker.append(1);
        session.update(Map.of(), List.of(ORDERS));
        assertThat(toLookAt()).isEmpty();
        assertThat(session.positions()).isEmpty();
    }

    @Test
    void aForgottenPartitionIsNoLongerWatched() {
        session.wakeWhenGrown(woken::incrementAndGet);
        ask(ORDERS);
        position(ORDERS).watch(broker.partition(), true);
        session.update(Map.of(), List.of(ORDERS));
        broker.append(1);
        broker.otherHasAll();
        assertThat(woken).hasValue(0);
    }

    @Test
    void growthOfAForgottenPositionDoesNotCountForItsReplacement() {
        ask(ORDERS);
        position(ORDERS).watch(broker.partition(), true);
        broker.append(1);
        session.update(Map.of(), List.of(ORDERS));
        ask(ORDERS);
        rest(ORDERS);
        assertThat(grown()).isEmpty();
    }

    @Test
    void aClosedSessionWatchesNoPartition() {
        session.wakeWhenGrown(woken::incrementAndGet);
        ask(ORDERS);
        position(ORDERS).watch(broker.partition(), true);
        session.close();
        broker.append(1);
        assertThat(woken).as("left when it was closed").hasValue(0);

        position(ORDERS).watch(broker.partition(), true);
        broker.append(1);
        assertThat(woken).as("a request that came late").hasValue(0);
    }

    private void ask(Key... keys) {
        var requested = new LinkedHashMap<Key, FetchPartition>();
        for (Key key : keys) {
            requested.put(key, new FetchPartition().setPartition(key.partition()));
        }
        session.update(requested, List.of());
    }

    private void rest(Key... keys) {
        for (Key key : keys) {
            session.markIdle(position(key));
        }
    }

    private Position position(Key key) {
        return session.positions().get(key);
    }

    private List<Key> toLookAt() {
        return session.toCheck().stream().map(each -> each.key).toList();
    }

    private List<Key> grown() {
        return session.takeGrown().stream().map(each -> each.key).toList();
    }

    private static PartitionData at(long highWatermark, long logStartOffset) {
        return PartitionRead.empty(new FetchPartition())
                .setHighWatermark(highWatermark)
                .setLogStartOffset(logStartOffset);
    }

    private static PartitionData withRecords() {
        var bytes = MemoryRecords.readableRecords(ByteBuffer.allocate(61));
        return at(10, 0).setRecords(bytes);
    }
}
