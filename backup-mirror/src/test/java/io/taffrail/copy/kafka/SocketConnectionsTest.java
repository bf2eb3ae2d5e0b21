package io.taffrail.copy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.client.NodeAddress;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which sockets are used again, against a node whose machine can be replaced without notice. */
class SocketConnectionsTest {

    private static final short VERSION = 1;

    private final AtomicLong nowMs = new AtomicLong();
    private final AtomicInteger machine = new AtomicInteger(1);
    private final AtomicInteger accepted = new AtomicInteger();
    private ServerSocket server;
    private NodeAddress node;
    private SocketConnections connections;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        node = new NodeAddress("127.0.0.1", server.getLocalPort());
        Thread.startVirtualThread(this::accept);
        var settings = new Properties();
        settings.put("bootstrap.servers", node.toString());
        connections = new SocketConnections(settings, "test", nowMs::get);
    }

    @AfterEach
    void stop() throws IOException {
        connections.close();
        server.close();
    }

    @Test
    void aSocketInRegularUseIsKept() throws IOException {
        for (int i = 0; i < 5; i++) {
            assertThat(respondingMachine()).isEqualTo(1);
            nowMs.addAndGet(20_000);
        }

        assertThat(accepted).hasValue(1);
    }

    @Test
    void aSocketThatWasUnusedDuringAnotherThreadsTimeoutIsReplaced() throws IOException {
        assertThat(respondingMachine()).isEqualTo(1);

        machine.set(2);
        nowMs.addAndGet(45_000);

        assertThat(respondingMachine()).isEqualTo(2);
    }

    private int respondingMachine() throws IOException {
        return ((MetadataResponseData) connections.send(node, new MetadataRequestData(), VERSION))
                .controllerId();
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket socket = server.accept();
                accepted.incrementAndGet();
                int owner = machine.get();
                Thread.startVirtualThread(() -> serve(socket, owner));
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    private void serve(Socket socket, int owner) {
        try (socket) {
            var in = new DataInputStream(socket.getInputStream());
            var out = new DataOutputStream(socket.getOutputStream());
            while (!server.isClosed()) {
                in.skipNBytes(in.readInt());
                if (owner != machine.get()) {
                    // No response arrives within any timeout.
                    nowMs.addAndGet(3_600_000);
                    continue;
                }
                ByteBuffer body =
                        MessageUtil.toByteBufferAccessor(
                                        new MetadataResponseData().setControllerId(owner), VERSION)
                                .buffer();
                out.writeInt(Integer.BYTES + body.remaining());
                out.writeInt(0);
                out.write(body.array(), 0, body.remaining());
            }
        } catch (IOException e) {
            // The client has closed the socket.
        }
    }
}
