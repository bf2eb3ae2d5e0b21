package io.taffrail.gateway.tomcat;

import jakarta.servlet.http.WebConnection;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1 connection that a WebSocket or a streaming response has taken over from Tomcat. Only
 * {@link #flush} blocks. The caller must serialize its writes.
 */
public final class RawConnection {
    /** The JDK copies heap data to a direct buffer, which it keeps for the next write. */
    private static final int WRITE_BYTES_MAX = 64 * 1024;

    private static final long NO_TIMEOUT = -1;

    private final SocketWrapperBase<?> socket;

    /** What to do with the connection after an event. */
    public enum Next {
        READ,
        /** Reports no input until {@link #resumeInput} or the next {@code writable} event. */
        PAUSE,
        CLOSE
    }

    /** Receives the events of a connection, one at a time. */
    public interface Listener {
        Next readable();

        /** Follows {@link #awaitWritable}. */
        Next writable();

        /** Either side has closed the connection. May be called more than once. */
        void closed();
    }

    /** Starts using a connection. */
    @FunctionalInterface
    public interface Opener {
        Listener open(RawConnection connection);
    }

    private RawConnection(SocketWrapperBase<?> socket) {
        this.socket = socket;
    }

    /**
     * Takes over the connection of this thread's request when the request returns. The response
     * must either have sent its headers, or have status 101 and an {@code Upgrade} header.
     */
    public static void takeOver(Opener opener) {
        RequestConnection.upgrade(new Events(opener));
    }

    /**
     * Reads what has arrived. The caller must consume the whole result before the next call.
     *
     * @return null if there is no input, in which case the buffer is released
     * @throws EOFException if the client has closed its side of the connection
     */
    public @Nullable ByteBuffer read() throws IOException {
        SocketBufferHandler buffers = socket.getSocketBufferHandler();
        if (!hasInput(socket)) {
            if (buffers instanceof ReleasableBuffers releasable) {
                releasable.releaseInput();
            }
            return null;
        }
        buffers.configureReadBufferForRead();
        ByteBuffer buffer = buffers.getReadBuffer();
        ByteBuffer input = buffer.slice();
        buffer.position(buffer.limit());
        return input;
    }

    /**
     * Fills the connection's buffer without blocking.
     *
     * @throws EOFException if the client has closed its side and all input was consumed
     */
    static boolean hasInput(SocketWrapperBase<?> socket) throws IOException {
        boolean isReady = socket.isReadyForRead();
        // Tomcat also reports the end of the input as ready.
        if (isReady && socket.getSocketBufferHandler().isReadBufferEmpty()) {
            throw new EOFException();
        }
        return isReady;
    }

    public void resumeInput() {
        socket.processSocket(SocketEvent.OPEN_READ, true);
    }

    /** Writes past Tomcat's buffer, and returns the number of bytes that were accepted. */
    public int offer(byte[] bytes, int from, int length) throws IOException {
        NioChannel channel = (NioChannel) socket.getSocket();
        if (!isDrained() && (socket.flush(false) || !flushEncrypted(channel))) {
            return 0;
        }
        int taken = 0;
        while (taken < length) {
            int next = Math.min(length - taken, WRITE_BYTES_MAX);
            int count = channel.write(ByteBuffer.wrap(bytes, from + taken, next));
            if (count == 0) {
                break;
            }
            taken += count;
        }
        return taken;
    }

    /** With TLS, the channel buffers the encrypted bytes that the kernel did not accept. */
    private static boolean flushEncrypted(NioChannel channel) throws IOException {
        var _ = channel.flushOutbound();
        return channel.getOutboundRemaining() == 0;
    }

    /** Whether the kernel has all accepted bytes. */
    public boolean isDrained() {
        return !socket.hasDataToWrite()
                && ((NioChannel) socket.getSocket()).getOutboundRemaining() == 0;
    }

    /** Requests a {@link Listener#writable} event. */
    public void awaitWritable() {
        socket.registerWriteInterest();
    }

    /** Like {@link #flush()}, but fails if the client accepts nothing for this long. */
    public void flush(long timeoutMs) throws IOException {
        socket.setWriteTimeout(timeoutMs);
        try {
            flush();
        } finally {
            socket.setWriteTimeout(NO_TIMEOUT);
        }
    }

    /** Sends what Tomcat has buffered, blocking if necessary, and releases the buffer. */
    void flush() throws IOException {
        if (!isDrained()) {
            socket.flush(true);
        }
        if (socket.getSocketBufferHandler() instanceof ReleasableBuffers buffers) {
            buffers.releaseOutput();
        }
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    /** Any thread. {@link Listener#closed} follows on another thread. */
    public void close() {
        socket.close();
    }

    /** Translates Tomcat's calls. */
    private static final class Events implements InternalHttpUpgradeHandler {
        private @Nullable Opener opener;
        private @Nullable SocketWrapperBase<?> socket;
        private @Nullable Listener listener;

        Events(Opener opener) {
            this.opener = opener;
        }

        @Override
        public void setSocketWrapper(SocketWrapperBase<?> wrapper) {
            socket = wrapper;
        }

        @Override
        public void init(WebConnection webConnection) {
            SocketWrapperBase<?> wrapper = Objects.requireNonNull(socket);
            // Tomcat does not see the writes, so it would time out a client that is reading.
            wrapper.setWriteTimeout(NO_TIMEOUT);
            listener = Objects.requireNonNull(opener).open(new RawConnection(wrapper));
            // It may refer to the request, whose memory must be freed.
            opener = null;
        }

        @Override
        public SocketState upgradeDispatch(SocketEvent event) {
            Listener open = listener;
            if (open == null) {
                return SocketState.CLOSED;
            }
            Next next =
                    switch (event) {
                        case OPEN_READ -> open.readable();
                        case OPEN_WRITE -> open.writable();
                        case CONNECT_FAIL -> Next.READ;
                        case STOP, DISCONNECT, ERROR, TIMEOUT -> Next.CLOSE;
                    };
            return switch (next) {
                case READ -> SocketState.UPGRADED;
                case PAUSE -> SocketState.SUSPENDED;
                case CLOSE -> {
                    open.closed();
                    yield SocketState.CLOSED;
                }
            };
        }

        /** Tomcat calls this on the thread that closes the connection, which may hold any lock. */
        @Override
        public void destroy() {
            SocketWrapperBase<?> wrapper = Objects.requireNonNull(socket);
            Listener open = listener;
            if (open != null) {
                Thread.startVirtualThread(() -> {
                    wrapper.getLock().lock();
                    try {
                        open.closed();
                    } finally {
                        wrapper.getLock().unlock();
                    }
                });
            }
        }

        @Override
        public void pause() {
            // The gateway ends its sockets and streams itself when it shuts down.
        }

        @Override
        public void timeoutAsync(long now) {
            // Tomcat's asynchronous I/O is not used, so nothing can time out.
        }

        @Override
        public void setSslSupport(SSLSupport sslSupport) {
            // The TLS session is not needed.
        }
    }
}
