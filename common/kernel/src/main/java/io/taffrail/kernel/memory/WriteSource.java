package io.taffrail.kernel.memory;

/** The request that a write arrived in, which holds shared memory. Thread-safe. */
public interface WriteSource {

    /** For a write that holds no shared memory. */
    WriteSource NONE =
            new WriteSource() {
                @Override
                public boolean stall() {
                    return false;
                }

                @Override
                public boolean blocksOthers() {
                    return false;
                }
            };

    /**
     * Stops reading the connection until the request has its response, and frees its memory as soon
     * as its records are written.
     *
     * @return false if it was already stalled
     */
    boolean stall();

    /** Whether the request has held its memory for long, and other requests are waiting for it. */
    boolean blocksOthers();
}
