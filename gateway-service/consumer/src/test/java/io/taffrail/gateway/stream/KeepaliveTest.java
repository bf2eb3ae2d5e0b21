package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A library with a queue and an endless backlog, in virtual time. It sends a ping 20 s after its
 * last pong, and needs the next pong within 20 s, as Python's websockets does.
 */
class KeepaliveTest implements Clock {
    private static final long KEEPALIVE_MS = 20_000;
    private static final String RECORD = "record";
    private static final String PONG = "pong";

    private long nowMs;
    private final ReadWindow window = new ReadWindow(this);
    private final Queue<Object> network = new ArrayDeque<>();
    private long position;
    private int queued;
    private boolean isPaused;
    private long pingDueMs = KEEPALIVE_MS;

    enum Library {
        /** Reads a frame when the application requests it. */
        WITHOUT_QUEUE(1, 0),
        /** The legacy implementation of websockets, which holds one record beside its queue. */
        FRAME_BY_FRAME(33, 32),
        /** The current implementation, which handles all frames of one read. */
        WHOLE_READS(17, 4);

        final int pausesAt;
        final int resumesAt;

        Library(int pausesAt, int resumesAt) {
            this.pausesAt = pausesAt;
            this.resumesAt = resumesAt;
        }
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    @ParameterizedTest
    @CsvSource({
        "WITHOUT_QUEUE, true, 19900",
        "WITHOUT_QUEUE, false, 1000",
        "FRAME_BY_FRAME, true, 1000",
        "FRAME_BY_FRAME, false, 1000",
        "WHOLE_READS, true, 500",
        "WHOLE_READS, false, 500"
    })
    @Tag("slow")
    void thePongArrivesInTimeFromThisSpeedUpwards(
            Library library, boolean isMember, int slowestMs) {
        for (int recordMs = slowestMs; recordMs > 0; recordMs = recordMs * 9 / 10) {
            new KeepaliveTest().run(library, isMember, recordMs);
        }
    }

    private void run(Library library, boolean isMember, int recordMs) {
        if (isMember) {
            window.joinGroup();
        }
        network.add(window.ping(++position));
        boolean isPinging = false;
        for (; nowMs < 300_000; nowMs += recordMs) {
            if (!isPinging && nowMs >= pingDueMs) {
                network.add(PONG);
            }
            assertThat(nowMs - pingDueMs)
                    .as("at %d ms per record", recordMs)
                    .isLessThan(KEEPALIVE_MS + 1);
            isPaused &= queued > library.resumesAt;
            while (!isPaused) {
                read(library);
            }
            isPinging = nowMs >= pingDueMs;
            queued--;
        }
    }

    private void read(Library library) {
        send();
        for (int frames = library == Library.WHOLE_READS ? network.size() : 1;
                frames > 0;
                frames--) {
            Object frame = network.remove();
            if (frame instanceof ReadWindow.Ping ping) {
                assertThat(window.pong(ping)).isTrue();
                send();
            } else if (frame.equals(PONG)) {
                pingDueMs = nowMs + KEEPALIVE_MS;
            } else {
                queued++;
            }
        }
        isPaused = queued >= library.pausesAt;
    }

    private void send() {
        while (true) {
            if (window.isPingDue()) {
                network.add(window.ping(++position));
            }
            if (!window.hasRoom(window.sentRecords())) {
                return;
            }
            network.add(RECORD);
            window.sent(1, 150);
        }
    }
}
