package io.taffrail.gateway.tomcat;

import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** Gives each connection {@link ReleasableBuffers}. */
final class GatewayEndpoint extends NioEndpoint {

    private volatile boolean acceptsPlaintext;

    GatewayEndpoint() {
        // A writer may still be running just after its socket has closed. With a pooled channel,
        // its bytes could go to another connection.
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
