package io.taffrail.gateway.ws;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The rest of a frame that a client has read in part. Guarded by the lock of the socket, except for
 * {@link #forget}, which any thread may call.
 */
final class UnreadFrame {

    private static final byte[] NOTHING = {};

    private final UnreadBytes unreadOfAll;
    private final AtomicInteger counted = new AtomicInteger();
    private byte[] rest = NOTHING;

    UnreadFrame(UnreadBytes unreadOfAll) {
        this.unreadOfAll = unreadOfAll;
    }

    /**
     * @throws IOException when too much is kept already, for all clients together
     */
    void keep(byte[] frames, int from, int to) throws IOException {
        if (!unreadOfAll.add(to - from)) {
            throw new IOException("too much is kept for clients that do not read");
        }
        counted.set(to - from);
        rest = Arrays.copyOfRange(frames, from, to);
    }

    /**
     * Sends as much as the client takes now.
     *
     * @return whether that was all
     */
    boolean offer(SocketOutput output) throws IOException {
        int sent = output.offer(rest, 0, rest.length);
        if (sent == rest.length && output.isDrained()) {
            forget();
            return true;
        }
        if (sent > 0) {
            rest = Arrays.copyOfRange(rest, sent, rest.length);
        }
        return false;
    }

    /** Sends all of it, and waits for the client. */
    void write(SocketOutput output) throws IOException {
        output.write(rest, 0, rest.length);
        output.flush();
        forget();
    }

    /** The frame was sent, or the socket has closed. */
    void forget() {
        rest = NOTHING;
        unreadOfAll.remove(counted.getAndSet(0));
    }
}
