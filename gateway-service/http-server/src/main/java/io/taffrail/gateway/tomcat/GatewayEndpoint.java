package io.taffrail.gateway.tomcat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketProcessorBase;
import org.apache.tomcat.util.net.SocketWrapperBase;

/** Gives each connection {@link ReleasableBuffers}, and limits the requests in progress. */
final class GatewayEndpoint extends NioEndpoint {

    /** Tomcat's buffers take half of this for each request, before any servlet can reject it. */
    private static final int HEAP_PER_REQUEST = 320 * 1024;

    private static final long WAIT_SECONDS = 25;

    private static final byte[] OVERLOADED =
            "HTTP/1.1 503 \r\nRetry-After: 1\r\nConnection: close\r\n\r\ntoo many requests are in progress: retry, add gateways, or increase TAFFRAIL_HEAP\n"
                    .getBytes(StandardCharsets.US_ASCII);

    private final Semaphore requests =
            new Semaphore(
                    Math.clamp(
                            Runtime.getRuntime().maxMemory() / HEAP_PER_REQUEST,
                            100,
                            Integer.MAX_VALUE));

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

    @Override
    protected SocketProcessorBase<NioChannel> createSocketProcessor(
            SocketWrapperBase<NioChannel> connection, SocketEvent firstEvent) {
        return new SocketProcessor(connection, firstEvent) {
            @Override
            protected void doRun() {
                // WebSockets and streams already have a processor, and limits of their own.
                if (event != SocketEvent.OPEN_READ || socketWrapper.getCurrentProcessor() != null) {
                    super.doRun();
                } else if (awaitTurn(socketWrapper)) {
                    try {
                        super.doRun();
                    } finally {
                        requests.release();
                    }
                }
            }
        };
    }

    /** Closes the connection if its request has waited for too long. */
    private boolean awaitTurn(SocketWrapperBase<NioChannel> connection) {
        try {
            if (requests.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return true;
            }
            if (connection.getSocket().isHandshakeComplete()) {
                connection.write(false, OVERLOADED, 0, OVERLOADED.length);
                connection.flush(false);
            }
        } catch (IOException e) {
            getLog().debug("a rejected client has disconnected", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connection.close();
        return false;
    }

    void acceptPlaintext() {
        acceptsPlaintext = true;
    }
}
