package io.taffrail.protocol.server;

import io.taffrail.kernel.runtime.Clock;

/**
 * The time for which nothing more of a client is read, as its quota wants it (KIP-219). Lives on
 * the connection's event loop.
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

    /** From now on; a longer one that is on goes on. */
    void begin(long ms) {
        long newEndNs = clock.nanoTime() + ms * NS_PER_MS;
        if (isOn) {
            endNs = newEndNs - endNs > 0 ? newEndNs : endNs;
            return;
        }
        isOn = true;
        endNs = newEndNs;
        connection.later(this::look, ms);
    }

    private void look() {
        long leftNs = endNs - clock.nanoTime();
        if (leftNs > 0) {
            connection.later(this::look, 1 + leftNs / NS_PER_MS);
            return;
        }
        isOn = false;
        connection.regulateReading();
    }
}
