package io.taffrail.bench.sockets;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * Publishes a burst of records to Taffrail or NATS, waits until every WebSocket has received it,
 * and repeats. Prints {@code deliveries_per_s=…}.
 */
public final class FanoutLoad {

    private static final String VALUE = "\"^" + "x".repeat(197) + "\"";
    private static final String NATS_CONNECT = "CONNECT {\"verbose\":false}\r\n";
    private static final long STALL_MS_MAX = 20_000;
    private static final long QUIET_MS = 500;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 << 10);
    private final Selector selector;
    private final SocketChannel publisher;

    private FanoutLoad(Selector selector, SocketChannel publisher) {
        this.selector = selector;
        this.publisher = publisher;
    }

    public static void main(String[] args) throws IOException {
        var options =
                new LoadOptions(args, "port", "nats-port", "sockets", "burst", "seconds", "query");
        int port = options.count("port", 8080);
        int publishPort = options.count("nats-port", port);
        boolean isNats = publishPort != port;
        int sockets = options.count("sockets", 1_000);
        int burst = options.count("burst", 1);
        try (Selector selector = Selector.open();
                var publisher =
                        SocketChannel.open(new InetSocketAddress("127.0.0.1", publishPort))) {
            publisher.socket().setTcpNoDelay(true);
            publisher.write(US_ASCII.encode(isNats ? NATS_CONNECT : ""));
            publisher.configureBlocking(false);
            String path = isNats ? "/" : "/topics/fanout/ws?" + options.text("query", "");
            for (int i = 0; i < sockets; i++) {
                var subscriber =
                        SubscriberSocket.connect(
                                new InetSocketAddress("127.0.0.1", port), path, (byte) '^');
                subscriber.channel().register(selector, SelectionKey.OP_READ, subscriber);
                if (isNats) {
                    subscriber.send(NATS_CONNECT + "SUB fanout 1\r\n");
                }
            }
            var load = new FanoutLoad(selector, publisher);
            // NATS does not confirm a subscription, and drops what is published before it.
            while (selector.select(QUIET_MS) > 0) {
                load.readSelected();
            }
            ByteBuffer request = US_ASCII.encode(isNats ? publications(burst) : post(burst, port));
            // The first second warms up this client's JIT.
            load.rate(request, (long) sockets * burst, 1);
            System.out.printf(
                    "deliveries_per_s=%d%n",
                    load.rate(request, (long) sockets * burst, options.count("seconds", 3)));
        }
    }

    private static String publications(int burst) {
        return ("PUB fanout " + VALUE.length() + "\r\n" + VALUE + "\r\n").repeat(burst);
    }

    private static String post(int burst, int port) {
        String body = (VALUE + "\n").repeat(burst);
        return "POST /topics/fanout/records HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nContent-Type: application/x-ndjson\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(port, body.length(), body);
    }

    private long rate(ByteBuffer request, long deliveriesPerRequest, int seconds)
            throws IOException {
        long startNs = System.nanoTime();
        long delivered = 0;
        while (System.nanoTime() - startNs < seconds * 1_000_000_000L) {
            // The deliveries show that a request succeeded, so its response is discarded.
            publisher.read(buffer.clear());
            request.rewind();
            while (request.hasRemaining()) {
                publisher.write(request);
            }
            long expected = delivered + deliveriesPerRequest;
            long sentNs = System.nanoTime();
            while (delivered != expected) {
                if (delivered > expected || System.nanoTime() - sentNs > STALL_MS_MAX * 1_000_000) {
                    throw new IOException("received " + delivered + " of " + expected + " records");
                }
                selector.select(QUIET_MS);
                delivered += readSelected();
            }
        }
        return Math.round(delivered * 1e9 / (System.nanoTime() - startNs));
    }

    private long readSelected() throws IOException {
        long records = 0;
        for (SelectionKey key : selector.selectedKeys()) {
            records += ((SubscriberSocket) key.attachment()).read(buffer);
        }
        selector.selectedKeys().clear();
        return records;
    }
}
