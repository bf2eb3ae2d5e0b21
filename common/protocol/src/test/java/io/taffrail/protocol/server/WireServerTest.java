package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.NodeMemory.Use;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class WireServerTest {

    private static final int HEARTBEAT = 12;
    private static final int PRODUCE = 0;
    private static final int API_VERSIONS = 18;

    private final Echo.Held held = new Echo.Held();
    private final NodeMemory memory = new NodeMemory(64 << 20, 32 << 20);
    private volatile Long stoppedAtNs;
    private WireServer server;

    @BeforeEach
    void start() throws IOException {
        var router = new ApiRouter();
        router.add(List.of(new Echo.Immediate(), held));
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of()))));
        var config =
                new ServerConfig(
                        "127.0.0.1", 0, 1, 4 << 20, 1 << 20, 1 << 20, 32, memory, 5, 60_000);
        Clock clock =
                new Clock() {
                    @Override
                    public long nowMs() {
                        return Clock.system().nowMs();
                    }

                    @Override
                    public long nanoTime() {
                        return stoppedAtNs == null ? Clock.system().nanoTime() : stoppedAtNs;
                    }
                };
        server = WireServer.start(config, router, clock, RequestObserver.NONE);
    }

    @AfterEach
    void stop() {
        server.close();
        assertThat(Use.values()).allMatch(use -> memory.pool(use).takenBytes() == 0);
    }

    @Test
    void responsesAreSentInRequestOrderEvenIfALaterOneCompletesFirst() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            client.send(heartbeat(2));
            client.send(heartbeat(3));
            await().until(() -> held.exchanges.size() == 1);
            assertThat(client.receiveWithin(200)).isNull();
            held.respondAll();
            assertThat(client.receive().getInt()).isEqualTo(1);
            assertThat(client.receive().getInt()).isEqualTo(2);
            assertThat(client.receive().getInt()).isEqualTo(3);
        }
    }

    @Test
    void anAsynchronousFailureClosesTheWaitingConnection() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            await().until(() -> held.exchanges.size() == 1);
            Exchange requested = held.exchanges.remove();
            Runnable broken =
                    () -> {
                        throw new IllegalStateException("broken on purpose");
                    };
            requested.executor().execute(() -> requested.attempt(broken));
            assertThatThrownBy(client::receive).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void onlyConnectionsWithAStuckRequestAreClosed() throws IOException {
        try (var stuck = new Client(server.port());
                var other = new Client(server.port())) {
            stuck.send(produce(1));
            other.send(produce(2));
            await().until(() -> held.exchanges.size() == 2);

            server.closeWaiting(request -> request.correlationId() == 1);

            assertThatThrownBy(stuck::receive).isInstanceOf(EOFException.class);
            held.respondAll();
            assertThat(other.receive().getInt()).isEqualTo(2);
        }
    }

    @Test
    void aClientAtTheWrongNodeIsDisconnectedAfterAResponse() throws IOException {
        var topic = new ProduceResponseData.TopicProduceResponse().setName("t");
        topic.partitionResponses()
                .add(
                        new ProduceResponseData.PartitionProduceResponse()
                                .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));
        var redirection = new ProduceResponseData();
        redirection.responses().add(topic);
        long startNs = Clock.system().nanoTime();
        try (var client = new Client(server.port())) {
            for (int id = 0; id <= 5; id++) {
                stoppedAtNs = startNs + id * 3_000_000_000L;
                client.send(produce(id));
                await().until(() -> !held.exchanges.isEmpty());
                held.exchanges.remove().respond(redirection);
                assertThat(client.receive().getInt()).isEqualTo(id);
            }
            assertThatThrownBy(client::receive).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void aRequestKnowsItsListener() throws IOException {
        int hostPort = server.listen("HOST", "127.0.0.1", 0);
        try (var near = new Client(server.port());
                var far = new Client(hostPort)) {
            near.send(produce(1));
            await().until(() -> held.exchanges.size() == 1);
            far.send(produce(2));
            await().until(() -> held.exchanges.size() == 2);

            assertThat(held.exchanges)
                    .extracting(Exchange::listener)
                    .containsExactly("KAFKA", "HOST");

            held.respondAll();
            assertThat(far.receive().getInt()).isEqualTo(2);
        }
    }

    @Test
    void aFinalResponseFollowsTheEarlierOnesAndClosesTheConnection() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            client.send(produce(2));
            client.send(produce(3));
            await().until(() -> held.exchanges.size() == 3);
            List.copyOf(held.exchanges).get(1).respondLast(new ProduceResponseData());
            assertThat(client.receiveWithin(200)).isNull();
            held.respondAll();
            assertThat(client.receive().getInt()).isEqualTo(1);
            assertThat(client.receive().getInt()).isEqualTo(2);
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aFinalResponseInAnotherVersionClosesTheConnectionToo() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            await().until(() -> held.exchanges.size() == 1);
            Exchange requested = held.exchanges.remove();
            requested
                    .translated(
                            requested.version(),
                            new ProduceRequestData(),
                            response -> requested.respond((ProduceResponseData) response))
                    .respondLast(new ProduceResponseData());
            assertThat(client.receive().getInt()).isEqualTo(1);
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aRequestThatFollowsAResponseWasNotSentBeforeIt() throws IOException {
        try (var client = new Client(server.port())) {
            long beforeNs = Clock.system().nanoTime();
            client.send(heartbeat(1));
            client.receive();
            client.send(produce(2));
            await().until(() -> held.exchanges.size() == 1);
            assertThat(held.exchanges.element().sentAfterNs() - beforeNs).isPositive();
        }
    }

    @Test
    void aFirstRequestMayHaveWaitedToBeAccepted() throws IOException {
        long beforeNs = Clock.system().nanoTime();
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            await().until(() -> held.exchanges.size() == 1);
            assertThat(held.exchanges.element().sentAfterNs() - beforeNs).isNegative();
        }
    }

    @Test
    void aListenerWhosePortIsInUseClosesTheOthersAndIsNamed() {
        int taken = server.port();

        assertThatThrownBy(() -> server.listen("HOST", "127.0.0.1", taken))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen on 127.0.0.1:" + taken);
        assertThatThrownBy(() -> new Client(taken).close()).isInstanceOf(IOException.class);
    }

    @Test
    void aResponseAfterTheServerHasClosedIsHarmless() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            await().until(() -> held.exchanges.size() == 1);
            server.close();
            assertThatCode(held::respondAll).doesNotThrowAnyException();
        }
    }

    @Test
    void anUnknownApiKeyClosesThatConnectionAndNoOther() throws IOException {
        try (var bystander = new Client(server.port());
                var client = new Client(server.port())) {
            bystander.send(heartbeat(1));
            assertThat(bystander.receive().getInt()).isEqualTo(1);
            client.send(header(9_999, 0, 1).flip());
            assertThat(client.isClosedByPeer()).isTrue();
            bystander.send(heartbeat(2));
            assertThat(bystander.receive().getInt()).isEqualTo(2);
        }
    }

    @Test
    void anUnknownVersionClosesTheConnectionExceptForApiVersions() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(header(HEARTBEAT, 99, 1).flip());
            assertThat(client.isClosedByPeer()).isTrue();
        }
        try (var client = new Client(server.port())) {
            client.send(header(API_VERSIONS, 99, 5).flip());
            ByteBuffer result = client.receive();
            assertThat(result.getInt()).isEqualTo(5);
            var response = (ApiVersionsResponseData) ApiMessageType.API_VERSIONS.newResponse();
            response.read(new ByteBufferAccessor(result), (short) 0);
            assertThat(response.errorCode()).isEqualTo((short) 35);
            assertThat(response.apiKeys())
                    .extracting(api -> (int) api.apiKey())
                    .contains(PRODUCE, HEARTBEAT, API_VERSIONS);
        }
    }

    @Test
    void aControlRequestAboveItsLimitIsRejectedAndAProduceOfThatSizeIsNot() throws IOException {
        try (var client = new Client(server.port())) {
            ByteBuffer large = ByteBuffer.allocate((1 << 20) + 100);
            large.put(header(HEARTBEAT, 0, 1).flip());
            client.send(large.clear());
            assertThat(client.isClosedByPeer()).isTrue();
        }
        try (var client = new Client(server.port())) {
            client.send(produceWithRecords(2, (1 << 20) + 100));
            await().until(() -> held.exchanges.size() == 1);
            held.respondAll();
            assertThat(client.receive().getInt()).isEqualTo(2);
        }
    }

    @Test
    void aClientThatPipelinesWithoutReadingIsNoLongerReadFrom() throws IOException {
        try (var client = new Client(server.port())) {
            // A connection is limited to 32 requests in flight here.
            for (int i = 0; i < 500; i++) {
                client.send(produce(i));
            }
            await().until(() -> held.exchanges.size() >= 32);
            assertThat(held.exchanges.size()).isLessThan(200);
            int responded = 0;
            while (responded < 500) {
                held.respondAll();
                ByteBuffer response = client.receiveWithin(50);
                if (response != null) {
                    assertThat(response.getInt()).isEqualTo(responded);
                    responded++;
                }
            }
            assertThat(server.heldRequestBytes()).isZero();
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The round-trip time comes from epoll")
    void wideRequestsOfAJavaProducerRunOneAtATime() throws IOException {
        try (var client = new Client(server.port())) {
            // v3: no client id, no tags, the software's name and version, no tags
            client.send(
                    header(18, 3, 0)
                            .putShort((short) -1)
                            .put(
                                    "\0\22apache-kafka-java\0021\0"
                                            .getBytes(StandardCharsets.US_ASCII))
                            .flip());
            assertThat(client.receive().getInt()).isZero();
            client.send(produceToPartitions(1, 410));
            client.send(produceToPartitions(2, 410));
            for (int id = 1; id <= 2; id++) {
                await().until(() -> !held.exchanges.isEmpty());
                assertThat(client.receiveWithin(100)).isNull();
                assertThat(held.exchanges).hasSize(1);
                held.exchanges.remove().respond(new ProduceResponseData());
                assertThat(client.receive().getInt()).isEqualTo(id);
            }
        }
    }

    @Test
    void pendingRequestsOfAClosedConnectionReleaseTheirMemory() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            await().until(() -> server.heldRequestBytes() > 0);
        }
        await().until(() -> server.heldRequestBytes() == 0);
        held.respondAll();
        assertThat(server.heldRequestBytes()).isZero();
    }

    @Test
    void aLargeRequestWaitsForMemoryWhileSmallerOnesAndHeartbeatsPass() throws IOException {
        // The pool for large requests has 4 MB, and a partial request may take 512 KB.
        try (var first = new Client(server.port());
                var second = new Client(server.port());
                var small = new Client(server.port())) {
            first.sendPart(3 << 20, produce(1), 1 << 20);
            first.sendRest();
            await().until(() -> held.exchanges.size() == 1);
            second.sendPart(3 << 20, produce(2), 530_000);
            await().until(() -> memory.pool(Use.PRODUCE_LARGE).waitingCount() == 1);

            small.send(heartbeat(3));
            assertThat(small.receive().getInt()).isEqualTo(3);
            small.sendPart(500_000, produce(4), 1_000);
            small.sendRest();
            await().until(() -> held.exchanges.size() == 2);

            held.respondAll();
            second.sendRest();
            await().until(() -> held.exchanges.size() == 1);
            held.respondAll();
            assertThat(first.receive().getInt()).isEqualTo(1);
            assertThat(second.receive().getInt()).isEqualTo(2);
        }
    }

    @Test
    void aClientThatStallsInsideARequestIsDisconnectedWhenAnotherWaits() throws IOException {
        try (var stalled = new Client(server.port());
                var waiting = new Client(server.port())) {
            // More than a partial request may take, so both reserve their whole length.
            stalled.sendPart(2 << 20, produce(1), 530_000);
            await().until(() -> memory.pool(Use.PRODUCE_MEDIUM).takenBytes() > 0);
            waiting.sendPart(2 << 20, produce(2), 530_000);

            assertThat(stalled.isClosedByPeer()).isTrue();
            waiting.sendRest();
            await().until(() -> held.exchanges.size() == 1);
        }
    }

    @Test
    void aBarelyStartedRequestReservesLittleAndDelaysNoOther() throws IOException {
        try (var slow = new Client(server.port());
                var fast = new Client(server.port())) {
            slow.sendPart(2 << 20, produce(1), 1_000);
            await().until(() -> memory.pool(Use.PARTIAL_REQUESTS).takenBytes() > 0);
            assertThat(memory.pool(Use.PARTIAL_REQUESTS).takenBytes()).isLessThan(20_000);
            assertThat(memory.pool(Use.PRODUCE_MEDIUM).takenBytes()).isZero();

            fast.sendPart(2 << 20, produce(2), 1_000);
            fast.sendRest();
            await().until(() -> held.exchanges.size() == 1);
            held.respondAll();
            slow.sendRest();
            await().until(() -> held.exchanges.size() == 1);
        }
    }

    @Test
    void aFrameStaysReservedWhileItsHandlerUsesItAfterADisconnect() throws IOException {
        try (var client = new Client(server.port())) {
            client.sendPart(500_000, produce(1), 1_000);
            client.sendRest();
            await().until(() -> held.exchanges.size() == 1);
            held.exchanges.element().frame().retain();
        }
        await().until(() -> server.heldRequestBytes() == 0);
        assertThat(memory.pool(Use.PRODUCE_MEDIUM).takenBytes()).isEqualTo(500_000);

        held.exchanges.element().frame().release();
    }

    @Test
    void aRequestOfAnotherKindWaitsForTheResponseBeforeItAndHoldsNoMemory() throws IOException {
        try (var client = new Client(server.port())) {
            client.send(produce(1));
            client.send(heartbeat(2));
            client.sendPart(20_000, produce(3), 1_000);
            client.sendRest();
            await().until(() -> held.exchanges.size() == 1);
            assertThat(client.receiveWithin(200)).isNull();
            assertThat(held.exchanges).hasSize(1);
            assertThat(memory.pool(Use.PRODUCE_SMALL).takenBytes()).isZero();

            held.respondAll();
            await().until(() -> held.exchanges.size() == 1);
        }
    }

    @Test
    void writesWithoutAcknowledgementThatPrecedeADisconnectAreAllHandled() throws IOException {
        // The requests have to wait for memory beyond the disconnect.
        SharedPool pool = memory.pool(Use.PRODUCE_SMALL);
        pool.add(pool.bytesMax());
        try (var client = new Client(server.port())) {
            // Three times the requests that a connection may have in flight.
            for (int i = 0; i < 100; i++) {
                ByteBuffer request = produce(i);
                request.putShort(request.limit() - 10, (short) 0);
                client.sendPart(i == 0 ? 10_000 : 100, request, 10);
                client.sendRest();
            }
        }
        await().until(() -> pool.waitingCount() == 1);
        pool.release(pool.bytesMax());

        var handled = new AtomicInteger();
        await().until(() -> {
            for (Exchange each = held.exchanges.poll();
                    each != null;
                    each = held.exchanges.poll()) {
                handled.incrementAndGet();
                each.respondNothing();
            }
            return handled.get() == 100;
        });
        await().until(() -> server.connectionCount() == 0);
    }

    @Test
    void beyondTheLimitOnlyNodesConnectHoweverManyClientsWait() throws IOException {
        List<Client> clients = new ArrayList<>();
        try (var node = new NodeClient(ClientConfig.named("broker-2"))) {
            for (int i = 0; i < 5; i++) {
                clients.add(new Client(server.port()));
                clients.getLast().send(heartbeat(i));
                clients.getLast().receive();
            }
            try (var sixth = new Client(server.port())) {
                sixth.send(heartbeat(6));
                assertThat(sixth.isClosedByPeer()).isTrue();
            }
            // These send nothing, and outnumber the connections reserved for nodes.
            for (int i = 0; i < 100; i++) {
                clients.add(new Client(server.port()));
            }

            node.send(
                            new NodeAddress("127.0.0.1", server.port()),
                            new HeartbeatRequestData(),
                            HeartbeatResponseData.class)
                    .join();
            assertThat(server.connectionCount()).isLessThanOrEqualTo(5 + 64);
            assertThat(clients.get(5).isClosedByPeer()).isTrue();
        } finally {
            for (Client client : clients) {
                client.close();
            }
        }
    }

    @Test
    void randomFramesNeverAffectOtherConnections() throws IOException {
        var random = new Random(11);
        try (var bystander = new Client(server.port())) {
            for (int i = 0; i < 300; i++) {
                try (var client = new Client(server.port())) {
                    byte[] noise = new byte[8 + random.nextInt(400)];
                    random.nextBytes(noise);
                    client.send(ByteBuffer.wrap(noise));
                } catch (IOException closedWhileWriting) {
                    // The server may reject the frame before all of it is sent.
                }
                bystander.send(heartbeat(i));
                assertThat(bystander.receive().getInt()).isEqualTo(i);
                await().pollInterval(Duration.ofMillis(1))
                        .until(() -> server.connectionCount() <= 2);
            }
        }
        await().until(() -> server.heldRequestBytes() == 0);
    }

    private static ByteBuffer header(int key, int version, int correlationId) {
        return ByteBuffer.allocate(64)
                .putShort((short) key)
                .putShort((short) version)
                .putInt(correlationId);
    }

    private static ByteBuffer heartbeat(int correlationId) {
        ByteBuffer frame = header(HEARTBEAT, 0, correlationId).putShort((short) -1);
        frame.putShort((short) 1).put((byte) 'g').putInt(1).putShort((short) 1).put((byte) 'm');
        return frame.flip();
    }

    private static ByteBuffer produce(int correlationId) {
        // v3: no transactional id, acks, timeout, no topics
        return header(PRODUCE, 3, correlationId)
                .putShort((short) -1)
                .putShort((short) -1)
                .putShort((short) -1)
                .putInt(1_000)
                .putInt(0)
                .flip();
    }

    private static ByteBuffer produceWithRecords(int correlationId, int recordBytes) {
        ByteBuffer empty = produce(correlationId);
        ByteBuffer request = ByteBuffer.allocate(recordBytes + 100);
        // Replaces the count of topics: one topic "t" with partition 0.
        request.put(empty.limit(empty.limit() - Integer.BYTES));
        request.putInt(1).putShort((short) 1).put((byte) 't').putInt(1).putInt(0);
        return request.putInt(recordBytes).put(new byte[recordBytes]).flip();
    }

    private static ByteBuffer produceToPartitions(int correlationId, int partitions) {
        ByteBuffer empty = produce(correlationId);
        ByteBuffer request = ByteBuffer.allocate(8 * partitions + 100);
        request.put(empty.limit(empty.limit() - Integer.BYTES));
        request.putInt(1).putShort((short) 1).put((byte) 't').putInt(partitions);
        for (int partition = 0; partition < partitions; partition++) {
            request.putInt(partition).putInt(0);
        }
        return request.flip();
    }

    /** A client that writes exactly the given bytes. */
    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final DataOutputStream out;
        private final DataInputStream in;
        private byte[] rest = {};

        Client(int port) throws IOException {
            socket = new Socket("127.0.0.1", port);
            socket.setTcpNoDelay(true);
            out = new DataOutputStream(socket.getOutputStream());
            in = new DataInputStream(socket.getInputStream());
        }

        void send(ByteBuffer body) throws IOException {
            byte[] frame = new byte[4 + body.remaining()];
            ByteBuffer.wrap(frame).putInt(body.remaining()).put(body);
            out.write(frame);
            out.flush();
        }

        /** Starts a frame that is padded to the length, and sends only a part of it. */
        void sendPart(int length, ByteBuffer body, int partBytes) throws IOException {
            byte[] frame = new byte[4 + length];
            ByteBuffer.wrap(frame).putInt(length).put(body);
            out.write(frame, 0, partBytes);
            out.flush();
            rest = Arrays.copyOfRange(frame, partBytes, frame.length);
        }

        void sendRest() throws IOException {
            out.write(rest);
            out.flush();
        }

        ByteBuffer receive() throws IOException {
            socket.setSoTimeout(10_000);
            byte[] body = new byte[in.readInt()];
            in.readFully(body);
            return ByteBuffer.wrap(body);
        }

        ByteBuffer receiveWithin(int waitMs) throws IOException {
            socket.setSoTimeout(waitMs);
            try {
                byte[] body = new byte[in.readInt()];
                in.readFully(body);
                return ByteBuffer.wrap(body);
            } catch (SocketTimeoutException none) {
                return null;
            }
        }

        boolean isClosedByPeer() throws IOException {
            socket.setSoTimeout(10_000);
            try {
                return in.read() == -1;
            } catch (java.net.SocketException reset) {
                return true;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
