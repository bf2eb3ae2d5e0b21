package io.taffrail.gateway.memory;

import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The memory for HTTP requests and responses larger than a few kilobytes. A request that waits for
 * its client holds only off-heap memory, so slow clients cannot fill the heap. A request that holds
 * heap memory waits only for the cluster, and so releases it soon.
 */
public final class RequestMemory {

    /** Sending, reading and atomic writes use the heap. The rest is off-heap. */
    private static final int SENDING_PART = 4;

    private static final int READING_PART = 8;
    private static final int ARRIVING_PART = 8;
    private static final int ATOMIC_PART = 10;

    private static final int HELD_SMALL_BYTES = 256 * 1024;
    private static final int HEAP_SMALL_BYTES = 1024 * 1024;
    private static final int WAITING_MAX = 256;

    /** Many clients time out after 30 s, and should receive the rejection before that. */
    private static final long WAIT_MS = 25_000;

    private final MemoryBudget held;
    private final MemoryBudget arriving;
    private final MemoryBudget slow;
    private final MemoryBudget sending;
    private final MemoryBudget reading;
    private final MemoryBudget atomic;
    private final MemoryBudget messageStarts;
    private final ChunkPool chunks;

    /**
     * @param bytesMax the total limit
     */
    public RequestMemory(long bytesMax) {
        long sendingBytes = bytesMax / SENDING_PART;
        long readingBytes = bytesMax / READING_PART;
        long arrivingBytes = bytesMax / ARRIVING_PART;
        long atomicBytes = bytesMax / ATOMIC_PART;
        long heldBytes = bytesMax - sendingBytes - readingBytes - arrivingBytes - atomicBytes;
        this.atomic = new MemoryBudget(atomicBytes, 0, WAITING_MAX, WAIT_MS);
        this.arriving = new MemoryBudget(arrivingBytes, 0, 0, 0);
        this.slow = new MemoryBudget(heldBytes / 2, HELD_SMALL_BYTES, WAITING_MAX / 2, WAIT_MS);
        this.held = new MemoryBudget(heldBytes, HELD_SMALL_BYTES, WAITING_MAX, WAIT_MS);
        this.sending = new MemoryBudget(sendingBytes, HEAP_SMALL_BYTES, WAITING_MAX, WAIT_MS);
        this.reading = new MemoryBudget(readingBytes, HEAP_SMALL_BYTES, WAITING_MAX, WAIT_MS);
        this.messageStarts = new MemoryBudget(arrivingBytes, 0, 0, 0);
        this.chunks = new ChunkPool(heldBytes + arrivingBytes);
    }

    /** A buffer for a request body or a page of records. */
    public HeldBytes hold() {
        return new HeldBytes(held, chunks, HeldBytes.FIRST_BYTES);
    }

    /**
     * For the heap parts of incomplete WebSocket messages, because sockets far outnumber requests.
     */
    public MemoryBudget messageStarts() {
        return messageStarts;
    }

    /** A buffer without a heap part, for a message that has no room in {@link #messageStarts}. */
    public HeldBytes holdMessage() {
        return new HeldBytes(held, chunks, 0);
    }

    /** The budget of {@link #hold}. */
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

    /** The heap budget for parsing records from a request body and producing them. */
    public MemoryBudget sending() {
        return sending;
    }

    /**
     * The heap budget for fetching and encoding records. It is separate from the budget for writes,
     * so that an unwritable partition cannot block reads.
     */
    public MemoryBudget reading() {
        return reading;
    }

    /**
     * For the records of atomic writes, until they are committed. A request that holds this memory
     * must not wait for {@link #sending}.
     */
    public MemoryBudget atomic() {
        return atomic;
    }

    public long bytesMax() {
        return sum(MemoryBudget::bytesMax);
    }

    public long takenBytes() {
        return sum(MemoryBudget::takenBytes);
    }

    /** The number of requests that are waiting for memory. */
    public long waitingCount() {
        return sum(MemoryBudget::waitingCount) + slow.waitingCount();
    }

    /** The number of requests rejected since startup. */
    public long rejectedCount() {
        return sum(MemoryBudget::rejectedCount) + slow.rejectedCount();
    }

    private long sum(ToLongFunction<MemoryBudget> number) {
        return Stream.of(held, arriving, sending, reading, atomic).mapToLong(number).sum();
    }
}
