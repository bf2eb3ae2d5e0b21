package io.taffrail.bench.webhooks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Recorder;

/**
 * The receivers of numbered customers, on one thread. During an outage, every twentieth refuses
 * connections, hangs or returns 500. It checks that each gets only its own records, in order.
 */
final class Customers {

    private static final int REQUEST_BYTES_MAX = 2 * 1024;
    private static final int BACKLOG = 1_024;
    private static final String LENGTH = "Content-Length: ";

    final AtomicLong ofHealthy = new AtomicLong();
    final AtomicLong ofBroken = new AtomicLong();
    final AtomicLong repeated = new AtomicLong();
    final AtomicLong wrong = new AtomicLong();

    /** From sending a healthy customer's record to its arrival, in microseconds. */
    final Recorder latencies = new Recorder(3);

    private final int port;
    private final long[] nextOfTargets;
    private final long[] nextOfSingle;
    private final Selector selector = Selector.open();
    private volatile boolean isOutage;

    /** It also uses the next port. */
    Customers(int port, int count) throws IOException {
        this.port = port;
        this.nextOfTargets = new long[count];
        this.nextOfSingle = new long[count];
        listen(port);
        listen(port + 1);
        Thread.ofPlatform().daemon().start(this::serve);
    }

    static boolean isBroken(int customer) {
        return customer % 20 == 0;
    }

    private static int fault(int customer) {
        return isBroken(customer) ? customer / 20 % 3 : -1;
    }

    String url(int customer) {
        return "http://127.0.0.1:%d/t/%d/"
                .formatted(port + (fault(customer) == 0 ? 1 : 0), customer);
    }

    String singleUrl() {
        return "http://127.0.0.1:%d/single".formatted(port);
    }

    void setOutage(boolean hasBegun) throws IOException {
        isOutage = hasBegun;
        if (!hasBegun) {
            listen(port + 1);
        }
        selector.wakeup();
    }

    private void listen(int on) throws IOException {
        ServerSocketChannel.open()
                .setOption(StandardSocketOptions.SO_REUSEADDR, true)
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), on), BACKLOG)
                .configureBlocking(false)
                .register(selector, SelectionKey.OP_ACCEPT);
    }

    private void serve() {
        try {
            for (boolean wasOutage = false; ; ) {
                selector.select(this::onReady);
                boolean isOutageNow = isOutage;
                if (isOutageNow && !wasOutage) {
                    closeSecondPort();
                }
                wasOutage = isOutageNow;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeSecondPort() throws IOException {
        for (SelectionKey key : selector.keys()) {
            if (key.isValid()
                    && key.channel() instanceof NetworkChannel channel
                    && ((InetSocketAddress) channel.getLocalAddress()).getPort() != port) {
                channel.close();
            }
        }
    }

    private void onReady(SelectionKey key) {
        try {
            if (key.channel() instanceof SocketChannel connection) {
                read(connection, (ByteBuffer) key.attachment());
            } else if (((ServerSocketChannel) key.channel()).accept()
                    instanceof SocketChannel accepted) {
                accepted.configureBlocking(false)
                        .register(
                                selector,
                                SelectionKey.OP_READ,
                                ByteBuffer.allocate(REQUEST_BYTES_MAX));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(SocketChannel connection, ByteBuffer buffer) throws IOException {
        try {
            if (connection.read(buffer) <= 0) {
                connection.close();
                return;
            }
            String request = new String(buffer.array(), 0, buffer.position(), ISO_8859_1);
            int headEnd = request.indexOf("\r\n\r\n");
            if (headEnd >= 0 && request.length() >= headEnd + 4 + number(request, LENGTH)) {
                buffer.clear();
                connection.write(ByteBuffer.wrap(respond(request).getBytes(ISO_8859_1)));
            }
        } catch (IOException reset) {
            connection.close();
        }
    }

    private String respond(String request) {
        int customer = (int) number(request, "\"key\":\"c");
        boolean isSingle = request.startsWith("POST /single");
        if (!isSingle && isOutage && isBroken(customer)) {
            return fault(customer) == 1 ? "" : "HTTP/1.1 500 Error\r\nContent-Length: 0\r\n\r\n";
        }
        long[] next = isSingle ? nextOfSingle : nextOfTargets;
        long sequence = number(request, "\"n\":");
        if ((!isSingle && number(request, "POST /t/") != customer)
                || sequence > next[customer]
                || sequence < next[customer] - 1) {
            wrong.incrementAndGet();
        } else if (sequence < next[customer]) {
            repeated.incrementAndGet();
        } else {
            next[customer]++;
            if (!isBroken(customer)) {
                latencies.recordValue((System.nanoTime() - number(request, "\"sent\":")) / 1_000);
            }
            (isBroken(customer) ? ofBroken : ofHealthy).incrementAndGet();
        }
        return "HTTP/1.1 204 No Content\r\n\r\n";
    }

    private static long number(String text, String after) {
        int from = text.indexOf(after) + after.length();
        int end = from + 1;
        while (Character.isDigit(text.charAt(end))) {
            end++;
        }
        return Long.parseLong(text, from, end, 10);
    }
}
