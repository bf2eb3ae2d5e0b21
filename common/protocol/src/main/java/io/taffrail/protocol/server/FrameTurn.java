package io.taffrail.protocol.server;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.FrameReader;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What one connection has on its way in; lives on its event loop. */
final class FrameTurn implements FrameReader.LargeFrames {

    private static final long LOOK_MS = 2_000;

    private final ArrivingFrames frames;
    private final Connection connection;
    private final Clock clock;
    private @Nullable Large current;
    private boolean waits;

    /** One request. */
    private final class Large implements ArrivingFrames.Arrival {
        private final int bytes;
        private volatile long heardNs;

        Large(int bytes) {
            this.bytes = bytes;
            this.heardNs = clock.nanoTime();
        }

        @Override
        public int bytes() {
            return bytes;
        }

        @Override
        public void letIn() {
            connection.onLoop(() -> {
                if (current == this) {
                    waits = false;
                    connection.regulateReading();
                }
            });
        }

        @Override
        public long silentSinceNs() {
            return connection.isRead() ? heardNs : clock.nanoTime();
        }

        void endSilent() {
            connection.refuse(
                    ("it was idle for %d s in the middle of a request of %d bytes while other requests were"
                                    + " waiting for memory")
                            .formatted(
                                    TimeUnit.NANOSECONDS.toSeconds(ArrivingFrames.SILENCE_NS_MAX),
                                    bytes));
        }
    }

    FrameTurn(ArrivingFrames frames, Connection connection, Clock clock) {
        this.frames = frames;
        this.connection = connection;
        this.clock = clock;
    }

    /** Whether nothing more may be read for now. */
    boolean waits() {
        return waits;
    }

    /** Reading begins again: what had to wait for us was not silent. */
    void onReadAgain() {
        if (current != null) {
            current.heardNs = clock.nanoTime();
        }
    }

    @Override
    public void onBegun(int frameBytes) {
        var arrival = new Large(frameBytes);
        current = arrival;
        switch (frames.begin(arrival)) {
            case LET_IN -> {}
            case WAITS -> {
                waits = true;
                connection.regulateReading();
                lookForSilent();
            }
            case REFUSED ->
                    connection.refuse(
                            ("its request of %d bytes would be number %d in the queue for the %d bytes reserved for"
                                            + " incoming requests: send less data at once, or increase TAFFRAIL_DIRECT_MEMORY")
                                    .formatted(
                                            frameBytes,
                                            ArrivingFrames.WAITING_MAX + 1,
                                            frames.bytesMax()));
        }
    }

    @Override
    public void onMore() {
        onReadAgain();
    }

    @Override
    public void onEnded() {
        Large ended = current;
        if (ended != null) {
            current = null;
            waits = false;
            frames.end(ended);
        }
    }

    private void lookForSilent() {
        if (waits) {
            for (ArrivingFrames.Arrival silent : frames.silent(clock.nanoTime())) {
                if (silent instanceof Large large) {
                    large.endSilent();
                }
            }
            connection.later(this::lookForSilent, LOOK_MS);
        }
    }
}
