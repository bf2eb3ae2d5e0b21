package io.taffrail.gateway.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.BatchLimit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class LargeBatchMemoryTest {

    private static final long MB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(32 * MB, 0, 0, 0);
    private final LargeBatchMemory first = new LargeBatchMemory(budget);
    private final LargeBatchMemory second = new LargeBatchMemory(budget);
    private final List<Long> dropped = new CopyOnWriteArrayList<>();

    @Test
    void aBatchWithoutRoomIsDroppedAndFetchedAgain() {
        fetch(first, 20 * MB);
        ReservedMemory ordinary = new MemoryBudget(8 * MB, 0, 0, 0).tryTake(MB);
        second.releasing(ordinary::close);

        var waiting = CompletableFuture.supplyAsync(() -> fetch(second, 15 * MB));
        await().until(() -> budget.waitingCount() == 1);
        assertThat(ordinary.bytes()).as("left to other readers").isZero();
        first.close();

        assertThat(waiting.join()).isEqualTo(15 * MB);
        assertThat(dropped).containsExactly(15 * MB);
        assertThat(budget.takenBytes()).isEqualTo(15 * MB);
    }

    @Test
    void aWithheldBatchIsSentOnlyOnceItsMemoryIsReserved() {
        fetch(first, 20 * MB);
        List<Long> rooms = new CopyOnWriteArrayList<>();
        LongFunction<CallResult<Long>> broker =
                room -> {
                    rooms.add(room);
                    Rejection why = new BatchLimit(room, 32 * MB).rejection(7, 15 << 20);
                    return why == null ? CallResult.of(15 * MB) : CallResult.failure(why);
                };

        var waiting =
                CompletableFuture.supplyAsync(
                        () -> second.fetchOrUndo(broker, Long::longValue, dropped::add));
        await().until(() -> budget.waitingCount() == 1);
        first.close();

        assertThat(waiting.join()).isEqualTo(CallResult.of(15 * MB));
        assertThat(rooms).containsExactly(0L, 15 * MB);
        assertThat(dropped).isEmpty();
        assertThat(budget.takenBytes()).isEqualTo(15 * MB);
    }

    @Test
    void aBatchThatNeverFitsReservesNothing() {
        CallResult<Long> rejected =
                CallResult.failure(new BatchLimit(0, 32 * MB).rejection(7, 33 << 20));

        assertThat(first.fetchOrUndo(_ -> rejected, Long::longValue, dropped::add))
                .isEqualTo(rejected);
        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void aReaderThatCannotBlockKeepsItsPlaceInTheQueue() {
        fetch(first, 20 * MB);
        var begun = new CompletableFuture<Long>();

        second.whenReserved(15 * MB, Runnable::run, () -> begun.complete(second.reservedBytes()));
        await().until(() -> budget.waitingCount() == 1);
        assertThat(begun).isNotDone();
        first.close();

        assertThat(begun.join()).isEqualTo(15 * MB);
    }

    @Test
    void aLoneReaderAndOrdinaryBatchesNeverWait() {
        fetch(first, 100 * MB);
        fetch(first, 100 * MB);
        fetch(second, MB);
        first.close();

        assertThat(dropped).isEmpty();
        assertThat(budget.takenBytes()).isZero();
    }

    private long fetch(LargeBatchMemory memory, long bytes) {
        return memory.fetchOrUndo(_ -> CallResult.of(bytes), Long::longValue, dropped::add)
                .fold(size -> size, _ -> 0L);
    }
}
