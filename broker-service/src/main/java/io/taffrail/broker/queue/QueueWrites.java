package io.taffrail.broker.queue;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.wire.QueueStateResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stores the snapshots of one queue, and reports when a change is replicated. */
final class QueueWrites {

    /**
     * For this long after it was sent, a successful write proves that no other leader delivers
     * records: a new leader waits equally long after it has taken over the state.
     */
    static final long LEASE_MS = 200;

    static final long RETRY_MS = 50;

    private static final long TIMEOUT_MS = 5_000;
    private static final int IN_FLIGHT_MAX = 2;

    private record Waiting(long version, long sinceMs, Consumer<@Nullable Rejection> done) {}

    private final Loop loop;
    private final QueuePorts ports;
    private final Supplier<CompletableFuture<QueueStateResult>> write;
    private final Consumer<@Nullable Rejection> onResult;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long version;
    private long sentVersion;
    private long storedVersion;
    private long leaseEndMs = Long.MIN_VALUE;
    private int inFlight;
    private boolean isFlushDue;
    private boolean isClosed;
    private @Nullable Rejection failure;

    /**
     * @param write sends the current state
     */
    QueueWrites(
            Loop loop,
            QueuePorts ports,
            Supplier<CompletableFuture<QueueStateResult>> write,
            Consumer<@Nullable Rejection> onResult) {
        this.loop = loop;
        this.ports = ports;
        this.write = write;
        this.onResult = onResult;
    }

    void onChange() {
        version++;
        if (!isFlushDue) {
            isFlushDue = true;
            loop.whenIdle(() -> {
                isFlushDue = false;
                flush();
            });
        }
    }

    /**
     * Calls back when all changes so far are replicated, or with the reason why that is unknown.
     */
    void whenStored(Consumer<@Nullable Rejection> done) {
        if (isStored(version)) {
            done.accept(null);
        } else {
            waiting.add(new Waiting(version, ports.stopwatchMs(), done));
        }
    }

    private boolean isStored(long wanted) {
        return storedVersion >= wanted;
    }

    boolean isIdle() {
        return isStored(version);
    }

    boolean hasLease() {
        return ports.stopwatchMs() < leaseEndMs;
    }

    /** Why the last write failed, or null. */
    @Nullable Rejection failure() {
        return failure;
    }

    private void flush() {
        if (isClosed
                || sentVersion == version
                || inFlight >= (failure == null ? IN_FLIGHT_MAX : 1)) {
            return;
        }
        long sending = version;
        long sentMs = ports.stopwatchMs();
        sentVersion = sending;
        inFlight++;
        var unused =
                write.get()
                        .thenAccept(result ->
                                loop.execute(() -> onWritten(sending, sentMs, result.error())));
    }

    private void onWritten(long written, long sentMs, @Nullable Rejection error) {
        inFlight--;
        if (isClosed) {
            return;
        }
        if (error == null) {
            failure = null;
            storedVersion = Math.max(storedVersion, written);
            leaseEndMs = Math.max(leaseEndMs, sentMs + LEASE_MS);
            while (!waiting.isEmpty() && isStored(waiting.element().version)) {
                waiting.remove().done.accept(null);
            }
            flush();
        } else if (!isStored(written)) {
            failure =
                    new Rejection(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "the state of the share group cannot be stored now, so the outcome is unknown: "
                                    + error.message());
            while (!waiting.isEmpty()
                    && ports.stopwatchMs() - waiting.element().sinceMs >= TIMEOUT_MS) {
                waiting.remove().done.accept(failure);
            }
            loop.schedule(RETRY_MS, this::onChange);
        } else {
            flush();
        }
        onResult.accept(error);
    }

    void close(Rejection reason) {
        isClosed = true;
        while (!waiting.isEmpty()) {
            waiting.remove().done.accept(reason);
        }
    }
}
