package io.taffrail.gateway.ws;

import io.taffrail.gateway.tomcat.RawConnection;
import java.io.IOException;

/** A WebSocket's connection in the HTTP server. */
record ConnectionOutput(RawConnection connection) implements SocketOutput {

    @Override
    public int offer(byte[] bytes, int from, int length) throws IOException {
        return connection.offer(bytes, from, length);
    }

    @Override
    public boolean isDrained() {
        return connection.isDrained();
    }

    @Override
    public void awaitWritable() {
        connection.awaitWritable();
    }

    @Override
    public void resumeInput() {
        connection.resumeInput();
    }

    @Override
    public void disconnect() {
        connection.close();
    }
}
