package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.tomcat.ChunkedOutput;
import io.taffrail.gateway.tomcat.ReleasableBuffers;
import io.taffrail.gateway.tomcat.RequestConnection;
import jakarta.servlet.http.WebConnection;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of a streaming response. Tomcat retains 165 kB per request until the response is
 * complete, so this class takes over the connection after the headers, as for a WebSocket.
 */
public final class StreamConnection implements InternalHttpUpgradeHandler {

    private static final Logger LOG = LoggerFactory.getLogger(StreamConnection.class);

    /** The response body. */
    public interface Body {
        /**
         * Starts writing, and returns without waiting for the end.
         *
         * @return completes when everything is written, or exceptionally with the reason why the
         *     body is incomplete
         */
        CompletableFuture<Void> start(OutputStream out);

        /** The client has disconnected. Called on any thread. */
        void stop();

        /**
         * The client has half-closed the connection, and may still be reading. Called on any
         * thread.
         */
        default void inputEnded() {}

        /**
         * The client has accepted nothing for minutes, but may still be reading its buffers.
         *
         * @throws IOException to end the response
         */
        void stalled() throws IOException;

        /**
         * Sends the whole body while the request's thread waits.
         *
         * @throws IOException if the client has disconnected
         */
        default void send(OutputStream out) throws IOException {
            CompletableFuture<Void> sent = start(out);
            var ended = new CountDownLatch(1);
            var _ = sent.whenComplete((_, _) -> ended.countDown());
            try {
                while (!ended.await(1, TimeUnit.SECONDS)) {
                    if (RequestConnection.isClosed()) {
                        stop();
                    }
                }
                sent.join();
            } catch (InterruptedException e) {
                stop();
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            } catch (CompletionException e) {
                if (e.getCause() instanceof IncompleteResponseException incomplete) {
                    throw incomplete;
                }
                throw new IOException(e.getCause());
            }
        }
    }

    private record Plan(Body body, boolean isChunked, HttpStreams.Slot slot) {}

    private @Nullable SocketWrapperBase<?> connection;
    private @Nullable Plan plan;
    private @Nullable ChunkedOutput output;

    /**
     * Sends the response headers, and then the body once Tomcat has released the request.
     *
     * @param slot released when the body has ended
     */
    static void respond(HttpCall call, Body body, HttpStreams.Slot slot) throws IOException {
        boolean isChunked = call.request().getProtocol().equals("HTTP/1.1");
        call.response().setHeader("Connection", "close");
        if (isChunked) {
            call.response().setHeader("Transfer-Encoding", "chunked");
        }
        try {
            call.response().flushBuffer();
        } catch (IOException e) {
            slot.close();
            throw e;
        }
        var handler = new StreamConnection();
        handler.plan = new Plan(body, isChunked, slot);
        RequestConnection.takeOver(handler);
    }

    /** An HTTP/2 connection carries many responses, so it cannot be taken over. */
    static boolean isPossible(HttpCall call) {
        return call.request().getProtocol().startsWith("HTTP/1.");
    }

    @Override
    public void setSocketWrapper(SocketWrapperBase<?> wrapper) {
        this.connection = wrapper;
    }

    @Override
    public void init(WebConnection webConnection) {
        SocketWrapperBase<?> wrapper = connection;
        Plan prepared = plan;
        if (wrapper == null || prepared == null) {
            throw new IllegalStateException("the connection was taken over before it was prepared");
        }
        // Tomcat does not see these writes, so it would time out a client that is reading.
        wrapper.setWriteTimeout(-1);
        var out = new ChunkedOutput(wrapper, prepared.isChunked(), prepared.body()::stalled);
        output = out;
        start(prepared.body(), out)
                .whenCompleteAsync(
                        (_, failure) -> {
                            try {
                                if (failure == null) {
                                    out.close();
                                }
                            } catch (IOException e) {
                                // The client has disconnected, so the failure cannot be reported.
                            } finally {
                                wrapper.close();
                                prepared.slot().close();
                            }
                        },
                        // Writing the last chunk may block, and a group member's body completes on
                        // the shared loop.
                        Thread::startVirtualThread);
    }

    private static CompletableFuture<Void> start(Body body, OutputStream out) {
        try {
            return body.start(out);
        } catch (RuntimeException e) {
            LOG.error("a stream failed", e);
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public SocketState upgradeDispatch(SocketEvent event) {
        return switch (event) {
            case OPEN_READ -> discardInput();
            case OPEN_WRITE -> {
                wakeWriter();
                yield SocketState.UPGRADED;
            }
            case CONNECT_FAIL -> SocketState.UPGRADED;
            case STOP, DISCONNECT, ERROR, TIMEOUT -> end();
        };
    }

    /**
     * Discards any input. A client that half-closes the connection may still be reading, so only a
     * write shows whether it is connected.
     */
    private SocketState discardInput() {
        SocketWrapperBase<?> wrapper = connection;
        try {
            while (wrapper != null && wrapper.isReadyForRead()) {
                SocketBufferHandler buffers = wrapper.getSocketBufferHandler();
                buffers.configureReadBufferForRead();
                ByteBuffer input = buffers.getReadBuffer();
                input.position(input.limit());
            }
            if (wrapper != null
                    && wrapper.getSocketBufferHandler() instanceof ReleasableBuffers buffers) {
                buffers.releaseInput();
            }
            return SocketState.UPGRADED;
        } catch (EOFException e) {
            Plan prepared = plan;
            if (prepared != null) {
                prepared.body().inputEnded();
            }
            return SocketState.SUSPENDED;
        } catch (IOException e) {
            return end();
        }
    }

    private void wakeWriter() {
        if (output != null) {
            output.wake();
        }
    }

    private SocketState end() {
        wakeWriter();
        Plan prepared = plan;
        if (prepared != null) {
            prepared.body().stop();
        }
        return SocketState.CLOSED;
    }

    @Override
    public void destroy() {
        var _ = end();
    }

    @Override
    public void pause() {
        // The gateway ends all streams itself when it shuts down.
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
