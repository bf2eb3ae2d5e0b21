package io.taffrail.gateway.ws;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a frame that a client has read in part. Guarded by the lock of the socket, except for
 * {@link #forget}, which any thread may call.
 */
final class UnreadFrame {

    private static final byte[] NOTHING = {};

    private final UnreadBytes unreadOfAll;
    private final AtomicInteger counted = new AtomicInteger();
    private byte[] rest = NOTHING;

    /** Null while no frame is incomplete. */
    private @Nullable List<Runnable> onSent;

    private boolean isLost;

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
        synchronized (this) {
            onSent = new ArrayList<>(0);
        }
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
            sent();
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
        sent();
    }

    /** Runs the task at once, or when the frame that is kept has been written. Any thread. */
    synchronized void whenSent(Runnable task) {
        if (onSent == null) {
            task.run();
        } else {
            onSent.add(task);
        }
    }

    private synchronized void sent() {
        List<Runnable> tasks = onSent;
        if (tasks != null && !isLost) {
            onSent = null;
            tasks.forEach(Runnable::run);
        }
        release();
    }

    /** The socket has closed. */
    synchronized void forget() {
        isLost = true;
        release();
    }

    private void release() {
        rest = NOTHING;
        unreadOfAll.remove(counted.getAndSet(0));
    }
}
