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
 * its size; the reader reserves that, and fetches again. A broker below level 11 sends it at once,
 * so without room it is dropped. The holder must not wait for a client.
 */
public final class LargeBatchMemory implements AutoCloseable {

    /** The largest batch that a gateway with this heap reads. Its encodings take more. */
    private static final MemoryBudget OF_PROCESS =
            new MemoryBudget(BatchLimit.PROCESS_BYTES_MAX, 0, 0, 0);

    private final MemoryBudget budget;
    private @Nullable ReservedMemory reserved;
    private long neededBytes;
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
        return fetch(
                room -> fetch.apply(reader.withRoom(room)),
                Read::withheldBytes,
                Read::sizeBytes,
                _ -> {});
    }

    /**
     * The same for other kinds of fetches.
     *
     * @param fetch takes the reserved bytes
     * @param undo reverts the effects of a fetch that is dropped, without waiting
     */
    public <T> CallResult<T> fetch(
            LongFunction<CallResult<T>> fetch, ToLongFunction<T> bytes, Consumer<T> undo) {
        return fetch(
                fetch,
                result -> Read.withheldBytes(result),
                result -> result.fold(bytes::applyAsLong, _ -> 0L),
                result -> result.accept(undo, _ -> {}));
    }

    private <T> T fetch(
            LongFunction<T> fetch,
            ToLongFunction<T> withheldBytes,
            ToLongFunction<T> bytes,
            Consumer<T> undo) {
        close();
        while (true) {
            T kept = keep(fetch.apply(reservedBytes()), withheldBytes, bytes, undo);
            if (kept != null) {
                return kept;
            }
            if (!tryReserve(neededBytes)) {
                beforeWait.run();
                reserved = awaitRoom(neededBytes);
            }
        }
    }

    /** A separate method, so that no variable keeps a dropped batch during the wait. */
    private <T> @Nullable T keep(
            T result, ToLongFunction<T> withheldBytes, ToLongFunction<T> bytes, Consumer<T> undo) {
        neededBytes = withheldBytes.applyAsLong(result);
        if (neededBytes > 0) {
            return null;
        }
        neededBytes = bytes.applyAsLong(result);
        if (!isLarge(neededBytes)) {
            close();
        } else if (!tryReserve(neededBytes)) {
            undo.accept(result);
            return null;
        }
        return result;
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
