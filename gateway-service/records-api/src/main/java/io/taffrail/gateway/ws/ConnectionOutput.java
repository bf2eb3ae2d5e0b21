package io.taffrail.gateway.ws;

import io.taffrail.gateway.tomcat.ReleasableBuffers;
import io.taffrail.gateway.tomcat.UnbufferedSocketWrites;
import java.io.IOException;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/** A WebSocket's connection in Tomcat. */
final class ConnectionOutput implements SocketOutput {

    private final SocketWrapperBase<?> connection;

    ConnectionOutput(SocketWrapperBase<?> connection) {
        this.connection = connection;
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
    }
}
