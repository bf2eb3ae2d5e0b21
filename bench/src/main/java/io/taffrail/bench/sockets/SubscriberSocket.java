package io.taffrail.bench.sockets;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A WebSocket client that listens for records. It responds to pings, as a browser does. */
final class SubscriberSocket {

    private final ClientSocket socket;
    private final FrameCounter counter;
    private boolean isOpen = true;

    private SubscriberSocket(ClientSocket socket, FrameCounter counter) {
        this.socket = socket;
        this.counter = counter;
    }

    static SubscriberSocket connect(InetSocketAddress server, String path, byte mark)
            throws IOException {
        return new SubscriberSocket(ClientSocket.connect(server, path), new FrameCounter(mark));
    }

    SocketChannel channel() {
        return socket.channel();
    }

    /** Reads the available bytes and returns the number of records in them. */
    long read(ByteBuffer buffer) throws IOException {
        long before = counter.records();
        int bytes = channel().read(buffer.clear());
        while (bytes > 0) {
            counter.read(buffer.flip());
            // A full buffer means that more may be available; otherwise the selector reports new
            // data.
            bytes = buffer.limit() == buffer.capacity() ? channel().read(buffer.clear()) : 0;
        }
        if (bytes < 0 || counter.isClosed()) {
            isOpen = false;
            channel().close();
        }
        for (byte[] ping; isOpen && (ping = counter.nextPing()) != null; ) {
            socket.pong(ping);
        }
        return counter.records() - before;
    }

    void send(String text) throws IOException {
        socket.send(text);
    }

    boolean isOpen() {
        return isOpen;
    }

    long records() {
        return counter.records();
    }

    long bytes() {
        return counter.bytes();
    }
}
