package io.taffrail.gateway.ws;

import io.taffrail.gateway.stream.ReadWindow;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;

/**
 * Accepts only a few bytes until the client's first input shows that it has read the handshake.
 * Java's {@code HttpClient} can lose what exceeds 16 kB in the read that has the handshake. The
 * first ping is among those bytes, and a client that ignores it waits until its pong is overdue.
 */
final class OpeningOutput implements SocketOutput {

    static final int BYTES_MAX = 8 * 1024;

    private final SocketOutput output;
    private final Clock clock;
    private final long openedMs;
    private volatile boolean isLimited = true;

    // Guarded by the socket.
    private int bytesLeft = BYTES_MAX;

    OpeningOutput(SocketOutput output, Clock clock) {
        this.output = output;
        this.clock = clock;
        this.openedMs = clock.stopwatchMs();
    }

    /**
     * @return whether this ended the limit, so that the socket must be drained
     */
    boolean onInput() {
        boolean wasLimited = isLimited;
        isLimited = false;
        return wasLimited;
    }

    @Override
    public int offer(byte[] bytes, int from, int length) throws IOException {
        if (isLimited && clock.stopwatchMs() - openedMs >= ReadWindow.FIRST_PONG_MS) {
            isLimited = false;
        }
        if (!isLimited) {
            return output.offer(bytes, from, length);
        }
        int taken = output.offer(bytes, from, Math.min(length, bytesLeft));
        bytesLeft -= taken;
        return taken;
    }

    @Override
    public boolean isDrained() {
        return output.isDrained();
    }

    /** At the limit, the event would repeat at once. The first input or a tick drains instead. */
    @Override
    public void awaitWritable() {
        if (!isLimited || bytesLeft > 0) {
            output.awaitWritable();
        }
    }

    @Override
    public void resumeInput() {
        output.resumeInput();
    }

    @Override
    public void disconnect() {
        output.disconnect();
    }
}
