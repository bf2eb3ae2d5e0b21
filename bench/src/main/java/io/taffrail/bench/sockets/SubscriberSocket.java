package io.taffrail.bench.sockets;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * A WebSocket client that listens for records. The upgrade is blocking, and later reads are
 * non-blocking. It responds to pings, as a browser does.
 */
final class SubscriberSocket {

    private static final String ACCEPTED = "HTTP/1.1 101";
    private static final int TEXT = 1;
    private static final int PONG = 10;
    private static final int RESPONSE_BYTES_MAX = 4096;

    private final SocketChannel channel;
    private final FrameCounter counter;
    private boolean isOpen = true;

    private SubscriberSocket(SocketChannel channel, FrameCounter counter) {
        this.channel = channel;
        this.counter = counter;
    }

    static SubscriberSocket connect(InetSocketAddress server, String path, byte mark)
            throws IOException {
        SocketChannel channel = SocketChannel.open(server);
        String request =
                "GET "
                        + path
                        + " HTTP/1.1\r\nHost: "
                        + server.getHostString()
                        + ":"
                        + server.getPort()
                        + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Version: 13\r\n"
                        + "Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n\r\n";
        channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
        String head = readHead(channel);
        if (!head.startsWith(ACCEPTED)) {
            channel.close();
            throw new IOException(
                    path + " was not upgraded: " + head.lines().findFirst().orElse(""));
        }
        channel.configureBlocking(false);
        return new SubscriberSocket(channel, new FrameCounter(mark));
    }

    /**
     * Reads byte by byte, so that frames directly after the response headers are left for the
     * counter.
     */
    private static String readHead(SocketChannel channel) throws IOException {
        var head = new StringBuilder();
        ByteBuffer one = ByteBuffer.allocate(1);
        while (head.length() < RESPONSE_BYTES_MAX && channel.read(one.clear()) == 1) {
            head.append((char) one.get(0));
            if (head.length() >= 4 && head.substring(head.length() - 4).equals("\r\n\r\n")) {
                break;
            }
        }
        return head.toString();
    }

    SocketChannel channel() {
        return channel;
    }

    /** Reads the available bytes and returns the number of records in them. */
    long read(ByteBuffer buffer) throws IOException {
        long before = counter.records();
        int bytes = channel.read(buffer.clear());
        while (bytes > 0) {
            counter.read(buffer.flip());
            // A full buffer means that more may be available; otherwise the selector reports new
            // data.
            bytes = buffer.limit() == buffer.capacity() ? channel.read(buffer.clear()) : 0;
        }
        if (bytes < 0 || counter.isClosed()) {
            isOpen = false;
            channel.close();
        }
        for (byte[] ping; isOpen && (ping = counter.nextPing()) != null; ) {
            send(PONG, ping);
        }
        return counter.records() - before;
    }

    /** Sends a text frame of at most 125 bytes. */
    void send(String text) throws IOException {
        send(TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    private void send(int opcode, byte[] payload) throws IOException {
        // A mask of zeros leaves the payload unchanged.
        ByteBuffer frame = ByteBuffer.allocate(6 + payload.length);
        frame.put((byte) (0x80 | opcode)).put((byte) (0x80 | payload.length)).putInt(0);
        channel.write(frame.put(payload).flip());
        if (frame.hasRemaining()) {
            throw new IOException("the server does not read from the socket");
        }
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
