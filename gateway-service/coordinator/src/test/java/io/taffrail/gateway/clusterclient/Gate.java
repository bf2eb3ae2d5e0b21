package io.taffrail.gateway.clusterclient;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Lets tasks through while it is open, and queues them while it is closed. */
final class Gate {

    private final List<Runnable> held = new ArrayList<>();
    private boolean isClosed;

    synchronized void close() {
        isClosed = true;
    }

    /** Starts the call now, or when the gate opens. */
    <T> CompletableFuture<T> pass(Supplier<CompletableFuture<T>> call) {
        var opened = new CompletableFuture<Void>();
        CompletableFuture<T> result = opened.thenCompose(_ -> call.get());
        synchronized (this) {
            if (isClosed) {
                held.add(() -> opened.complete(null));
                return result;
            }
        }
        opened.complete(null);
        return result;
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
