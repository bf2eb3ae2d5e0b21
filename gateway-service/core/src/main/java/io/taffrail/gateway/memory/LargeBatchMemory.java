package io.taffrail.gateway.memory;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.kernel.memory.PoolUsage;
import io.taffrail.protocol.wire.BatchLimit;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One reader's share of the memory for large batches. A broker withholds such a batch and reports
 * its size; the reader reserves that, and fetches again. A large response that arrives without room
 * is dropped. The holder must not wait for a client.
 */
public final class LargeBatchMemory implements AutoCloseable {

    /** The largest batch that a gateway with this heap reads. Its encodings take more. */
    private static final MemoryBudget OF_PROCESS =
            new MemoryBudget(BatchLimit.PROCESS_BYTES_MAX, 0, 0, 0);

    private sealed interface Attempt<T> {}

    private record Kept<T>(T result) implements Attempt<T> {}

    /** Has no result, so that a dropped batch can be collected during the wait. */
    private record NeedsRoom<T>(long bytes) implements Attempt<T> {}

    private final MemoryBudget budget;
    private @Nullable ReservedMemory reserved;
    private Runnable beforeWait = () -> {};

    public LargeBatchMemory() {
        this(OF_PROCESS);
    }

    LargeBatchMemory(MemoryBudget budget) {
        this.budget = budget;
    }

    /**
     * @param release frees what readers of ordinary batches need, before each wait
     */
    public LargeBatchMemory releasing(Runnable release) {
        beforeWait = release;
        return this;
    }

    public static PoolUsage usage() {
        return OF_PROCESS;
    }

    public static boolean isLarge(long bytes) {
        return bytes > BatchLimit.ORDINARY_BYTES_MAX;
    }

    /** Returns a result that may be kept until the next fetch, or until this is closed. Blocks. */
    public Read read(PartitionReader reader, Function<PartitionReader, Read> fetch) {
        return untilKept(room -> {
            Read read = fetch.apply(reader.withRoom(room));
            return attempt(read, read.withheldBytes(), read.sizeBytes());
        });
    }

    /**
     * Like {@link #read}, for another kind of fetch that has no effects.
     *
     * @param fetch takes the reserved bytes
     */
    public <T> CallResult<T> fetch(LongFunction<CallResult<T>> fetch, ToLongFunction<T> sizeBytes) {
        return fetchOrUndo(fetch, sizeBytes, _ -> {});
    }

    /**
     * Like {@link #fetch}, for a fetch that has effects, such as locking records.
     *
     * @param undo reverts the effects of a fetch that is dropped, without waiting
     */
    public <T> CallResult<T> fetchOrUndo(
            LongFunction<CallResult<T>> fetch, ToLongFunction<T> sizeBytes, Consumer<T> undo) {
        return untilKept(room -> {
            CallResult<T> result = fetch.apply(room);
            Attempt<CallResult<T>> attempt =
                    attempt(
                            result,
                            Read.withheldBytes(result),
                            result.fold(sizeBytes::applyAsLong, _ -> 0L));
            if (attempt instanceof NeedsRoom) {
                result.accept(undo, _ -> {});
            }
            return attempt;
        });
    }

    private <T> T untilKept(LongFunction<Attempt<T>> fetchWithRoom) {
        close();
        while (true) {
            switch (fetchWithRoom.apply(reservedBytes())) {
                case Kept<T>(T result) -> {
                    return result;
                }
                case NeedsRoom<T>(long bytes) -> reserve(bytes);
            }
        }
    }

    private <T> Attempt<T> attempt(T result, long withheldBytes, long sizeBytes) {
        if (withheldBytes > 0) {
            return new NeedsRoom<>(withheldBytes);
        }
        if (!isLarge(sizeBytes)) {
            close();
            return new Kept<>(result);
        }
        return tryReserve(sizeBytes) ? new Kept<>(result) : new NeedsRoom<>(sizeBytes);
    }

    private void reserve(long bytes) {
        if (!tryReserve(bytes)) {
            beforeWait.run();
            reserved = awaitRoom(bytes);
        }
    }

    /**
     * Reserves memory for a reader that cannot block, until this is closed.
     *
     * @param owner runs the task if it has to wait. This must not be used meanwhile
     */
    public void whenReserved(long bytes, Executor owner, Runnable task) {
        if (tryReserve(bytes)) {
            task.run();
            return;
        }
        Thread.startVirtualThread(() -> {
            reserved = awaitRoom(bytes);
            owner.execute(task);
        });
    }

    private boolean tryReserve(long bytes) {
        if (reservedBytes() < bytes) {
            close();
            reserved = budget.tryTake(bytes);
        }
        return reservedBytes() >= bytes;
    }

    public long reservedBytes() {
        return reserved == null ? 0 : reserved.bytes();
    }

    /** Like the fetch itself, the wait is not interrupted. */
    private ReservedMemory awaitRoom(long bytes) {
        try {
            return budget.takeInProgress(bytes);
        } catch (InterruptedException e) {
            ReservedMemory room = awaitRoom(bytes);
            Thread.currentThread().interrupt();
            return room;
        }
    }

    /** Releases the memory. It can fetch again afterwards. */
    @Override
    public void close() {
        if (reserved != null) {
            reserved.close();
            reserved = null;
        }
    }
}
