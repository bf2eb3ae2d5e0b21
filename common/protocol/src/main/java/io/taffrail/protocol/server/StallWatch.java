package io.taffrail.protocol.server;

import io.taffrail.protocol.server.Reservations.Lease;
import java.util.List;

/**
 * Takes pool memory back from a slow client while other clients wait for it. It counts turns of the
 * connection's event loop instead of time, so that a pause of this process is not blamed on the
 * client. Owned by the event loop.
 */
final class StallWatch {

    private static final long TICK_MS = 250;

    /** A sender is stalled if it delivers fewer bytes than this in a second. */
    private static final int SENT_BYTES_MIN = 16 * 1024;

    private static final int SENDER_TICKS = 4;

    /** Longer, because a socket reports progress only when much of its buffer is free. */
    private static final int READER_TICKS = 12;

    /** For one request or response, however steady its progress: less than a request timeout. */
    private static final int TOTAL_TICKS = 80;

    /** By then the client has given up, but its disconnect waits behind the unread input. */
    private static final int WAITING_TICKS = 240;

    private final Connection connection;
    private final FrameMemory frame;
    private final Outbound outbound;
    private boolean isRunning;
    private long arriving;
    private int waitingTicks;
    private int missingBytes;
    private List<Long> sent = List.of();
    private final StallBudget sender = new StallBudget(SENDER_TICKS);
    private final StallBudget reader = new StallBudget(READER_TICKS);

    private static final class StallBudget {
        private final int stalledMax;
        private int stalled;
        private int total;

        StallBudget(int stalledMax) {
            this.stalledMax = stalledMax;
        }

        boolean runsOut(boolean hasProgressed, boolean keepsOthersWaiting) {
            stalled = hasProgressed ? 0 : stalled + 1;
            return keepsOthersWaiting && (stalled >= stalledMax || ++total > TOTAL_TICKS);
        }

        void reset() {
            stalled = 0;
            total = 0;
        }
    }

    StallWatch(Connection connection, FrameMemory frame, Outbound outbound) {
        this.connection = connection;
        this.frame = frame;
        this.outbound = outbound;
    }

    /** The connection holds pool memory. */
    void start() {
        if (!isRunning) {
            isRunning = true;
            connection.schedule(this::tick, TICK_MS);
        }
    }

    void onBacklogSent() {
        reader.reset();
    }

    private void tick() {
        isRunning = false;
        if (isSenderTooSlow()) {
            connection.reject(
                    "its request of %d bytes is arriving too slowly, and other clients are waiting for that memory: send smaller requests, or increase TAFFRAIL_DIRECT_MEMORY"
                            .formatted(frame.frameBytes()));
            return;
        }
        List<Long> sentBefore = sent;
        sent = outbound.progress();
        if (reader.runsOut(!sent.equals(sentBefore), outbound.keepsOthersWaiting())) {
            connection.reject(
                    "it is reading its responses too slowly, and other clients need their %d bytes of memory: fetch less at once, or increase TAFFRAIL_HEAP and TAFFRAIL_DIRECT_MEMORY"
                            .formatted(outbound.backlogBytes()));
            return;
        }
        boolean holdsMemory = false;
        for (Exchange exchange : connection.inFlight()) {
            Lease heap = exchange.leases().heap();
            holdsMemory |= heap.isPooled() || exchange.isPooledWrite();
            if (exchange.blocksOthers()) {
                exchange.stall();
            }
            if (heap.keepsOthersWaiting()) {
                exchange.interrupt();
            }
        }
        if (arriving != 0 || waitingTicks > 0 || holdsMemory || outbound.backlogBytes() > 0) {
            start();
        }
    }

    private boolean isSenderTooSlow() {
        int missing = connection.frames().missingBytes();
        if (frame.arriving() != arriving) {
            arriving = frame.arriving();
            missingBytes = missing;
            sender.reset();
        } else if (arriving != 0) {
            // The request did not arrive within a whole tick.
            frame.markSlow();
        }
        boolean hasSent = missingBytes - missing >= SENT_BYTES_MIN;
        missingBytes = hasSent ? missing : missingBytes;
        waitingTicks = frame.waitsForSlowRequests() ? waitingTicks + 1 : 0;
        return waitingTicks > WAITING_TICKS
                || (arriving != 0 && sender.runsOut(hasSent, frame.keepsOthersWaiting()));
    }
}
