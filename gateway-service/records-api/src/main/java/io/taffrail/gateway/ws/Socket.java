package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.ReadWindow;
import io.taffrail.gateway.stream.TextFrame;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket. Sends the frames of several writers whole and in order, and tracks whether the
 * client is alive. Only {@link #flush} waits for the client. Records are accepted only when all
 * earlier output is written, so replies and control frames overtake a backlog. Thread-safe;
 * callbacks run without the lock.
 */
public final class Socket {

    /**
     * Above this many bytes of unsent replies, no input is read, because commands cause more
     * replies.
     */
    static final int UNSENT_BYTES_MAX = 1024 * 1024;

    /** The time that a client without a backlog has to respond to a close frame. */
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private static final long DRAIN_MS = 1_000;

    private final SocketOutput output;
    private final SocketContext context;
    private final SocketWriter writer;
    private final CountDownLatch disconnected = new CountDownLatch(1);
    private volatile Runnable onWritable = () -> {};
    private volatile long lastAliveNs;
    private volatile boolean isClosed;
    private volatile boolean ignoresMessages;

    // Guarded by this.
    private boolean isWritableAwaited;
    private boolean isInputPaused;
    private boolean isClosedByClient;
    private boolean isRunningTasks;
    private boolean isHandlingMessage;
    private final ReadWindow window;

    /** Creates a socket with its own context. */
    public Socket(SocketOutput output, Clock clock) {
        this(
                output,
                new SocketContext(
                        clock,
                        new Spool(IndexSpace.onHeap(Long.MAX_VALUE)),
                        CLOSE_TIMEOUT_MS,
                        _ -> {}));
    }

    Socket(SocketOutput output, SocketContext context) {
        this.output = output;
        this.context = context;
        this.window = new ReadWindow(context.clock());
        this.writer = new SocketWriter(output, context.spool());
        this.lastAliveNs = context.clock().nanoTime();
    }

    /** Sets the callback that runs when records can be offered again. */
    void onWritable(Runnable callback) {
        onWritable = callback;
    }

    /** Sends one text frame. A caller that is not responding to input must also {@link #flush}. */
    void send(JsonBytes json) throws IOException {
        JsonBytes frame =
                WebSocketFrames.text(new JsonBytes(TextFrame.HEADER_BYTES_MAX + json.size()), json);
        sendFrames(frame.array(), frame.size());
    }

    /** Sends bytes that consist of complete frames. */
    void sendFrames(byte[] frames, int length) throws IOException {
        var _ =
                write(() -> {
                    writer.write(frames, 0, length);
                    return length;
                });
    }

    /** Sends one text frame in three parts. */
    public void sendLater(JsonBytes head, byte[] middle, int from, int length, JsonBytes tail)
            throws IOException {
        var _ =
                write(() -> {
                    new WebSocketFrames.Parts(false, head, middle, from, length, tail)
                            .writeTo(writer);
                    return length;
                });
    }

    /** Whether records can be offered now. If not, the session is notified when they can. */
    synchronized boolean isWritable() {
        isWritableAwaited |= writer.isFull();
        return !writer.isFull();
    }

    /**
     * The variant for a subscription, which also waits until the client has confirmed enough
     * records.
     *
     * @param ownRecords {@link #sentRecords} after the subscription's last record
     */
    synchronized boolean isWritable(long ownRecords) {
        boolean isWritable = !writer.isFull() && window.hasRoom(ownRecords);
        isWritableAwaited |= !isWritable;
        return isWritable;
    }

    synchronized long sentRecords() {
        return window.sentRecords();
    }

    synchronized int recordsPerFrame() {
        return window.recordsPerFrame();
    }

    /** A ping before the first record shows whether the client responds to pings. */
    void beginSubscription(boolean isMember) {
        if (isMember) {
            synchronized (this) {
                window.joinGroup();
            }
        }
        writeIfOpen(() -> window.hasPinged() ? 0 : writePing());
    }

    /**
     * Sends records that are one frame each, until a ping is due or the connection accepts no more.
     *
     * @return the index of the first record that was not accepted
     */
    int offer(EncodedRecords frames, int from, int to) throws IOException {
        return write(() -> {
            if (!isWritable()) {
                return from;
            }
            int last = from + Math.min(to - from, window.recordsBeforePing());
            int end =
                    frames.recordFrom(
                            writer.offer(
                                    frames.bytes(),
                                    frames.start(from),
                                    frames.start(last),
                                    at -> frames.start(frames.recordFrom(at))));
            onRecordsAccepted(end - from, frames.length(from, end));
            return end;
        });
    }

    /**
     * Sends one frame of records, or returns false if the socket is not writable.
     *
     * @param records the number of records that count towards the {@link ReadWindow}
     */
    boolean offer(WebSocketFrames.Parts frame, int records) throws IOException {
        int taken =
                write(() -> {
                    if (!isWritable()) {
                        return 0;
                    }
                    frame.writeTo(writer);
                    onRecordsAccepted(records, frame.length());
                    return 1;
                });
        return taken > 0;
    }

    private void onRecordsAccepted(int records, int bytes) throws IOException {
        if (bytes > 0) {
            writer.endRecords();
        }
        window.sent(records, bytes);
        if (window.isPingDue()) {
            var _ = writePing();
        }
        isWritableAwaited |= writer.isFull();
    }

    private int writePing() throws IOException {
        byte[] frame =
                WebSocketFrames.ping(
                        window.ping(writer.acceptedBytes() + WebSocketFrames.PING_FRAME_BYTES));
        writer.write(frame, 0, frame.length);
        return frame.length;
    }

    void ping() {
        writeIfOpen(this::writePing);
    }

    private void pingIfDue() {
        writeIfOpen(() -> window.isPingDue() ? writePing() : 0);
    }

    private void writeIfOpen(Write write) {
        try {
            var _ = write(write);
        } catch (IOException e) {
            // The socket has closed.
        }
    }

    @FunctionalInterface
    private interface Write {
        int run() throws IOException;
    }

    private int write(Write write) throws IOException {
        try {
            synchronized (this) {
                if (!isClosed) {
                    return write.run();
                }
            }
        } catch (IOException e) {
            fail(e);
            throw e;
        }
        throw new IOException("the socket is closed");
    }

    /** Runs the task if and when the client has read all frames sent so far. */
    void whenRead(Object owner, Runnable task) {
        synchronized (this) {
            window.awaitRead(writer.acceptedBytes(), owner, task);
        }
        pingIfDue();
        runReadyTasks();
    }

    /** Runs the task if and when the connection has accepted all frames sent so far. */
    void whenWritten(Object owner, Runnable task) {
        synchronized (this) {
            window.awaitWrite(writer.acceptedBytes(), owner, task);
        }
        runReadyTasks();
    }

    synchronized void cancelReads(Object owner) {
        window.cancelReads(owner);
    }

    /** Whether the first pong is overdue. The session is notified as when it can write again. */
    synchronized boolean isUnpaced() {
        return window.isUnpaced();
    }

    /** Only one thread at a time runs the tasks, so that they stay in order. */
    private void runReadyTasks() {
        for (Runnable task = nextTask(false); task != null; task = nextTask(true)) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable nextTask(boolean isRunner) {
        if (isRunningTasks && !isRunner) {
            return null;
        }
        Runnable task = window.takeReadyTask(writer.writtenBytes());
        isRunningTasks = task != null;
        return task;
    }

    /** Writes as many of the unsent bytes as the connection accepts. */
    public void drain() {
        boolean isWritable;
        boolean isOver;
        try {
            synchronized (this) {
                if (writer.drain()) {
                    markAlive();
                }
                isWritable = isWritableAwaited && !writer.isFull();
                isWritableAwaited &= !isWritable;
                isOver = isClosedByClient && !writer.isFull();
                notifyAll();
            }
        } catch (IOException e) {
            fail(e);
            return;
        }
        runReadyTasks();
        resumeInput();
        if (isOver) {
            abort();
        } else if (isWritable) {
            onWritable.run();
        }
    }

    /** Waits until everything is written or the socket is closed. */
    public synchronized void flush() throws IOException {
        try {
            while (writer.isFull() && !isClosed) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Whether more input may be read. If not, the output is notified when reading can resume. */
    synchronized boolean mayRead() {
        isInputPaused = !isClosed && writer.unsentReplyBytes() > UNSENT_BYTES_MAX;
        return !isInputPaused;
    }

    private void resumeInput() {
        boolean isResumed;
        synchronized (this) {
            isResumed = isInputPaused && mayRead();
        }
        if (isResumed) {
            output.resumeInput();
        }
    }

    /** Whether the client's next message is handled. If so, {@link #endMessage} must follow. */
    synchronized boolean beginMessage() {
        isHandlingMessage = acceptsMessages();
        return isHandlingMessage;
    }

    synchronized void endMessage() {
        isHandlingMessage = false;
        if (ignoresMessages) {
            notifyAll();
        }
    }

    boolean acceptsMessages() {
        return !isClosed && !ignoresMessages;
    }

    /** Ignores all later messages, and waits for the one in progress. */
    synchronized void stopMessages() throws InterruptedException {
        ignoresMessages = true;
        while (isHandlingMessage && !isClosed) {
            wait();
        }
    }

    /** Sends a control frame. */
    void control(byte[] frame) {
        try {
            sendFrames(frame, frame.length);
        } catch (IOException e) {
            // The socket has closed.
        }
    }

    /**
     * Sends a close frame, and closes the connection when the client has responded or stopped
     * reading. Input is read until then, because a connection that closes with unread input is
     * reset, and the client loses the reason.
     */
    public void close(int code, String reason) {
        if (sendClose(code, reason) && code != CloseCode.NORMAL) {
            context.onClose().accept(CloseReason.of(code));
        }
    }

    /**
     * Responds to a client's close frame, and closes the connection when the response is written.
     */
    void respondToClose(int code) {
        synchronized (this) {
            isClosedByClient = true;
        }
        var _ = sendClose(code, "");
        drain();
    }

    /**
     * @return false if the socket was already closed
     */
    private boolean sendClose(int code, String reason) {
        byte[] frame = WebSocketFrames.close(code, reason);
        try {
            synchronized (this) {
                if (isClosed) {
                    return false;
                }
                isClosed = true;
                markAlive();
                notifyAll();
                writer.write(frame, 0, frame.length);
            }
            resumeInput();
            Thread.ofVirtual().name("goodbye").start(this::linger);
        } catch (IOException e) {
            abort();
        }
        return true;
    }

    private void linger() {
        while (!awaitDisconnected(DRAIN_MS)) {
            drain();
            if (inactiveMs() >= (hasBacklog() ? inactivityMsMax() : CLOSE_TIMEOUT_MS)) {
                abort();
            }
        }
    }

    private synchronized boolean hasBacklog() {
        return writer.isFull() || window.hasUnconfirmed();
    }

    /** Waits until the connection has closed, up to the time that a client has to respond. */
    void awaitDisconnected() {
        var _ = awaitDisconnected(CLOSE_TIMEOUT_MS);
    }

    private boolean awaitDisconnected(long ms) {
        try {
            return disconnected.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            abort();
            return true;
        }
    }

    private void fail(IOException failure) {
        if (end() && failure instanceof Spool.Overflow) {
            context.onClose().accept(CloseReason.OVERFLOW);
        }
        output.disconnect();
    }

    /** Closes the connection without a close frame. Has no effect once the socket is closed. */
    public void disconnect() {
        if (!isClosed) {
            abort();
        }
    }

    /** Closes the connection immediately, even if a close frame is in flight. */
    void abort() {
        var _ = end();
        output.disconnect();
    }

    /**
     * @return whether the socket was open
     */
    private synchronized boolean end() {
        boolean wasOpen = !isClosed;
        isClosed = true;
        writer.discard();
        disconnected.countDown();
        notifyAll();
        return wasOpen;
    }

    /** Whether the socket has stopped sending and handling frames. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Whether the underlying connection has also closed. */
    boolean isDisconnected() {
        return disconnected.getCount() == 0;
    }

    /**
     * Called once a second. The operating system reports a socket as writable only when a third of
     * its buffer is free, which takes a long time with a slow reader.
     *
     * @return whether {@link #drain} should be called
     */
    synchronized boolean tick() {
        if (isHandlingMessage) {
            // The gateway is slowing the client down, and has not read its pongs.
            onInput();
        }
        if (isHandlingMessage || isInputPaused) {
            window.restartFirstWait();
        }
        boolean isOverdue = window.isFirstPongOverdue();
        if (isOverdue) {
            window.stopPacing();
            isWritableAwaited = true;
        }
        return isOverdue || writer.isFull();
    }

    /** The position after all frames so far, for {@link #isWritten}. */
    synchronized long position() {
        return writer.acceptedBytes();
    }

    /** Whether the connection has accepted all bytes before the position. */
    synchronized boolean isWritten(long position) {
        return writer.writtenBytes() >= position;
    }

    long unsentBytes() {
        return writer.unsentBytes();
    }

    /** Records input from the client. Input does not extend the close timeout. */
    void onInput() {
        if (!isClosed) {
            markAlive();
        }
    }

    void onPong(byte[] payload) {
        ReadWindow.Ping ping = ReadWindow.Ping.parse(payload);
        synchronized (this) {
            if (ping == null || !window.pong(ping)) {
                return;
            }
            markAlive();
        }
        pingIfDue();
        drain();
    }

    /** The limit of {@link #inactiveMs}, which is higher while the client has a backlog. */
    synchronized long inactivityMsMax() {
        return window.inactivityMsMax(context.inactivityMsMax());
    }

    private void markAlive() {
        lastAliveNs = context.clock().nanoTime();
    }

    /** How long the client has neither sent nor read anything. */
    long inactiveMs() {
        return (context.clock().nanoTime() - lastAliveNs) / 1_000_000;
    }
}
