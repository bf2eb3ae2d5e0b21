package io.taffrail.bench.webhooks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/**
 * An endpoint that uses about as little CPU time as wrk. It accepts {@code POST /ok}, returns the
 * number of accepted requests for {@code GET}, and never responds to anything else.
 */
public final class Receiver {

    private static final String LENGTH = "Content-Length: ";
    private static final int REQUEST_BYTES_MAX = 8 * 1024;
    private static final int BACKLOG = 1_024;

    private long accepted;

    private Receiver() {}

    /**
     * @param arguments the port
     */
    public static void main(String[] arguments) throws IOException {
        new Receiver().serve(Integer.parseInt(arguments[0]));
    }

    private void serve(int port) throws IOException {
        try (var selector = Selector.open();
                var server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
            server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            while (true) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.channel() instanceof SocketChannel connection) {
                        read(connection, (ByteBuffer) key.attachment());
                    } else {
                        server.accept()
                                .configureBlocking(false)
                                .register(
                                        selector,
                                        SelectionKey.OP_READ,
                                        ByteBuffer.allocate(REQUEST_BYTES_MAX));
                    }
                }
                selector.selectedKeys().clear();
            }
        }
    }

    private void read(SocketChannel connection, ByteBuffer buffer) throws IOException {
        try {
            if (connection.read(buffer) <= 0) {
                connection.close();
                return;
            }
            String request = new String(buffer.array(), 0, buffer.position(), ISO_8859_1);
            if (isComplete(request)) {
                buffer.clear();
                connection.write(ByteBuffer.wrap(respond(request).getBytes(ISO_8859_1)));
            }
        } catch (IOException reset) {
            connection.close();
        }
    }

    private static boolean isComplete(String request) {
        int headEnd = request.indexOf("\r\n\r\n");
        int at = request.indexOf(LENGTH);
        if (headEnd < 0 || at < 0) {
            return headEnd >= 0;
        }
        int length = Integer.parseInt(request, at + LENGTH.length(), request.indexOf('\r', at), 10);
        return request.length() >= headEnd + 4 + length;
    }

    private String respond(String request) {
        if (request.startsWith("POST /ok ")) {
            accepted++;
            return "HTTP/1.1 204 No Content\r\n\r\n";
        }
        String count = Long.toString(accepted);
        return request.startsWith("GET ")
                ? "HTTP/1.1 200 OK\r\n" + LENGTH + count.length() + "\r\n\r\n" + count
                : "";
    }
}
