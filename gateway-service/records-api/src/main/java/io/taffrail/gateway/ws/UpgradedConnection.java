package io.taffrail.gateway.ws;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.tomcat.ReleasableBuffers;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.http.WebConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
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
 * Connects a {@link Socket} to the connection that Tomcat hands over after the handshake. Tomcat
 * creates the object, so {@link #prepare} sets its fields before the handshake ends. Neither input
 * nor output blocks.
 */
public final class UpgradedConnection implements InternalHttpUpgradeHandler {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradedConnection.class);

    private @Nullable SocketWrapperBase<?> connection;
    private @Nullable Plan plan;
    private @Nullable Active active;

    private record Plan(
            Function<Socket, Session> session,
            OpenSockets sockets,
            SocketLimits limits,
            BodyReader bodies,
            Clock clock) {}

    /** The fields that are set at the end of the handshake. */
    private record Active(
            Socket socket, Session session, WebSocketFrameReader reader, OpenSockets sockets) {}

    /** Set once the client has sent an invalid frame. */
    private @Nullable SkippedFrames skipped;

    void prepare(
            Function<Socket, Session> session,
            OpenSockets sockets,
            SocketLimits limits,
            BodyReader bodies,
            Clock clock) {
        this.plan = new Plan(session, sockets, limits, bodies, clock);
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
            throw new IllegalStateException("the connection was upgraded before it was prepared");
        }
        wrapper.setWriteTimeout(prepared.limits().inactivityMsMax());
        plan = null;
        var socket =
                new Socket(
                        new ConnectionOutput(wrapper, this::releaseMessage),
                        prepared.sockets().context(prepared.clock()));
        Session session = prepared.session().apply(socket);
        socket.onWritable(session::onWritable);
        var reader =
                new WebSocketFrameReader(
                        prepared.limits().messageBytesMax(),
                        prepared.bodies(),
                        new MessageDispatcher(socket, session));
        active = new Active(socket, session, reader, prepared.sockets());
        try {
            // Once the handshake response is sent, its buffer is not needed until there is more
            // output.
            ReleasableBuffers.flush(wrapper);
        } catch (IOException e) {
            LOG.debug("a socket closed during its handshake: {}", e.toString());
        }
        // Tomcat does not see these writes, so it would time out a client that is reading.
        wrapper.setWriteTimeout(-1);
        prepared.sockets().opened(socket, session);
        session.opened();
        // Frames in the last packet of the handshake are already buffered, and Tomcat would not
        // report them.
        var _ = read(active);
    }

    @Override
    public SocketState upgradeDispatch(SocketEvent event) {
        Active now = active;
        if (now == null) {
            return SocketState.CLOSED;
        }
        return switch (event) {
            case OPEN_READ -> read(now);
            case OPEN_WRITE -> {
                now.socket().drain();
                yield now.socket().isDisconnected() ? SocketState.CLOSED : SocketState.UPGRADED;
            }
            case CONNECT_FAIL -> SocketState.UPGRADED;
            case STOP, DISCONNECT, ERROR, TIMEOUT -> {
                end(now);
                yield SocketState.CLOSED;
            }
        };
    }

    private SocketState read(Active now) {
        SocketWrapperBase<?> wrapper = connection;
        try {
            while (wrapper != null && !now.socket().isDisconnected()) {
                if (!now.socket().mayRead()) {
                    // Takes the connection off the poller, so TCP slows the client down.
                    return SocketState.SUSPENDED;
                }
                if (!wrapper.isReadyForRead()) {
                    release(wrapper);
                    return SocketState.UPGRADED;
                }
                SocketBufferHandler buffers = wrapper.getSocketBufferHandler();
                buffers.configureReadBufferForRead();
                ByteBuffer input = buffers.getReadBuffer();
                int from = input.arrayOffset() + input.position();
                int to = input.arrayOffset() + input.limit();
                input.position(input.limit());
                if (!take(now, input.array(), from, to)) {
                    break;
                }
            }
        } catch (IOException e) {
            LOG.debug("a socket closed: {}", e.toString());
        }
        end(now);
        return SocketState.CLOSED;
    }

    private static void release(SocketWrapperBase<?> wrapper) {
        if (wrapper.getSocketBufferHandler() instanceof ReleasableBuffers buffers) {
            buffers.releaseInput();
        }
    }

    /**
     * @return false if the client has sent a close frame
     */
    private boolean take(Active now, byte[] bytes, int from, int to) {
        if (skipped != null) {
            return !skipped.skipToClose(bytes, from, to);
        }
        now.socket().onInput();
        try {
            now.reader().feed(bytes, from, to - from);
        } catch (FrameException e) {
            return skip(now, e.closeCode(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (RuntimeException e) {
            LOG.error("a socket's session failed", e);
            return skip(
                    now, CloseCode.INTERNAL_ERROR, "internal error in the gateway; see its log");
        }
        if (now.socket().isClosed()) {
            // Its subscriptions end now, and the connection closes when the client responds.
            now.sockets().closed(now.socket());
        }
        return true;
    }

    private boolean skip(Active now, int closeCode, String reason) {
        now.socket().close(closeCode, reason);
        now.sockets().closed(now.socket());
        skipped = new SkippedFrames();
        now.reader().close();
        byte[] rest = now.reader().rest();
        return !skipped.skipToClose(rest, 0, rest.length);
    }

    private void releaseMessage() {
        if (active != null) {
            active.reader().close();
        }
    }

    private static void end(Active now) {
        now.socket().abort();
        now.reader().close();
        now.sockets().closed(now.socket());
    }

    @Override
    public void destroy() {
        Active now = active;
        if (now != null) {
            end(now);
        }
    }

    @Override
    public void pause() {
        // OpenSockets closes all sockets when the gateway stops.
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
