package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.stream.TextFrame;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntUnaryOperator;

/**
 * One WebSocket: sends whole frames of several writers one after another, answers control frames,
 * and checks whether the client is alive. Records are written without blocking: when the client
 * does not read, only the rest of the frame that it has begun to read is kept. All other frames
 * block until the client reads. The lock orders the writers and is held by a blocked one, so pings
 * only try to get it.
 */
public final class Socket {

    private static final int FIN_PING = 0x89;
    private static final int FIN_PONG = 0x8a;
    private static final int FIN_CLOSE = 0x88;
    private static final long GOODBYE_MS_MAX = 200;

    /** Also the time that a client has to answer a close frame. */
    private static final long ANSWER_MS_MAX = 2_000;

    private static final byte[] NOTHING = {};

    private final SocketOutput output;
    private final Clock clock;
    private final ReentrantLock writing = new ReentrantLock();

    private final UnreadFrame unread;

    /** Whether the client must read before more is offered; written with the lock. */
    private volatile boolean isFull;

    private volatile long fullSinceNs;

    /** Whether a writer of records was refused and waits for a signal. */
    private volatile boolean isAwaited;

    private volatile Runnable onRoom = () -> {};
    private volatile long lastHeardNs;
    private final CountDownLatch gone = new CountDownLatch(1);
    private volatile boolean isClosed;

    public Socket(SocketOutput output, Clock clock) {
        this(output, clock, new UnreadBytes(Long.MAX_VALUE));
    }

    /**
     * @param unread counts what is kept for clients that do not read
     */
    Socket(SocketOutput output, Clock clock, UnreadBytes unread) {
        this.output = output;
        this.clock = clock;
        this.unread = new UnreadFrame(unread);
        this.lastHeardNs = clock.nanoTime();
    }

    /** Sets the session that gets a signal when records can be offered again. */
    void onRoom(Runnable told) {
        onRoom = told;
    }

    /** Sends one text frame. */
    void send(JsonBytes json) throws IOException {
        send(json.array(), json.size());
    }

    private void send(byte[] payload, int length) throws IOException {
        var header = new JsonBytes(TextFrame.HEADER_BYTES_MAX);
        TextFrame.write(header, header.reserve(TextFrame.headerBytes(length)), length);
        writing.lock();
        try {
            enter();
            output.write(header.array(), 0, header.size());
            output.write(payload, 0, length);
            output.flush();
        } finally {
            leave();
        }
    }

    /** Sends one text frame in three parts and leaves the flush for later. */
    public void sendLater(JsonBytes head, byte[] middle, int from, int length, JsonBytes tail)
            throws IOException {
        int payloadBytes = head.size() + length + tail.size();
        var header = new JsonBytes(TextFrame.HEADER_BYTES_MAX);
        TextFrame.write(header, header.reserve(TextFrame.headerBytes(payloadBytes)), payloadBytes);
        writing.lock();
        try {
            enter();
            output.write(header.array(), 0, header.size());
            output.write(head.array(), 0, head.size());
            output.write(middle, from, length);
            output.write(tail.array(), 0, tail.size());
        } finally {
            leave();
        }
    }

    /** Whether records can be offered now. If not, the session gets a signal when they can. */
    boolean hasRoom() {
        if (!isFull && !writing.isLocked()) {
            return true;
        }
        isAwaited = true;
        return !isFull && !writing.isLocked();
    }

    /**
     * Sends whole frames without waiting, as far as the client takes them.
     *
     * @param frameEnd tells the end of the frame in which a position lies, or the position itself
     *     between two frames
     * @return the position up to which they are sent, or will be
     */
    int offer(byte[] frames, int from, int to, IntUnaryOperator frameEnd) throws IOException {
        if (!writing.tryLock()) {
            // Another writer is blocked on the client, or finishes soon.
            isAwaited = true;
            if (!writing.tryLock()) {
                return from;
            }
        }
        try {
            requireOpen();
            if (isFull) {
                isAwaited = true;
                return from;
            }
            int sent = from + output.offer(frames, from, to - from);
            if (sent == to && output.isDrained()) {
                return to;
            }
            int end = sent == to ? to : frameEnd.applyAsInt(sent);
            waitForReader(frames, sent, end);
            return end;
        } finally {
            leave();
        }
    }

    private void waitForReader(byte[] frames, int from, int to) throws IOException {
        try {
            unread.keep(frames, from, to);
        } catch (IOException e) {
            disconnect();
            throw e;
        }
        fullSinceNs = clock.nanoTime();
        isFull = true;
        isAwaited = true;
        if (isClosed) {
            unread.forget();
        }
        output.awaitRoom();
    }

    /** Runs the task once the records that were taken are written; never if they are lost. */
    void whenSent(Runnable task) {
        unread.whenSent(task);
    }

    /** The client reads again: sends the bytes that were kept for it. */
    void drain() throws IOException {
        writing.lock();
        try {
            if (isFull && !isClosed) {
                fullSinceNs = clock.nanoTime();
                if (unread.offer(output)) {
                    isFull = false;
                } else {
                    output.awaitRoom();
                }
            }
        } finally {
            leave();
        }
    }

    /** Begins a write that waits for the client; with the lock. */
    private void enter() throws IOException {
        requireOpen();
        if (isFull) {
            unread.write(output);
            isFull = false;
        }
    }

    private void leave() {
        boolean isRoom = !isFull;
        writing.unlock();
        if (isRoom && isAwaited) {
            isAwaited = false;
            onRoom.run();
        }
    }

    public void flush() throws IOException {
        writing.lock();
        try {
            if (!isClosed) {
                enter();
            }
            output.flush();
        } finally {
            leave();
        }
    }

    void pong(byte[] payload) throws IOException {
        writing.lock();
        try {
            control(FIN_PONG, payload);
        } finally {
            leave();
        }
    }

    /** Sends a ping, unless the client has unread frames: then it is busy. */
    void ping() {
        if (!isFull && writing.tryLock()) {
            try {
                control(FIN_PING, NOTHING);
            } catch (IOException e) {
                disconnect();
            } finally {
                leave();
            }
        }
    }

    /**
     * Sends a close frame, and closes the connection when the client has answered it or has taken
     * too long. Input is read until then: a connection that closes with unread input is reset, and
     * the client loses the reason. Sends no frame when a blocked writer holds the lock.
     */
    public void close(int code, String reason) {
        if (isClosed) {
            return;
        }
        if (sayGoodbye(code, reason)) {
            Thread.ofVirtual()
                    .name("goodbye")
                    .start(() -> {
                        awaitGone();
                        disconnect();
                    });
        } else {
            disconnect();
        }
    }

    /** Answers the close frame of a client, and closes the connection. */
    void closeBack(int code) {
        if (!isClosed) {
            sayGoodbye(code, "");
        }
        disconnect();
    }

    private boolean sayGoodbye(int code, String reason) {
        if (isFull || !hasTurn()) {
            return false;
        }
        try {
            control(FIN_CLOSE, CloseCode.payload(code, reason));
            return true;
        } catch (IOException e) {
            // The connection closes in any case.
            return false;
        } finally {
            isClosed = true;
            leave();
        }
    }

    /** Waits until the connection has ended, for as long as a client may take to answer. */
    void awaitGone() {
        try {
            var _ = gone.await(ANSWER_MS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits a moment for the lock, since a writer that is not blocked finishes soon. */
    private boolean hasTurn() {
        try {
            return writing.tryLock(GOODBYE_MS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return writing.tryLock();
        }
    }

    private void control(int firstByte, byte[] payload) throws IOException {
        enter();
        byte[] frame = new byte[2 + payload.length];
        frame[0] = (byte) firstByte;
        frame[1] = (byte) payload.length;
        System.arraycopy(payload, 0, frame, 2, payload.length);
        output.write(frame, 0, frame.length);
        output.flush();
    }

    public void disconnect() {
        isClosed = true;
        unread.forget();
        gone.countDown();
        output.disconnect();
    }

    /** Whether the socket neither sends nor handles frames any more. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Whether the connection has ended as well. */
    boolean isGone() {
        return gone.getCount() == 0;
    }

    void heard() {
        lastHeardNs = clock.nanoTime();
    }

    long silentMs() {
        return (clock.nanoTime() - lastHeardNs) / 1_000_000;
    }

    /** For how long the client has taken nothing of what there is to read. */
    long fullMs() {
        return isFull ? (clock.nanoTime() - fullSinceNs) / 1_000_000 : 0;
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("the socket is closed");
        }
    }
}
