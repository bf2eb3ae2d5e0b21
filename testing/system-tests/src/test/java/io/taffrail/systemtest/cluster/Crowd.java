package io.taffrail.systemtest.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Many clients that send the same well-formed request, until the crowd is closed. */
final class Crowd implements AutoCloseable {

    enum Manner {
        /** Pipelines its requests and reads all responses. */
        COMPLETES,
        /** Pipelines its requests and never reads. */
        NEVER_READS,
        /** Disconnects after each request. */
        ABANDONS,
        /** Stops in the middle of its first request. */
        STALLS
    }

    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger responses = new AtomicInteger();
    private volatile boolean isClosed;
    private boolean resets;

    Crowd(int port, byte[] request, int clients, int requestsEach, Manner manner) {
        for (int i = 0; i < clients; i++) {
            Thread.startVirtualThread(() -> run(port, request, requestsEach, manner));
        }
    }

    static byte[] frame(ApiMessage request, int version, String clientId) {
        var header =
                new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, clientId, 1);
        ByteBuffer body =
                RequestUtils.serialize(
                        header.data(), header.headerVersion(), request, (short) version);
        return ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array();
    }

    private void run(int port, byte[] request, int requests, Manner manner) {
        try {
            switch (manner) {
                case STALLS ->
                        connect(port)
                                .getOutputStream()
                                .write(request, 0, Math.min(1_000, request.length / 2));
                case ABANDONS -> {
                    for (int i = 0; i < requests; i++) {
                        try (Socket socket = connect(port)) {
                            socket.getOutputStream().write(request);
                            socket.getInputStream().readNBytes(1);
                        }
                    }
                }
                case NEVER_READS -> send(connect(port), request, requests);
                case COMPLETES -> {
                    Socket socket = connect(port);
                    // A throttled client has responses to read long before it can finish writing.
                    Thread.startVirtualThread(() -> send(socket, request, requests));
                    var in = new DataInputStream(socket.getInputStream());
                    for (int i = 0; i < requests; i++) {
                        in.skipNBytes(in.readInt());
                        responses.incrementAndGet();
                    }
                }
            }
        } catch (IOException disconnected) {
            // The broker may disconnect these clients, and so does closing the crowd.
        }
    }

    private static void send(Socket socket, byte[] request, int requests) {
        try {
            for (int i = 0; i < requests; i++) {
                socket.getOutputStream().write(request);
            }
        } catch (IOException disconnected) {
            // As in run.
        }
    }

    private Socket connect(int port) throws IOException {
        var socket = new Socket();
        sockets.add(socket);
        if (isClosed) {
            socket.close();
        }
        // Small buffers keep the backlog in the broker instead of the kernel.
        socket.setReceiveBufferSize(16 * 1024);
        socket.setSendBufferSize(128 * 1024);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        return socket;
    }

    /**
     * Closes with a reset. An ordinary close waits in the client's kernel behind the requests that
     * a throttled connection has not read, so the broker would not see it for minutes.
     */
    Crowd resettingIf(boolean isThrottled) {
        resets = isThrottled;
        return this;
    }

    int responses() {
        return responses.get();
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        for (Socket socket : sockets) {
            try {
                socket.setSoLinger(resets, 0);
            } catch (SocketException closed) {
                // Its client has finished.
            }
            socket.close();
        }
    }
}
