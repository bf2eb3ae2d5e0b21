package io.taffrail.gateway.ws;

import io.taffrail.gateway.tomcat.ReleasableBuffers;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/** Writes to Tomcat's connection past its buffer, as much as the system takes at once. */
final class ConnectionOutput implements SocketOutput {

    /** The JDK copies what it writes out of the heap, and keeps that memory for its next write. */
    private static final int WRITE_BYTES_MAX = 64 * 1024;

    private final SocketWrapperBase<?> connection;

    ConnectionOutput(SocketWrapperBase<?> connection) {
        this.connection = connection;
    }

    @Override
    public int offer(byte[] bytes, int from, int length) throws IOException {
        NioChannel channel = (NioChannel) connection.getSocket();
        if (!isDrained() && (connection.flush(false) || !isEncryptedOut(channel))) {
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

    @Override
    public boolean isDrained() {
        return ReleasableBuffers.isFlushed(connection);
    }

    /** With TLS the channel keeps what it has encrypted and the system did not take. */
    private static boolean isEncryptedOut(NioChannel channel) throws IOException {
        var _ = channel.flushOutbound();
        return channel.getOutboundRemaining() == 0;
    }

    @Override
    public void awaitRoom() {
        connection.registerWriteInterest();
    }

    @Override
    public void resumeInput() {
        connection.processSocket(SocketEvent.OPEN_READ, true);
    }

    @Override
    public void disconnect() {
        connection.close();
    }
}
