package io.taffrail.gateway.tomcat;

import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** Gives each connection {@link ReleasableBuffers}. */
final class GatewayEndpoint extends NioEndpoint {

    private volatile boolean acceptsPlaintext;

    GatewayEndpoint() {
        // A socket's writer may be a moment behind its end. A channel that had gone to another
        // connection by then would take the writer's bytes there.
        getSocketProperties().setBufferPool(0);
    }

    @Override
    protected NioChannel createChannel(SocketBufferHandler buffer) {
        var buffers =
                new ReleasableBuffers(
                        getSocketProperties().getAppReadBufSize(),
                        getSocketProperties().getAppWriteBufSize());
        return acceptsPlaintext && isSSLEnabled()
                ? new OptionalTlsChannel(buffers, this)
                : super.createChannel(buffers);
    }

    void acceptPlaintext() {
        acceptsPlaintext = true;
    }
}
