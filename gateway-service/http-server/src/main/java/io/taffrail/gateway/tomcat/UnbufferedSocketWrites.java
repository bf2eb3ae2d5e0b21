package io.taffrail.gateway.tomcat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;

/** Non-blocking writes to a Tomcat connection that bypass its buffer. */
public final class UnbufferedSocketWrites {
    /** The JDK copies heap data to a direct buffer, which it keeps for the next write. */
    private static final int WRITE_BYTES_MAX = 64 * 1024;

    private UnbufferedSocketWrites() {}

    /** Returns the number of bytes that the connection accepted. */
    public static int offer(SocketWrapperBase<?> connection, byte[] bytes, int from, int length)
            throws IOException {
        NioChannel channel = (NioChannel) connection.getSocket();
        if (!ReleasableBuffers.isFlushed(connection)
                && (connection.flush(false) || !flushEncrypted(channel))) {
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
}
