package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.security.NodeSecret;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.wire.RegionRecords;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's connections to the listener of its own process. */
class PipesTest extends SecuredListener {

    private final SharedListener shared = new SharedListener();
    private final Echo.Held held = new Echo.Held();
    private NodeAddress address;

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"})
    void aNodeAuthenticatesAndReadsRecordsFromAFile(String protocol) throws Exception {
        byte[] bytes = new byte[3_000_000];
        new Random(5).nextBytes(bytes);
        listen(encrypted(protocol));
        try (var segment = FileChannel.open(Files.write(directory.resolve("segment"), bytes));
                NodeClient node = ownNode(security)) {
            records = new RegionRecords(segment, 1_000, 2_900_000);

            assertThat(nameOf(node)).isEqualTo("Node:broker-7");
            var response =
                    node.send(address(), new FetchRequestData(), FetchResponseData.class)
                            .get(30, TimeUnit.SECONDS);

            var partition = response.responses().getFirst().partitions().getFirst();
            assertThat(((MemoryRecords) partition.records()).buffer())
                    .isEqualTo(ByteBuffer.wrap(bytes, 1_000, 2_900_000));
        }
        await().until(() -> observer.disconnected.get() == 1);
    }

    @Test
    void aPipeGrantsNoTrust() throws Exception {
        listen(encrypted("PLAINTEXT"));
        var other = new NodeTrust(NodeSecret.random(), null, false);
        try (var strange = new NodeSecurity(Map.of(), other, Clock.system(), () -> users);
                NodeClient node = ownNode(strange)) {
            assertThatThrownBy(() -> nameOf(node)).hasMessageContaining("node secret differs");
        }
    }

    @Test
    void oneThreadOfTheListenerHandlesARequestAndCompletesItsResponse() throws Exception {
        try (NodeClient node = holdingNode()) {
            var completer = produce(node, 0, 30_000).thenApply(_ -> Thread.currentThread());
            await().until(() -> held.exchanges.size() == 1);
            Exchange exchange = held.exchanges.element();
            var handler = CompletableFuture.supplyAsync(Thread::currentThread, exchange.executor());

            held.respondAll();

            assertThat(completer.get()).isSameAs(handler.get());
            assertThat(handler.get().getName()).startsWith("kafka-pipes");
            assertThat(exchange.peer().getAddress().getHostAddress()).isEqualTo("127.0.0.1");
        }
    }

    @Test
    void requestsBeyondTheLimitOfAConnectionWaitAndKeepTheirOrder() throws Exception {
        int limit = ServerConfig.on("", 0).connectionRequestsMax();
        try (NodeClient node = holdingNode()) {
            var responses =
                    IntStream.range(0, 3 * limit).mapToObj(i -> produce(node, i, 60_000)).toList();

            List<Integer> handled = new ArrayList<>();
            for (int round = 0; round < 3; round++) {
                await().until(() -> held.exchanges.size() == limit);
                held.exchanges.forEach(each -> handled.add(numberOf(each)));
                held.respondAll();
            }

            responses.getLast().get(30, TimeUnit.SECONDS);
            assertThat(handled).isEqualTo(IntStream.range(0, 3 * limit).boxed().toList());
        }
    }

    @Test
    void requestsThatFollowFromResponsesDoNotDeepenTheStack() throws Exception {
        try (NodeClient node = holdingNode()) {
            var done = new CompletableFuture<Void>();
            chain(node, 20_000, done);
            done.get(60, TimeUnit.SECONDS);
        }
    }

    private void chain(NodeClient node, int left, CompletableFuture<Void> done) {
        node.send(address(), new HeartbeatRequestData(), HeartbeatResponseData.class)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        done.completeExceptionally(failure);
                    } else if (left == 0) {
                        done.complete(null);
                    } else {
                        chain(node, left - 1, done);
                    }
                });
    }

    @Test
    void aTimeoutClosesBothEndsAndTheNextRequestReconnects() throws Exception {
        try (NodeClient node = holdingNode()) {
            assertThatThrownBy(produce(node, 0, 50)::join).hasMessageContaining("did not respond");

            await().until(() -> observer.disconnected.get() == 1 && server.heldRequestBytes() == 0);
            node.send(address(), new HeartbeatRequestData(), HeartbeatResponseData.class)
                    .get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void aWriteWithoutAResponseIsHandledAfterItsSenderHasClosed() throws Exception {
        try (NodeClient node = holdingNode()) {
            node.sendOneWay(address(), LanePurpose.ONE_WAY_PRODUCE.lane(), write(7), 30_000)
                    .get(30, TimeUnit.SECONDS);
        }
        await().until(() -> held.exchanges.size() == 1 && observer.disconnected.get() == 1);
    }

    @Test
    void closingTheListenerFailsPendingAndLaterRequests() throws Exception {
        try (NodeClient node = holdingNode()) {
            var pending = produce(node, 0, 600_000);
            await().until(() -> held.exchanges.size() == 1);

            server.close();
            server = null;

            assertThatThrownBy(() -> pending.get(30, TimeUnit.SECONDS))
                    .hasMessageContaining("closed the connection");
            assertThatThrownBy(() -> produce(node, 1, 600_000).get(30, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(NodeUnavailable.class);
        }
    }

    @Test
    void onlyAnAddressThatLeadsDirectlyToTheListenerIsItsOwn() {
        security = new NodeSecurity(Map.of(), NodeTrust.NONE, Clock.system(), () -> users);
        var loopback = new InetSocketAddress("127.0.0.1", 9092);
        var wildcard = new InetSocketAddress("0.0.0.0", 9092);

        assertThat(OwnAddress.resolve(new NodeAddress("localhost", 9092), loopback))
                .isEqualTo(loopback);
        assertThat(OwnAddress.resolve(new NodeAddress("localhost", 9093), loopback)).isNull();
        assertThat(OwnAddress.resolve(new NodeAddress("127.0.0.2", 9092), loopback)).isNull();
        assertThat(OwnAddress.resolve(new NodeAddress("192.0.2.77", 9092), wildcard)).isNull();
        assertThat(OwnAddress.resolve(new NodeAddress("::1", 9092), wildcard)).isNull();
    }

    @Override
    NodeAddress address() {
        return address;
    }

    private NodeClient holdingNode() throws IOException {
        security = new NodeSecurity(Map.of(), NodeTrust.NONE, Clock.system(), () -> users);
        var router = new ApiRouter();
        router.add(
                List.of(
                        new ApiVersionsHandler(router, 1, () -> MetadataImage.EMPTY),
                        new Echo.Immediate(),
                        held));
        server =
                WireServer.start(ServerConfig.on("127.0.0.1", 0), router, Clock.system(), observer);
        return ownNode(security);
    }

    private NodeClient ownNode(NodeSecurity with) {
        address = super.address();
        shared.offerPipes(server, address);
        assertThat(shared.pipesAt(address)).isNotNull();
        ClientConfig named = ClientConfig.named("broker-7");
        return new NodeClient(
                named, named::clientId, with, _ -> false, () -> MetadataImage.EMPTY, shared);
    }

    private CompletableFuture<ProduceResponseData> produce(
            NodeClient node, int number, long timeoutMs) {
        return node.send(
                address,
                LanePurpose.PRODUCE.lane(),
                write(number).setAcks((short) -1),
                timeoutMs,
                ProduceResponseData.class);
    }

    /** Large enough that the waiting requests do not fit into the pipe. */
    private static ProduceRequestData write(int number) {
        return new ProduceRequestData().setTimeoutMs(number).setTransactionalId("x".repeat(1_000));
    }

    private static int numberOf(Exchange exchange) {
        return exchange.request(ProduceRequestData.class).timeoutMs();
    }
}
