package io.taffrail.gateway.ws;

import io.taffrail.gateway.tomcat.RawConnection;
import io.taffrail.gateway.tomcat.RawConnection.Next;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a {@link Socket} to its connection after the handshake. */
final class UpgradedConnection implements RawConnection.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradedConnection.class);

    private final RawConnection connection;
    private final OpeningOutput output;
    private final Socket socket;
    private final WebSocketFrameReader reader;
    private final OpenSockets sockets;

    /** Set once the client has sent an invalid frame. */
    private @Nullable SkippedFrames skipped;

    private UpgradedConnection(
            RawConnection connection,
            OpeningOutput output,
            Socket socket,
            WebSocketFrameReader reader,
            OpenSockets sockets) {
        this.connection = connection;
        this.output = output;
        this.socket = socket;
        this.reader = reader;
        this.sockets = sockets;
    }

    static UpgradedConnection open(
            RawConnection connection,
            Function<Socket, Session> newSession,
            OpenSockets sockets,
            SocketServices services) {
        var output = new OpeningOutput(new ConnectionOutput(connection), services.clock());
        var socket = new Socket(output, sockets.context(services.clock()));
        Session session = newSession.apply(socket);
        socket.onWritable(session::onWritable);
        var reader =
                new WebSocketFrameReader(
                        services.limits().messageBytesMax(),
                        services.pipeline().bodies(),
                        new MessageDispatcher(socket, session));
        var upgraded = new UpgradedConnection(connection, output, socket, reader, sockets);
        try {
            connection.flush(services.limits().inactivityMsMax());
        } catch (IOException e) {
            LOG.debug("a socket closed during its handshake: {}", e.toString());
        }
        sockets.opened(socket, session);
        session.opened();
        // Frames in the last packet of the handshake are already buffered, and cause no event.
        if (upgraded.readable() == Next.CLOSE) {
            upgraded.closed();
        }
        return upgraded;
    }

    @Override
    public Next readable() {
        try {
            while (!socket.isDisconnected()) {
                if (!socket.mayRead()) {
                    // TCP then slows the client down.
                    return Next.PAUSE;
                }
                ByteBuffer input = connection.read();
                if (input == null) {
                    return Next.READ;
                }
                if (output.onInput()) {
                    socket.drain();
                }
                int from = input.arrayOffset();
                if (!take(input.array(), from, from + input.limit())) {
                    break;
                }
            }
        } catch (IOException e) {
            LOG.debug("a socket closed: {}", e.toString());
        }
        return Next.CLOSE;
    }

    @Override
    public Next writable() {
        socket.drain();
        return socket.isDisconnected() ? Next.CLOSE : Next.READ;
    }

    /**
     * @return false if the client has sent a close frame
     */
    private boolean take(byte[] bytes, int from, int to) {
        if (skipped != null) {
            return !skipped.skipToClose(bytes, from, to);
        }
        socket.onInput();
        try {
            reader.feed(bytes, from, to - from);
        } catch (FrameException e) {
            return skip(e.closeCode(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (RuntimeException e) {
            LOG.error("a socket's session failed", e);
            return skip(CloseCode.INTERNAL_ERROR, "internal error in the gateway; see its log");
        }
        if (socket.isClosed()) {
            // Its subscriptions end now, and the connection closes when the client responds.
            sockets.closed(socket);
        }
        return true;
    }

    private boolean skip(int closeCode, String reason) {
        socket.close(closeCode, reason);
        sockets.closed(socket);
        skipped = new SkippedFrames();
        reader.close();
        byte[] rest = reader.rest();
        return !skipped.skipToClose(rest, 0, rest.length);
    }

    @Override
    public void closed() {
        socket.abort();
        reader.close();
        sockets.closed(socket);
    }
}
