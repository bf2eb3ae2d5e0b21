package io.taffrail.gateway.memory;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.PoolUsage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One reader's share of the memory for large batches. A fetch returns a whole batch, whatever size
 * it has requested and reserved. If the readers of this process already hold too many, the batch is
 * dropped, and fetched again when there is room. The holder must not wait for a client.
 */
public final class LargeBatchMemory implements AutoCloseable {

    /** The reservations of readers cover smaller fetches. */
    private static final int LARGE_BYTES = 2 << 20;

    /** The largest batch that a gateway with this heap reads. Its encodings take more. */
    private static final MemoryBudget OF_PROCESS =
            new MemoryBudget(NodeMemory.OF_PROCESS.heapBytes() / 8, 0, 0, 0);

    private final MemoryBudget budget;
    private @Nullable ReservedMemory reserved;
    private long droppedBytes;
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
        return bytes > LARGE_BYTES;
    }

    /** Returns a result that may be kept until the next fetch, or until this is closed. Blocks. */
    public <T> T fetch(Supplier<T> fetch, ToLongFunction<T> bytes) {
        return fetch(fetch, bytes, _ -> {});
    }

    /**
     * @param undo reverts the effects of a fetch that is dropped, without waiting
     */
    public <T> T fetch(Supplier<T> fetch, ToLongFunction<T> bytes, Consumer<T> undo) {
        close();
        while (true) {
            T kept = keep(fetch.get(), bytes, undo);
            if (kept != null) {
                return kept;
            }
            beforeWait.run();
            reserved = awaitRoom();
        }
    }

    private <T> @Nullable T keep(T result, ToLongFunction<T> size, Consumer<T> undo) {
        long bytes = size.applyAsLong(result);
        if (!isLarge(bytes)) {
            close();
            return result;
        }
        if (reserved == null || reserved.bytes() < bytes) {
            close();
            reserved = budget.tryTake(bytes);
        }
        if (reserved != null) {
            return result;
        }
        undo.accept(result);
        droppedBytes = bytes;
        return null;
    }

    /** Like the fetch itself, the wait is not interrupted. */
    private ReservedMemory awaitRoom() {
        try {
            return budget.takeInProgress(droppedBytes);
        } catch (InterruptedException e) {
            ReservedMemory room = awaitRoom();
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
