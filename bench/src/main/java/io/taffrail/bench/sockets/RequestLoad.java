package io.taffrail.bench.sockets;

import io.taffrail.bench.FrameParser;
import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The jobs of {@code bench/wrk/requests.lua} that a WebSocket has, with one request in flight on
 * each socket. Prints {@code requests_per_s=…}, and fails at the first unexpected frame.
 */
public final class RequestLoad {

    /** Not counted, because this JVM has just started. */
    private static final long WARM_UP_MS = 500;

    private static final long STALL_MS_MAX = 10_000;
    private static final String RECEIPT = "\"receipt\":";

    private enum Job {
        POST,
        KEYED,
        JOB
    }

    private record Frame(int opcode, byte[] payload) {}

    private record Client(ClientSocket socket, FrameParser parser) {}

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 << 10);
    private final Queue<Frame> received = new ArrayDeque<>();
    private final Job job;
    private final String run;
    private final String body;
    private long sent;
    private long completed;

    private RequestLoad(LoadOptions options) {
        job = Job.valueOf(options.text("job").toUpperCase(Locale.ROOT));
        run = options.text("run");
        body = options.text("body");
    }

    public static void main(String[] args) throws IOException {
        var options =
                new LoadOptions(args, "http-port", "job", "run", "body", "sockets", "seconds");
        var load = new RequestLoad(options);
        var server = new InetSocketAddress("127.0.0.1", options.count("http-port", 8080));
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < options.count("sockets", 1); i++) {
                load.connect(server, selector);
            }
            var _ = load.rate(selector, WARM_UP_MS);
            System.out.printf(
                    Locale.ROOT,
                    "requests_per_s=%.0f%n",
                    load.rate(selector, 1_000L * options.count("seconds", 2)));
        }
    }

    private void connect(InetSocketAddress server, Selector selector) throws IOException {
        String path = job == Job.JOB ? "/topics/jobs/queues/" + run + "/ws?limit=1" : "/ws";
        var socket = ClientSocket.connect(server, path);
        var parser =
                new FrameParser(
                        FrameParser.joining(
                                (payload, opcode) -> received.add(new Frame(opcode, payload))));
        socket.channel()
                .setOption(StandardSocketOptions.TCP_NODELAY, true)
                .register(selector, SelectionKey.OP_READ, new Client(socket, parser));
        if (job != Job.JOB) {
            produce(socket);
        }
    }

    private double rate(Selector selector, long durationMs) throws IOException {
        long before = completed;
        long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(durationMs)) {
            if (selector.select(STALL_MS_MAX) == 0) {
                throw new IOException("no frame arrived for " + STALL_MS_MAX + " ms");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                read((Client) key.attachment());
            }
            selector.selectedKeys().clear();
        }
        return (completed - before) * 1e9 / (System.nanoTime() - startNs);
    }

    private void read(Client client) throws IOException {
        if (client.socket.channel().read(buffer.clear()) < 0) {
            throw new IOException("the server has closed a socket");
        }
        client.parser.read(buffer.flip());
        for (Frame frame; (frame = received.poll()) != null; ) {
            if (frame.opcode == FrameParser.PING) {
                client.socket.pong(frame.payload);
            } else {
                onText(client.socket, new String(frame.payload, StandardCharsets.UTF_8));
            }
        }
    }

    private void onText(ClientSocket socket, String text) throws IOException {
        if (hasType(text, "produced") && text.contains("\"offset\":")) {
            completed++;
            produce(socket);
        } else if (hasType(text, "acked") && text.contains("\"status\":\"ok\"")) {
            completed++;
        } else if (hasType(text, "records")) {
            int start = text.indexOf(RECEIPT) + RECEIPT.length();
            String receipt = text.substring(start, text.indexOf(',', start));
            socket.send("{\"type\":\"ack\",\"receipts\":[" + receipt + "]}");
        } else if (!hasType(text, "subscribed")) {
            throw new IOException("unexpected frame: " + text);
        }
    }

    private static boolean hasType(String frame, String type) {
        return frame.startsWith("{\"type\":\"" + type + "\"");
    }

    private void produce(ClientSocket socket) throws IOException {
        sent++;
        String key = job == Job.KEYED ? "\"idempotency_key\":\"" + run + "-" + sent + "\"," : "";
        socket.send(
                "{\"type\":\"produce\","
                        + key
                        + "\"topic\":\"events\",\"records\":[{\"value\":"
                        + body
                        + "}]}");
    }
}
