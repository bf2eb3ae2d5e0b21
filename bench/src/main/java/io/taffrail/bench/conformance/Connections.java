package io.taffrail.bench.conformance;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Sends single requests in a chosen version, without a client's retries and state. */
final class Connections implements AutoCloseable {

    private static final int TIMEOUT_MS = 60_000;

    private final Map<String, Socket> sockets = new HashMap<>();
    private int correlationId;

    AbstractResponse send(Node node, ApiMessage request, int version) {
        var header =
                new RequestHeader(
                        ApiKeys.forId(request.apiKey()),
                        (short) version,
                        "conformance",
                        ++correlationId);
        ByteBuffer body =
                RequestUtils.serialize(
                        header.data(), header.headerVersion(), request, (short) version);
        byte[] frame =
                ByteBuffer.allocate(Integer.BYTES + body.remaining())
                        .putInt(body.remaining())
                        .put(body)
                        .array();
        try {
            Socket socket = socket(node);
            socket.getOutputStream().write(frame);
            var in = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(
                    ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
        } catch (IOException e) {
            throw new UncheckedIOException(header + " to " + node, e);
        }
    }

    private Socket socket(Node node) throws IOException {
        String address = node.host() + ":" + node.port();
        Socket socket = sockets.get(address);
        if (socket == null) {
            socket = new Socket(node.host(), node.port());
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            sockets.put(address, socket);
        }
        return socket;
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets.values()) {
            socket.close();
        }
    }
}
