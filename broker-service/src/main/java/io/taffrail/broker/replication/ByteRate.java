package io.taffrail.broker.replication;

import io.taffrail.kernel.runtime.Clock;

/**
 * A byte rate limiter. After bytes are sent, the caller must wait for as long as the rate requires
 * for them. One response can exceed a second's quota, so the rate holds only on average.
 *
 * <p>Thread-safe.
 */
public final class ByteRate {

    static final long UNLIMITED = Long.MAX_VALUE;

    /** The wait time when the rate is zero. */
    private static final long ZERO_RATE_WAIT_MS = 1_000;

    private final Clock clock;
    private long bytesPerS = UNLIMITED;
    private long availableAtNs;

    public ByteRate(Clock clock) {
        this.clock = clock;
        this.availableAtNs = clock.nanoTime();
    }

    /** Sets the rate. A change clears the wait time accumulated under the old rate. */
    public synchronized void limit(long newBytesPerS) {
        if (newBytesPerS != bytesPerS) {
            bytesPerS = newBytesPerS;
            availableAtNs = clock.nanoTime();
        }
    }

    public synchronized boolean isLimited() {
        return bytesPerS != UNLIMITED;
    }

    public synchronized void used(long bytes) {
        if (bytesPerS == UNLIMITED || bytesPerS == 0) {
            return;
        }
        long nowNs = clock.nanoTime();
        long fromNs = availableAtNs - nowNs < 0 ? nowNs : availableAtNs;
        availableAtNs = fromNs + (long) (bytes * 1e9 / bytesPerS);
    }

    /** The milliseconds to wait before sending more; 0 if none. */
    public synchronized long waitMs() {
        if (bytesPerS == UNLIMITED) {
            return 0;
        }
        if (bytesPerS == 0) {
            return ZERO_RATE_WAIT_MS;
        }
        long aheadNs = availableAtNs - clock.nanoTime();
        return aheadNs <= 0 ? 0 : aheadNs / 1_000_000 + 1;
    }
}
