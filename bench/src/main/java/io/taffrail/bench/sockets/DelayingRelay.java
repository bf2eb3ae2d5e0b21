package io.taffrail.bench.sockets;

import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Forwards TCP connections, and delays each direction by half of a round-trip time. */
public final class DelayingRelay {

    private static final int READ_BYTES = 256 << 10;
    private static final int READS_MAX = 1_024;

    /** No bytes mark the end of the input. */
    private record Read(byte[] bytes, long dueNs) {}

    @FunctionalInterface
    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private DelayingRelay() {}

    /** Relays between two ports on loopback until it is stopped. */
    public static void main(String[] args) throws IOException {
        var options = new LoadOptions(args, "port", "to", "round-trip-ms");
        relay(
                new ServerSocket(options.count("port", 0), 0, InetAddress.getLoopbackAddress()),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), options.count("to", 0)),
                options.count("round-trip-ms", 0));
    }

    /** Returns the address to connect to. */
    static InetSocketAddress start(InetSocketAddress server, int roundTripMs) throws IOException {
        var listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        spawn(() -> relay(listener, server, roundTripMs));
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    private static void relay(ServerSocket listener, InetSocketAddress server, int roundTripMs)
            throws IOException {
        long delayNs = TimeUnit.MILLISECONDS.toNanos(roundTripMs) / 2;
        try (listener) {
            while (true) {
                Socket client = listener.accept();
                var upstream = new Socket(server.getAddress(), server.getPort());
                forward(client, upstream, delayNs);
                forward(upstream, client, delayNs);
            }
        }
    }

    private static void forward(Socket from, Socket to, long delayNs) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Read> inFlight = new ArrayBlockingQueue<>(READS_MAX);
        spawn(() -> {
            byte[] buffer = new byte[READ_BYTES];
            try {
                for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                    inFlight.put(
                            new Read(Arrays.copyOf(buffer, length), System.nanoTime() + delayNs));
                }
            } finally {
                inFlight.put(new Read(new byte[0], 0));
            }
        });
        spawn(() -> {
            try (to) {
                for (Read next; (next = inFlight.take()).bytes().length > 0; ) {
                    TimeUnit.NANOSECONDS.sleep(next.dueNs() - System.nanoTime());
                    to.getOutputStream().write(next.bytes());
                }
            }
        });
    }

    private static void spawn(Task task) {
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        task.run();
                    } catch (IOException | InterruptedException e) {
                        // The client sees that its connection has closed.
                    }
                });
    }
}
