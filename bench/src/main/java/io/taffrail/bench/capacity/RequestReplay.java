package io.taffrail.bench.capacity;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Keeps a fixed number of requests in flight on each connection, and times the responses. */
final class RequestReplay {
    private static final int SAMPLES_MAX = 4_000_000;
    private static final long SILENCE_MS_MAX = 30_000;

    private final ByteBuffer input = ByteBuffer.allocateDirect(256 * 1024);
    private final int[] latenciesUs = new int[SAMPLES_MAX];
    private int errorAt;
    private int responses;
    private int pending;
    private long endNs;

    /** The address and the requests of one connection. */
    record Script(InetSocketAddress address, Supplier<ByteBuffer> requests) {}

    record Result(int requests, double perSecond, double p50Us, double p99Us) {}

    /**
     * @param errorPosition the position of the error code in each response; any error ends the run
     */
    Result run(List<Script> scripts, int inFlight, int errorPosition, int seconds)
            throws IOException {
        errorAt = errorPosition;
        responses = 0;
        try (Selector selector = Selector.open()) {
            List<Client> clients = scripts.stream().map(each -> connect(each, selector)).toList();
            endNs = System.nanoTime() + seconds * 1_000_000_000L;
            for (int i = 0; i < inFlight; i++) {
                clients.forEach(Client::send);
            }
            while (pending > 0) {
                if (selector.select(key -> ((Client) key.attachment()).read(), SILENCE_MS_MAX)
                        == 0) {
                    throw new IOException("no response within " + SILENCE_MS_MAX + " ms");
                }
            }
            for (Client client : clients) {
                client.channel.close();
            }
        }
        int samples = Math.min(responses, SAMPLES_MAX);
        Arrays.sort(latenciesUs, 0, samples);
        return new Result(
                responses,
                (double) responses / seconds,
                latenciesUs[samples / 2],
                latenciesUs[(int) (samples * 0.99)]);
    }

    private Client connect(Script script, Selector selector) {
        try {
            var client = new Client(SocketChannel.open(script.address()), script.requests());
            client.channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            client.channel
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, client);
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Client {
        private final SocketChannel channel;
        private final Supplier<ByteBuffer> requests;
        private final long[] sentNs = new long[8];

        /** The current response, up to its error code. */
        private final ByteBuffer head = ByteBuffer.allocate(errorAt + Short.BYTES);

        private int restBytes;
        private int sent;
        private int received;

        Client(SocketChannel channel, Supplier<ByteBuffer> requests) {
            this.channel = channel;
            this.requests = requests;
        }

        void send() {
            ByteBuffer request = requests.get().rewind();
            sentNs[sent++ % sentNs.length] = System.nanoTime();
            pending++;
            try {
                while (request.hasRemaining()) {
                    channel.write(request);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void read() {
            try {
                if (channel.read(input.clear()) < 0) {
                    throw new IOException("the server closed a connection");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            for (input.flip(); input.hasRemaining(); ) {
                if (head.hasRemaining()) {
                    head.put(input.get());
                    restBytes = head.getInt(0) + Integer.BYTES - head.capacity();
                    continue;
                }
                int skipped = Math.min(restBytes, input.remaining());
                input.position(input.position() + skipped);
                restBytes -= skipped;
                if (restBytes == 0) {
                    onResponse();
                }
            }
        }

        private void onResponse() {
            if (head.getShort(errorAt) != 0) {
                throw new IllegalStateException(
                        "a request failed with error " + head.getShort(errorAt));
            }
            head.clear();
            pending--;
            long nowNs = System.nanoTime();
            long beganNs = sentNs[received++ % sentNs.length];
            if (nowNs < endNs) {
                latenciesUs[responses++ % SAMPLES_MAX] = (int) ((nowNs - beganNs) / 1000);
                send();
            }
        }
    }
}
