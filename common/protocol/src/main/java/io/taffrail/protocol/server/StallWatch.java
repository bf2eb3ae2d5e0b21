package io.taffrail.protocol.server;

import io.taffrail.protocol.server.Reservations.Lease;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes pool memory back from a slow client while other clients wait for it. It counts turns of the
 * connection's event loop instead of time, so that a pause of this process is not blamed on the
 * client. Owned by the event loop.
 */
final class StallWatch {

    private static final long TICK_MS = 250;
    private static final int TICKS_MAX = 8;

    /** A large request gets one more tick for each of these. */
    private static final int BYTES_PER_TICK = 1 << 20;

    private final Connection connection;
    private final Intake intake;
    private final Outbound outbound;
    private boolean isRunning;
    private @Nullable Lease arriving;
    private int arrivingTicks;
    private int backlogTicks;

    StallWatch(Connection connection, Intake intake, Outbound outbound) {
        this.connection = connection;
        this.intake = intake;
        this.outbound = outbound;
    }

    /** The connection holds pool memory. */
    void start() {
        if (!isRunning) {
            isRunning = true;
            connection.later(this::tick, TICK_MS);
        }
    }

    void onBacklogSent() {
        backlogTicks = 0;
    }

    private void tick() {
        isRunning = false;
        Lease now = intake.arriving();
        arrivingTicks = Objects.equals(now, arriving) ? arrivingTicks : 0;
        arriving = now;
        if (now != null
                && now.keepsOthersWaiting()
                && ++arrivingTicks > TICKS_MAX + now.bytes() / BYTES_PER_TICK) {
            connection.refuse(
                    "its request of %d bytes is arriving too slowly, and other clients are waiting for that memory: send smaller requests, or increase TAFFRAIL_DIRECT_MEMORY"
                            .formatted(now.bytes()));
            return;
        }
        if (outbound.keepsOthersWaiting() && ++backlogTicks > TICKS_MAX) {
            connection.refuse(
                    "it is not reading its responses, and other clients are waiting for their %d bytes of memory: fetch less at once, or increase TAFFRAIL_HEAP and TAFFRAIL_DIRECT_MEMORY"
                            .formatted(outbound.backlogBytes()));
            return;
        }
        boolean holdsHeap = false;
        for (Exchange exchange : connection.unanswered()) {
            Lease heap = exchange.leases().heap();
            holdsHeap |= heap.isPooled();
            if (heap.keepsOthersWaiting()) {
                exchange.interrupt();
            }
        }
        if (now != null || holdsHeap || outbound.backlogBytes() > 0) {
            start();
        }
    }
}
