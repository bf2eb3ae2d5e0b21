package io.taffrail.bench.sockets;

import io.taffrail.bench.FrameParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * Opens a WebSocket and writes its frames. The upgrade is blocking, and the channel then is not.
 */
record ClientSocket(SocketChannel channel) {

    private static final String ACCEPTED = "HTTP/1.1 101";
    private static final int PONG = 10;
    private static final int RESPONSE_BYTES_MAX = 4096;

    /** The value in the length field that announces a length of 16 bits. */
    private static final int LONGER = 126;

    static ClientSocket connect(InetSocketAddress server, String path) throws IOException {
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
        return new ClientSocket(channel);
    }

    /** Reads byte by byte, so that frames directly after the response headers are not consumed. */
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

    /** Sends a text frame of less than 64 KiB. */
    void send(String text) throws IOException {
        send(FrameParser.TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    void pong(byte[] ping) throws IOException {
        send(PONG, ping);
    }

    private void send(int opcode, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(8 + payload.length);
        frame.put((byte) (0x80 | opcode)).put((byte) (0x80 | Math.min(payload.length, LONGER)));
        if (payload.length >= LONGER) {
            frame.putShort((short) payload.length);
        }
        // A mask of zeros leaves the payload unchanged.
        channel.write(frame.putInt(0).put(payload).flip());
        if (frame.hasRemaining()) {
            throw new IOException("the server does not read from the socket");
        }
    }
}
