package io.taffrail.gateway.dashboard.live;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.ws.CloseCode;
import io.taffrail.gateway.ws.Socket;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing frames of a client. Senders never block. The queued bytes are limited per client and
 * in total. A client that exceeds the limit gets no more frames, and is closed with 1013 as soon as
 * it reads again. Thread-safe; one thread writes at a time.
 */
final class LiveQueue {

    /** The first frame may be larger. */
    private static final long WAITING_BYTES_MAX = 4L << 20;

    /** Above this total, any client with queued frames counts as too slow. */
    static final long WAITING_BYTES_OF_ALL_MAX = 64L << 20;

    private static final int WAITING_MAX = 1_000;
    private static final byte[] NOTHING = {};

    private final Socket socket;
    private final AtomicLong waitingBytesOfAll;

    // Guarded by this.
    private final ArrayDeque<Frame> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean isWriting;
    private boolean isClosed;

    /**
     * @param data shared with other sockets; never changed
     */
    private record Frame(JsonBytes head, byte[] data, JsonBytes tail) {
        int bytes() {
            return head.size() + data.length + tail.size();
        }
    }

    /**
     * @param waitingBytesOfAll the total bytes queued for all clients of the gateway
     */
    LiveQueue(Socket socket, AtomicLong waitingBytesOfAll) {
        this.socket = socket;
        this.waitingBytesOfAll = waitingBytesOfAll;
    }

    void send(JsonBytes whole) {
        send(whole, NOTHING, new JsonBytes(0));
    }

    synchronized void send(JsonBytes head, byte[] data, JsonBytes tail) {
        if (isClosed) {
            return;
        }
        boolean isFull = waitingBytes > WAITING_BYTES_MAX || waiting.size() >= WAITING_MAX;
        boolean areAllFull = waitingBytes > 0 && waitingBytesOfAll.get() > WAITING_BYTES_OF_ALL_MAX;
        if (isFull || areAllFull) {
            isClosed = true;
            waiting.forEach(this::release);
            waiting.clear();
            return;
        }
        var frame = new Frame(head, data, tail);
        waiting.add(frame);
        waitingBytes += frame.bytes();
        waitingBytesOfAll.addAndGet(frame.bytes());
        if (!isWriting) {
            isWriting = true;
            Thread.ofVirtual().name("live-output").start(this::write);
        }
    }

    private synchronized void release(Frame frame) {
        waitingBytes -= frame.bytes();
        waitingBytesOfAll.addAndGet(-frame.bytes());
    }

    private void write() {
        for (Frame frame = next(); frame != null; frame = next()) {
            try {
                socket.sendLater(frame.head(), frame.data(), 0, frame.data().length, frame.tail());
                socket.flush();
            } catch (IOException e) {
                end();
                socket.disconnect();
            } finally {
                release(frame);
            }
        }
    }

    /** The client has disconnected. */
    private synchronized void end() {
        isClosed = true;
        waiting.forEach(this::release);
        waiting.clear();
    }

    private @Nullable Frame next() {
        synchronized (this) {
            Frame frame = waiting.poll();
            if (frame != null) {
                return frame;
            }
            isWriting = false;
            if (!isClosed) {
                return null;
            }
        }
        // Has no effect on a closed socket.
        socket.close(CloseCode.TRY_AGAIN_LATER, "the client is reading too slowly: reconnect");
        return null;
    }
}
