package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.api.FetchSession.Key;
import io.taffrail.broker.api.FetchSessions.Lookup;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FetchSessionsTest {

    private static final int FINAL = -1;
    private static final int INITIAL = 0;
    private static final Key ORDERS = new Key("orders", null, 0);
    private static final Key TRADES = new Key("trades", null, 0);

    private final TestClock clock = new TestClock();
    private final SharedPool memory = new SharedPool(4 * FetchSession.heapBytes(ORDERS));
    private final FetchSessions sessions =
            new FetchSessions(2, memory, clock, new SplittableRandom(1));

    @Test
    void aSessionCannotChangeFromTopicNamesToTopicIds() {
        FetchSession session = create(ORDERS);

        assertThat(sessions.begin(session.id(), 1, Map.of(), List.of(), false, true).error())
                .isEqualTo(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
    }

    @Test
    void aConsumerGetsNoSessionBeyondTheMemoryLimitAndAFollowerEvictsIt() {
        Key[] three = {ORDERS, TRADES, new Key("orders", null, 1)};
        FetchSession consumer = create(three);

        assertThat(create(three)).isNull();
        assertThat(sessions.begin(0, INITIAL, requested(three), List.of(), true, false).session())
                .isNotNull();
        assertThat(sessions.begin(consumer.id(), 1, Map.of(), List.of(), false, false).error())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(memory.takenBytes()).isEqualTo(3 * FetchSession.heapBytes(ORDERS));
    }

    @Test
    void sessionsExpireWithoutAnotherRequest() {
        Queue<Runnable> due = new ArrayDeque<>();
        long startMs = clock.nowMs;
        create(ORDERS);
        clock.nowMs += 50_000;
        create(TRADES);

        sessions.scheduleExpiry((task, ms) ->
                due.add(() -> {
                    clock.nowMs += ms;
                    task.run();
                }));

        due.remove().run();
        assertThat(clock.nowMs - startMs).isEqualTo(120_000);
        assertThat(memory.takenBytes()).isEqualTo(FetchSession.heapBytes(TRADES));
        due.remove().run();
        assertThat(clock.nowMs - startMs).isEqualTo(170_000);
        assertThat(memory.takenBytes()).isZero();
        assertThat(due).isEmpty();
    }

    @Test
    void aSessionThatOutgrowsTheMemoryIsClosedAndAnAbandonedOneExpires() {
        FetchSession growing = create(ORDERS);
        create(ORDERS, TRADES);
        var more = requested(TRADES, new Key("orders", null, 1));

        assertThat(sessions.begin(growing.id(), 1, more, List.of(), false, false).error())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        clock.nowMs += 120_000;
        sessions.begin(0, FINAL, requested(ORDERS), List.of(), false, false);
        assertThat(memory.takenBytes()).isZero();
    }

    @Test
    void aFetchWithTheFinalEpochUsesNoSession() {
        Lookup lookup = sessions.begin(0, FINAL, requested(ORDERS), List.of(), false, false);
        assertThat(lookup.session()).isNull();
        assertThat(lookup.incremental()).isFalse();
        assertThat(lookup.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aSessionKeepsItsPartitionsAndAdvancesItsEpoch() {
        FetchSession session = create(ORDERS, TRADES);
        Lookup next = sessions.begin(session.id(), 1, Map.of(), List.of(), false, false);
        assertThat(next.error()).isEqualTo(Errors.NONE);
        assertThat(next.incremental()).isTrue();
        assertThat(next.session().positions()).containsOnlyKeys(ORDERS, TRADES);
        assertThat(sessions.begin(session.id(), 2, Map.of(), List.of(), false, false).error())
                .isEqualTo(Errors.NONE);
    }

    @Test
    void anUnexpectedEpochIsRejected() {
        FetchSession session = create(ORDERS);
        assertThat(sessions.begin(session.id(), 2, Map.of(), List.of(), false, false).error())
                .isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH);
    }

    @Test
    void anUnknownSessionIsRejected() {
        assertThat(sessions.begin(77, 5, Map.of(), List.of(), false, false).error())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void partitionsAreAddedAndRemovedWithinASession() {
        FetchSession session = create(ORDERS);
        sessions.begin(session.id(), 1, requested(TRADES), List.of(ORDERS), false, false);
        assertThat(session.positions()).containsOnlyKeys(TRADES);
    }

    @Test
    void closingASessionMakesItUnknown() {
        FetchSession session = create(ORDERS);
        sessions.begin(session.id(), FINAL, Map.of(), List.of(), false, false);
        assertThat(sessions.begin(session.id(), 1, Map.of(), List.of(), false, false).error())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void whenTheCacheIsFullAFetchIsServedWithoutASession() {
        create(ORDERS);
        create(ORDERS);
        Lookup third = sessions.begin(0, INITIAL, requested(ORDERS), List.of(), false, false);
        assertThat(third.error()).isEqualTo(Errors.NONE);
        assertThat(third.session()).isNull();
    }

    @Test
    void aSessionThatIsIdleForTwoMinutesIsEvicted() {
        FetchSession idle = create(ORDERS);
        clock.nowMs += 60_000;
        create(ORDERS);
        clock.nowMs += 60_000;
        assertThat(create(TRADES)).isNotNull();
        assertThat(sessions.begin(idle.id(), 1, Map.of(), List.of(), false, false).error())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    private FetchSession create(Key... keys) {
        return sessions.begin(0, INITIAL, requested(keys), List.of(), false, false).session();
    }

    private static Map<Key, FetchPartition> requested(Key... keys) {
        var requested = new java.util.LinkedHashMap<Key, FetchPartition>();
        for (Key key : keys) {
            requested.put(key, new FetchPartition().setPartition(key.partition()));
        }
        return requested;
    }

    private static final class TestClock implements Clock {
        long nowMs = 1_000_000;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long nanoTime() {
            return nowMs * 1_000_000;
        }
    }
}
