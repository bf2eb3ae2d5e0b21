package io.taffrail.gateway.consume;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Counts the records of an HTTP stream that its client has not confirmed. Like a WebSocket's pong,
 * a receipt shows that everything before it was read. Thread-safe, without I/O.
 */
public final class ReceiptWindow {

    private record Awaited(long records, Runnable task) {}

    private final LongSupplier stopwatchMs;
    private final Queue<Awaited> awaited = new ArrayDeque<>(1);
    private long sent;
    private long confirmed;
    private long freed;
    private long activeMs;

    public ReceiptWindow(LongSupplier stopwatchMs) {
        this.stopwatchMs = stopwatchMs;
    }

    /** Counts a record that is being sent, and returns its number. */
    public synchronized long next() {
        if (sent == freed) {
            activeMs = stopwatchMs.getAsLong();
        }
        return ++sent;
    }

    public synchronized boolean hasSent(long number) {
        return number <= sent;
    }

    /** Confirms the records up to that number, and returns how many more may be sent. */
    public synchronized long confirm(long number) {
        confirmed = Math.max(confirmed, number);
        activeMs = stopwatchMs.getAsLong();
        while (!awaited.isEmpty() && awaited.element().records() <= confirmed) {
            awaited.remove().task().run();
        }
        return freeUpTo(number);
    }

    /** Empties the window without confirming anything, and returns how many more may be sent. */
    public synchronized long restart() {
        return freeUpTo(sent);
    }

    private long freeUpTo(long number) {
        long added = Math.max(0, number - freed);
        freed += added;
        return added;
    }

    /** Runs the task, which must not block, once all records so far are confirmed. */
    public synchronized void whenRead(Runnable task) {
        if (sent == confirmed) {
            task.run();
        } else {
            awaited.add(new Awaited(sent, task));
        }
    }

    /** How long the client has had unconfirmed records without sending a receipt. */
    public synchronized long silentMs() {
        return sent == confirmed ? 0 : stopwatchMs.getAsLong() - activeMs;
    }
}
