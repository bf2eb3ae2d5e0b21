package io.taffrail.gateway.link;

import java.util.ArrayList;
import java.util.List;

/** Lets tasks through while it is open, and queues them while it is closed. */
final class Gate {

    private final List<Runnable> held = new ArrayList<>();
    private boolean isClosed;

    synchronized void close() {
        isClosed = true;
    }

    /** Queues the task if the gate is closed. Otherwise returns false, and the caller runs it. */
    synchronized boolean holds(Runnable passage) {
        if (isClosed) {
            held.add(passage);
        }
        return isClosed;
    }

    synchronized int heldCount() {
        return held.size();
    }

    /** Runs the queued tasks in order on the caller's thread. */
    void open() {
        List<Runnable> released;
        synchronized (this) {
            isClosed = false;
            released = List.copyOf(held);
            held.clear();
        }
        // Outside the lock, because a task may reenter the gate.
        released.forEach(Runnable::run);
    }
}
