package io.taffrail.gateway.memory;

import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The memory for HTTP requests and answers that are more than a few kilobytes. A request that waits
 * for its client holds no memory on the heap, so slow clients use only memory outside of it. A
 * request that holds memory on the heap waits for the cluster only, so it soon releases that
 * memory.
 */
public final class RequestMemory {

    /** A quarter of it is for sending, an eighth for reading, and the rest outside of the heap. */
    private static final int SENDING_PART = 4;

    private static final int READING_PART = 8;
    private static final int ARRIVING_PART = 6;

    private static final int HELD_SMALL_BYTES = 256 * 1024;
    private static final int HEAP_SMALL_BYTES = 1024 * 1024;
    private static final int WAITING_MAX = 256;

    /** Many clients wait for half a minute, and should get the refusal before they give up. */
    private static final long WAIT_MS = 25_000;

    private final MemoryBudget held;
    private final MemoryBudget arriving;
    private final MemoryBudget slow;
    private final MemoryBudget sending;
    private final MemoryBudget reading;
    private final ChunkPool chunks;

    /**
     * @param bytesMax what may be taken in all
     */
    public RequestMemory(long bytesMax) {
        long sendingBytes = bytesMax / SENDING_PART;
        long readingBytes = bytesMax / READING_PART;
        long arrivingBytes = bytesMax / ARRIVING_PART;
        long heldBytes = bytesMax - sendingBytes - readingBytes - arrivingBytes;
        this.arriving = new MemoryBudget(arrivingBytes, 0, 0, 0);
        this.slow = new MemoryBudget(heldBytes / 2, HELD_SMALL_BYTES, WAITING_MAX / 2, WAIT_MS);
        this.held = new MemoryBudget(heldBytes, HELD_SMALL_BYTES, WAITING_MAX, WAIT_MS);
        this.sending = new MemoryBudget(sendingBytes, HEAP_SMALL_BYTES, WAITING_MAX, WAIT_MS);
        this.reading = new MemoryBudget(readingBytes, HEAP_SMALL_BYTES, WAITING_MAX, WAIT_MS);
        this.chunks = new ChunkPool(heldBytes + arrivingBytes);
    }

    /** Holds request bodies, and pages of records. */
    public HeldBytes hold() {
        return new HeldBytes(held, chunks);
    }

    /** What {@link #hold} counts by. */
    public MemoryBudget held() {
        return held;
    }

    /** For the bytes of bodies that have arrived, until a body reserves its whole length. */
    public MemoryBudget arriving() {
        return arriving;
    }

    /** The share of {@link #held} that slow uploads may reserve. It is not memory of its own. */
    public MemoryBudget slow() {
        return slow;
    }

    /** Part of the heap, for as long as records are cut out of their body and written. */
    public MemoryBudget sending() {
        return sending;
    }

    /**
     * Part of the heap, for as long as records are fetched and encoded. It is separate from the
     * memory for writes, so that no read waits for a partition that cannot be written.
     */
    public MemoryBudget reading() {
        return reading;
    }

    public long bytesMax() {
        return sum(MemoryBudget::bytesMax);
    }

    public long takenBytes() {
        return sum(MemoryBudget::takenBytes);
    }

    /** How many requests wait for memory now. */
    public long waitingCount() {
        return sum(MemoryBudget::waitingCount) + slow.waitingCount();
    }

    /** How many requests were refused since the start. */
    public long refusedCount() {
        return sum(MemoryBudget::refusedCount) + slow.refusedCount();
    }

    private long sum(ToLongFunction<MemoryBudget> number) {
        return Stream.of(held, arriving, sending, reading).mapToLong(number).sum();
    }
}
