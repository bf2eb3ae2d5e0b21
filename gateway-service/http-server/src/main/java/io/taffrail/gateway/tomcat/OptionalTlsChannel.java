package io.taffrail.gateway.tomcat;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.jspecify.annotations.Nullable;

/** A connection that uses TLS if its first byte begins a handshake, and plaintext otherwise. */
final class OptionalTlsChannel extends SecureNioChannel {

    private static final byte TLS_HANDSHAKE = 22;

    /** A socket cannot be peeked, so the first byte is kept here until it is read. */
    private final ByteBuffer first = ByteBuffer.allocate(1);

    private volatile boolean isDetected;
    private volatile boolean isPlain;

    OptionalTlsChannel(SocketBufferHandler buffers, NioEndpoint endpoint) {
        super(buffers, endpoint);
    }

    @Override
    public int handshake(boolean read, boolean write) throws IOException {
        if (!isDetected) {
            int count = sc.read(first);
            if (count < 0) {
                throw new EOFException();
            }
            if (count == 0) {
                return SelectionKey.OP_READ;
            }
            isPlain = first.flip().get(0) != TLS_HANDSHAKE;
            isDetected = true;
            if (isPlain) {
                // Tomcat would flush the unused buffer for encrypted output.
                netOutBuffer.limit(0);
            } else {
                netInBuffer.put(first);
            }
        }
        return isPlain ? 0 : super.handshake(read, write);
    }

    @Override
    public boolean isHandshakeComplete() {
        return isPlain || super.isHandshakeComplete();
    }

    @Override
    public @Nullable SSLSupport getSSLSupport() {
        return isPlain ? null : super.getSSLSupport();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (!isPlain) {
            return super.read(into);
        }
        if (first.hasRemaining() && into.hasRemaining()) {
            into.put(first);
            return 1 + Math.max(0, sc.read(into));
        }
        return sc.read(into);
    }

    /** Tomcat reads a request line, and so the first byte, with {@link #read(ByteBuffer)}. */
    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
        return isPlain ? sc.read(into, offset, length) : super.read(into, offset, length);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        if (!isPlain) {
            return super.write(from);
        }
        checkInterruptStatus();
        return sc.write(from);
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        if (!isPlain) {
            return super.write(from, offset, length);
        }
        checkInterruptStatus();
        return sc.write(from, offset, length);
    }

    @Override
    public void close() throws IOException {
        if (isPlain) {
            sc.close();
        } else {
            super.close();
        }
    }
}
