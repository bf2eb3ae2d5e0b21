package io.taffrail.kernel.memory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A pool of memory and the requests that wait for it. It serves them in their order, so that small
 * requests do not delay a large one without end. Pure: it knows neither time nor threads.
 *
 * @param <W> a waiting request
 */
public final class MemoryPool<W> {

    private final long bytesMax;
    private final int waitingMax;
    private final Deque<Wish<W>> waiting = new ArrayDeque<>();
    private long takenBytes;

    private record Wish<W>(W who, long bytes) {}

    /** The answer to a request for memory. */
    public enum Verdict {
        TAKEN,
        WAITS,
        REFUSED
    }

    public MemoryPool(long bytesMax, int waitingMax) {
        this.bytesMax = bytesMax;
        this.waitingMax = waitingMax;
    }

    /** New work is refused when too many wait already. */
    public Verdict ask(W who, long bytes) {
        return waiting.size() >= waitingMax ? Verdict.REFUSED : askToGoOn(who, bytes);
    }

    /** Requests that have begun are never refused, however many wait. */
    public Verdict askToGoOn(W who, long bytes) {
        if (takeAtOnce(bytes)) {
            return Verdict.TAKEN;
        }
        waiting.add(new Wish<>(who, bytes));
        return Verdict.WAITS;
    }

    /**
     * @return whether there was enough memory, and no other request waited
     */
    public boolean takeAtOnce(long bytes) {
        boolean isTaken = waiting.isEmpty() && hasRoom(bytes);
        takenBytes += isTaken ? bytes : 0;
        return isTaken;
    }

    /** Takes memory that is already in use, even above the bound: later requests wait. */
    public void takeAnyway(long bytes) {
        takenBytes += bytes;
    }

    /**
     * @return the waiting requests that get memory now, in their order
     */
    public List<W> giveBack(long bytes) {
        takenBytes -= bytes;
        return serve();
    }

    /**
     * Removes a waiting request that got no memory.
     *
     * @return the requests behind it that get memory now
     */
    public List<W> leave(W who) {
        waiting.removeIf(wish -> wish.who().equals(who));
        return serve();
    }

    private List<W> serve() {
        List<W> served = new ArrayList<>();
        while (!waiting.isEmpty() && hasRoom(waiting.element().bytes())) {
            Wish<W> next = waiting.remove();
            takenBytes += next.bytes();
            served.add(next.who());
        }
        return served;
    }

    /** A single request may exceed the bound: otherwise it would wait for ever. */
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
