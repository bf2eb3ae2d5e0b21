package io.taffrail.gateway.rest.write;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A request body that tells a client that sends nothing from one that the gateway has slowed down.
 * One thread reads; any may watch.
 */
final class WatchedBody extends FilterInputStream {

    static final long NOT_WAITING = 0;

    private long reads;
    private volatile boolean isAtLineEnd;
    private volatile boolean isBroken;
    private volatile long waitingRead = NOT_WAITING;

    WatchedBody(InputStream body) {
        super(body);
    }

    /** Identifies the read that is waiting for the client, or returns {@link #NOT_WAITING}. */
    long waitingRead() {
        return waitingRead;
    }

    boolean isAtLineEnd() {
        return isAtLineEnd;
    }

    /** Whether the connection has ended before the body. */
    boolean isBroken() {
        return isBroken;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        waitingRead = ++reads;
        try {
            int count = in.read(bytes, offset, length);
            if (count > 0) {
                isAtLineEnd = bytes[offset + count - 1] == '\n';
            }
            return count;
        } catch (IOException e) {
            isBroken = true;
            throw e;
        } finally {
            waitingRead = NOT_WAITING;
        }
    }
}
