package io.taffrail.gateway.tomcat;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.apache.coyote.ActionCode;
import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.coyote.UpgradeToken;
import org.apache.coyote.http11.Http11Processor;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Detects that the client of a waiting request has disconnected. The servlet API reports that only
 * when a write fails, and the first write to a closed connection succeeds.
 */
public final class RequestConnection {
    private static final ScopedValue<SocketWrapperBase<?>> CURRENT = ScopedValue.newInstance();

    private static final ScopedValue<Http11Processor> PROCESSOR = ScopedValue.newInstance();

    /** The HTTP/2 request of this thread. */
    static final ScopedValue<Request> STREAM = ScopedValue.newInstance();

    private RequestConnection() {}

    public static boolean isHttp2(ServletRequest request) {
        return "HTTP/2.0".equals(request.getProtocol());
    }

    /** A processor that exposes its connection to the thread of each request. */
    static Processor newProcessor(GatewayHttpProtocol protocol) {
        return new Http11Processor(protocol, protocol.getAdapter()) {
            @Override
            public SocketState service(SocketWrapperBase<?> connection) throws IOException {
                return ScopedValue.where(CURRENT, connection)
                        .where(PROCESSOR, this)
                        .call(() -> super.service(connection));
            }
        };
    }

    /**
     * Whether the client of this thread's request has closed its side of the connection, or
     * cancelled its HTTP/2 stream. Does not block.
     */
    public static boolean isClosed() {
        if (!CURRENT.isBound()) {
            // Tomcat sets this attribute when a stream is reset or its connection closes.
            return STREAM.isBound()
                    && STREAM.get().getAttribute(RequestDispatcher.ERROR_EXCEPTION) != null;
        }
        try {
            // Reads into the connection's buffer, where a pipelined request stays available.
            var _ = RawConnection.hasInput(CURRENT.get());
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Sets the content length of a response whose flush must fail if the client has disconnected.
     * It is not set for HTTP/2, where reaching the length closes the response, and Tomcat then does
     * not report a cancelled stream.
     */
    public static void declareLength(ServletRequest request, ServletResponse response, long bytes) {
        if (request.getProtocol().startsWith("HTTP/1")) {
            response.setContentLengthLong(bytes);
        }
    }

    /**
     * Gives the HTTP/1 connection of this thread's request to the handler when the request returns.
     * Unlike the servlet API's upgrade, this is possible after the response headers were sent.
     */
    static void upgrade(InternalHttpUpgradeHandler handler) {
        PROCESSOR.get().action(ActionCode.UPGRADE, new UpgradeToken(handler, null, null, "raw"));
    }

    /**
     * Returns an action with which another thread closes the connection, so that reading fails. For
     * HTTP/2 it interrupts this thread, which must then clear that status.
     */
    public static Runnable readCanceller() {
        if (!CURRENT.isBound() || !(CURRENT.get().getSocket() instanceof NioChannel channel)) {
            return Thread.currentThread()::interrupt;
        }
        SocketChannel socket = channel.getIOChannel();
        return () -> {
            try {
                // Tomcat would respond with 400, which tells a client not to retry.
                socket.shutdownOutput().shutdownInput();
            } catch (IOException alreadyClosed) {
                // The read fails anyway.
            }
        };
    }

    /** Restores the write timeout when it is closed. */
    @FunctionalInterface
    public interface Suspension extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Lets writes wait as long as reads, for a client that reads only after it has sent its body.
     */
    public static Suspension suspendWriteTimeout() {
        if (!CURRENT.isBound()) {
            return () -> {};
        }
        SocketWrapperBase<?> connection = CURRENT.get();
        long beforeMs = connection.getWriteTimeout();
        connection.setWriteTimeout(connection.getReadTimeout());
        return () -> connection.setWriteTimeout(beforeMs);
    }

    /** Applies until the end of this thread's request. */
    static void setReadTimeout(long ms) {
        if (CURRENT.isBound()) {
            CURRENT.get().setReadTimeout(ms);
        }
    }
}
