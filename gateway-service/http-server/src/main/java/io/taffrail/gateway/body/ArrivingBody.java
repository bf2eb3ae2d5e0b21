package io.taffrail.gateway.body;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.HeldBytes;

/**
 * A long body that is being received. Its thread waits for a silent client, but its memory is taken
 * back when other requests wait for it. Guarded by itself.
 */
final class ArrivingBody {

    /** Seconds; fewer than a request waits for memory, so that waiting requests get this memory. */
    static final int SILENT_TICKS_MAX = 15;

    private final HeldBytes held;
    private int silentTicks;
    private boolean isGivenUp;
    private boolean hasEnded;

    ArrivingBody(HeldBytes held) {
        this.held = held;
    }

    /**
     * @throws ProblemException when its memory was taken back
     */
    synchronized void append(byte[] bytes, int length) {
        requireMemory();
        silentTicks = 0;
        held.append(bytes, 0, length);
    }

    /** The body has ended, complete or not; from here on its memory is not taken back. */
    synchronized void end() {
        hasEnded = true;
    }

    /**
     * @throws ProblemException when its memory was taken back, with the bytes that had arrived
     */
    synchronized void requireMemory() {
        if (isGivenUp) {
            throw new ProblemException(
                    new Problem(
                            408,
                            408,
                            "too-slow",
                            "Too slow",
                            "the client sent nothing for "
                                    + SILENT_TICKS_MAX
                                    + " s while other requests were waiting for the memory of its body: send it again, or in parts",
                            true));
        }
    }

    /**
     * To be called once a second.
     *
     * @param isWanted whether others wait for memory
     */
    synchronized void tick(boolean isWanted) {
        silentTicks++;
        if (silentTicks > SILENT_TICKS_MAX && isWanted && !hasEnded) {
            isGivenUp = true;
            held.close();
        }
    }
}
