package io.taffrail.protocol.server;

import io.taffrail.kernel.runtime.Clock;

/**
 * The period for which a throttled client's connection is muted (KIP-219). Owned by the
 * connection's event loop.
 */
final class ReadingPause {

    private static final long NS_PER_MS = 1_000_000;

    private final Connection connection;
    private final Clock clock;
    private long endNs;
    private boolean isOn;

    ReadingPause(Connection connection, Clock clock) {
        this.connection = connection;
        this.clock = clock;
    }

    boolean isOn() {
        return isOn;
    }

    /** Starts a pause now. A longer pause that is in progress is not shortened. */
    void begin(long ms) {
        long newEndNs = clock.nanoTime() + ms * NS_PER_MS;
        if (isOn) {
            endNs = newEndNs - endNs > 0 ? newEndNs : endNs;
            return;
        }
        isOn = true;
        endNs = newEndNs;
        connection.schedule(this::resumeIfDue, ms);
    }

    private void resumeIfDue() {
        long leftNs = endNs - clock.nanoTime();
        if (leftNs > 0) {
            connection.schedule(this::resumeIfDue, 1 + leftNs / NS_PER_MS);
            return;
        }
        isOn = false;
        connection.regulateReading();
    }
}
