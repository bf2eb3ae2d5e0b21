package io.taffrail.gateway.tomcat;

import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** Gives each connection {@link ReleasableBuffers}. */
final class GatewayEndpoint extends NioEndpoint {

    GatewayEndpoint() {
        // A socket's writer may be a moment behind its end. A channel that had gone to another
        // connection by then would take the writer's bytes there.
        getSocketProperties().setBufferPool(0);
    }

    @Override
    protected NioChannel createChannel(SocketBufferHandler buffer) {
        return super.createChannel(
                new ReleasableBuffers(
                        getSocketProperties().getAppReadBufSize(),
                        getSocketProperties().getAppWriteBufSize()));
    }
}
