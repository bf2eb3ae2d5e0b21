package io.taffrail.gateway.body;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.kernel.fault.Rejection;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A long body that is being received. It takes memory as its bytes arrive. If it cannot grow, it
 * waits once for its whole length, so partly received bodies cannot deadlock. Slow bodies then wait
 * for each other first. The memory of an idle client is reclaimed when other requests wait for it.
 * Guarded by itself.
 */
final class ArrivingBody {

    /**
     * In seconds. Shorter than a request's wait for memory, so that waiting requests get the
     * reclaimed memory.
     */
    static final int IDLE_TICKS_MAX = 15;

    /** A body that has been arriving for longer is slow. */
    private static final long FAST_MS = 200;

    private final RequestMemory memory;
    private final HeldBytes held;
    private final long expectedBytes;
    private final LongSupplier elapsedMs;
    private @Nullable ReservedMemory slowShare;
    private boolean isReserved;
    private int idleTicks;
    private boolean isReclaimed;

    /** False while it waits for memory, and after its end. */
    private boolean isReceiving = true;

    /**
     * @param elapsedMs since the start of the body
     */
    ArrivingBody(RequestMemory memory, HeldBytes held, long expectedBytes, LongSupplier elapsedMs) {
        this.memory = memory;
        this.held = held;
        this.expectedBytes = expectedBytes;
        this.elapsedMs = elapsedMs;
    }

    /**
     * @throws ProblemException when it gets no memory, or its memory was reclaimed
     */
    void append(byte[] bytes, int from, int length) throws InterruptedException {
        while (!tryAppend(bytes, from, length)) {
            if (elapsedMs.getAsLong() > FAST_MS) {
                slowShare = orProblem(memory.slow().take(expectedBytes));
            }
            Rejection none = held.reserve(expectedBytes);
            if (none != null) {
                throw new ProblemException(Problem.of(none));
            }
            isReserved = true;
        }
    }

    private synchronized boolean tryAppend(byte[] bytes, int from, int length) {
        requireMemory();
        idleTicks = 0;
        isReceiving = isReserved || held.growIn(memory.arriving(), held.size() + length);
        if (isReceiving) {
            held.append(bytes, from, length);
        }
        return isReceiving;
    }

    /** Marks the body as ended, complete or not. Its memory is not reclaimed afterwards. */
    synchronized void end() {
        isReceiving = false;
        if (slowShare != null) {
            slowShare.close();
        }
    }

    /**
     * @throws ProblemException if its memory was reclaimed, which discards the received bytes
     */
    synchronized void requireMemory() {
        if (isReclaimed) {
            throw new ProblemException(
                    new Problem(
                            408,
                            408,
                            "too-slow",
                            "Too slow",
                            "the client sent nothing for "
                                    + IDLE_TICKS_MAX
                                    + " s while other requests were waiting for the memory of its body: send it again, or in parts",
                            true));
        }
    }

    /**
     * Called once a second.
     *
     * @param hasWaiters whether other requests are waiting for memory
     */
    synchronized void tick(boolean hasWaiters) {
        idleTicks++;
        if (idleTicks > IDLE_TICKS_MAX && hasWaiters && isReceiving) {
            isReclaimed = true;
            end();
            held.close();
        }
    }
}
