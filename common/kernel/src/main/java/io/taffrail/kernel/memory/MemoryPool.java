package io.taffrail.kernel.memory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A memory pool and the requests that wait for it. Requests are served in order, so that small ones
 * cannot starve a large one. It uses neither time nor threads.
 *
 * @param <W> a waiting request
 */
public final class MemoryPool<W> {

    private final long bytesMax;
    private final int waitingMax;
    private final Deque<Request<W>> waiting = new ArrayDeque<>();
    private long takenBytes;

    private record Request<W>(W waiter, long bytes) {}

    /** The result of a request for memory. */
    public enum Verdict {
        TAKEN,
        WAITS,
        REJECTED
    }

    public MemoryPool(long bytesMax, int waitingMax) {
        this.bytesMax = bytesMax;
        this.waitingMax = waitingMax;
    }

    /** Requests memory for new work, which is rejected if too many requests are waiting. */
    public Verdict request(W waiter, long bytes) {
        return waiting.size() >= waitingMax ? Verdict.REJECTED : requestInProgress(waiter, bytes);
    }

    /**
     * Requests memory for work in progress, which is never rejected, however many requests are
     * waiting.
     */
    public Verdict requestInProgress(W waiter, long bytes) {
        if (tryTake(bytes)) {
            return Verdict.TAKEN;
        }
        waiting.add(new Request<>(waiter, bytes));
        return Verdict.WAITS;
    }

    /**
     * @return whether there was enough memory, and no other request waited
     */
    public boolean tryTake(long bytes) {
        boolean isTaken = waiting.isEmpty() && hasRoom(bytes);
        takenBytes += isTaken ? bytes : 0;
        return isTaken;
    }

    /** Accounts for memory that is already in use, even above the limit; later requests wait. */
    public void forceTake(long bytes) {
        takenBytes += bytes;
    }

    /**
     * @return the waiting requests that are granted memory as a result, in order
     */
    public List<W> release(long bytes) {
        takenBytes -= bytes;
        return serve();
    }

    /**
     * Removes a waiting request that has not been granted memory.
     *
     * @return the requests behind it that are granted memory as a result
     */
    public List<W> cancel(W waiter) {
        waiting.removeIf(request -> request.waiter().equals(waiter));
        return serve();
    }

    private List<W> serve() {
        List<W> served = new ArrayList<>();
        while (!waiting.isEmpty() && hasRoom(waiting.element().bytes())) {
            Request<W> next = waiting.remove();
            takenBytes += next.bytes();
            served.add(next.waiter());
        }
        return served;
    }

    /** A single request may exceed the limit; otherwise it would wait forever. */
    private boolean hasRoom(long bytes) {
        return takenBytes == 0 || takenBytes + bytes <= bytesMax;
    }

    public long bytesMax() {
        return bytesMax;
    }

    public long takenBytes() {
        return takenBytes;
    }

    public int waitingCount() {
        return waiting.size();
    }
}
