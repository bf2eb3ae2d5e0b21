package io.taffrail.gateway.ws;

import io.taffrail.gateway.tomcat.ReleasableBuffers;
import io.taffrail.gateway.tomcat.UnbufferedSocketWrites;
import java.io.IOException;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/** A WebSocket's connection in Tomcat. */
final class ConnectionOutput implements SocketOutput {

    private final SocketWrapperBase<?> connection;
    private final Runnable releaseInput;

    /**
     * @param releaseInput runs after a disconnect, when no thread is reading
     */
    ConnectionOutput(SocketWrapperBase<?> connection, Runnable releaseInput) {
        this.connection = connection;
        this.releaseInput = releaseInput;
    }

    @Override
    public int offer(byte[] bytes, int from, int length) throws IOException {
        return UnbufferedSocketWrites.offer(connection, bytes, from, length);
    }

    @Override
    public boolean isDrained() {
        return ReleasableBuffers.isFlushed(connection);
    }

    @Override
    public void awaitWritable() {
        connection.registerWriteInterest();
    }

    @Override
    public void resumeInput() {
        connection.processSocket(SocketEvent.OPEN_READ, true);
    }

    @Override
    public void disconnect() {
        connection.close();
        // Tomcat does not report this close to the handler. The caller may be the reading thread.
        Thread.startVirtualThread(() -> {
            connection.getLock().lock();
            try {
                releaseInput.run();
            } finally {
                connection.getLock().unlock();
            }
        });
    }
}
