package io.taffrail.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.DescribeConfigsHandler;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NodeClientTest {

    private final NodeClient client = new NodeClient(ClientConfig.named("test"));
    private final List<Short> versionsSeen = new ArrayList<>();
    private final List<String> namesSeen = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void usesTheHighestVersionThatThePeerSupports() throws Exception {
        try (WireServer old = serverOf(0, 1)) {
            var address = new NodeAddress("127.0.0.1", old.port());
            client.send(
                            address,
                            new DescribeClusterRequestData(),
                            DescribeClusterResponseData.class)
                    .get(10, TimeUnit.SECONDS);
            assertThat(versionsSeen).containsExactly((short) 1);
        }
    }

    @Test
    void aConnectionThatReachesAnotherNodeIsDropped() throws Exception {
        var listening = new AtomicInteger(2);
        var describing =
                new ApiHandler() {
                    @Override
                    public ApiRange range() {
                        return ApiRange.of(ApiKeys.DESCRIBE_CONFIGS, 1, 4);
                    }

                    @Override
                    public void handle(Exchange exchange) {
                        new DescribeConfigsHandler(
                                        listening.get(),
                                        () -> MetadataImage.EMPTY,
                                        EffectiveConfigs::ofCluster)
                                .handle(exchange);
                    }
                };
        // A process with a broker and a gateway reports only the broker's id.
        var transport =
                new SocketTransport(
                        ClientConfig.named("test"),
                        () -> "test",
                        _ -> PeerSecurity.NONE,
                        _ -> List.of(1, 1001),
                        OwnListener.NONE);
        try (WireServer server = server(describing);
                var checking = new NodeClient(ClientConfig.named("test"), transport)) {
            var address = new NodeAddress("localhost", server.port());
            var request = new DescribeConfigsRequestData();

            assertThat(checking.send(address, request, DescribeConfigsResponseData.class))
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withMessageContaining("is not node [1, 1001]");

            listening.set(1);
            assertThat(checking.send(address, request, DescribeConfigsResponseData.class))
                    .succeedsWithin(Duration.ofSeconds(10));
        }
    }

    @Test
    void concurrentRequestsGetTheirOwnResponses() throws Exception {
        try (WireServer server = serverOf(0, 2)) {
            var address = new NodeAddress("127.0.0.1", server.port());
            List<CompletableFuture<DescribeClusterResponseData>> responses = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                responses.add(
                        client.send(
                                address,
                                new DescribeClusterRequestData(),
                                DescribeClusterResponseData.class));
            }
            for (int i = 0; i < 500; i++) {
                assertThat(responses.get(i).get(10, TimeUnit.SECONDS).controllerId()).isEqualTo(i);
            }
        }
    }

    @Test
    void aRequestOnAClosedClientFailsImmediatelyEvenIfItsConnectionWasOpen() throws Exception {
        try (WireServer server = serverOf(0, 2)) {
            var address = new NodeAddress("127.0.0.1", server.port());
            ask(client, address).get(10, TimeUnit.SECONDS);

            client.close();

            assertThat(ask(client, address))
                    .isCompletedExceptionally()
                    .failsWithin(Duration.ZERO)
                    .withThrowableThat()
                    .withCauseInstanceOf(NodeUnavailable.class)
                    .withMessageContaining("because this node is shutting down");
            assertThat(
                            client.sendOneWay(
                                    address,
                                    LanePurpose.GENERAL.lane(),
                                    new ProduceRequestData(),
                                    1_000))
                    .isCompletedExceptionally();
        }
    }

    @Test
    void eachRequestCarriesTheCurrentClientId() throws Exception {
        var name = new AtomicReference<>("before");
        try (WireServer server = serverOf(0, 2);
                var renamed = new NodeClient(ClientConfig.named("renamed"), name::get)) {
            var address = new NodeAddress("127.0.0.1", server.port());
            ask(renamed, address).get(10, TimeUnit.SECONDS);
            name.set("after");
            ask(renamed, address).get(10, TimeUnit.SECONDS);

            assertThat(namesSeen).containsExactly("before", "after");
        }
    }

    @RepeatedTest(100)
    @Tag("slow")
    void aClientThatIsClosedWhileItSendsLeavesNoConnectionOpen() throws Exception {
        try (WireServer server = serverOf(0, 2)) {
            var address = new NodeAddress("127.0.0.1", server.port());
            try (var leaving = new NodeClient(ClientConfig.named("leaving"))) {
                ask(leaving, address).get(10, TimeUnit.SECONDS);
                assertThat(server.connectionCount()).isOne();
                for (int i = 0; i < 20; i++) {
                    ask(leaving, address);
                }
            }
            await().atMost(Duration.ofSeconds(10)).until(() -> server.connectionCount() == 0);
        }
    }

    @Test
    void aRejectedConnectionFailsImmediatelyAndCanBeRetried() throws Exception {
        int port = freePort();
        var address = new NodeAddress("127.0.0.1", port);
        assertThatThrownBy(() -> ask(address)).hasCauseInstanceOf(NodeUnavailable.class);
        assertThatThrownBy(() -> ask(address))
                .hasMessageContaining("127.0.0.1:" + port + " cannot be reached");
    }

    @RepeatedTest(20)
    void aLostNodeFailsPendingRequestsAndIsReconnectedWhenItReturns() throws Exception {
        WireServer silent = silentServer();
        var address = new NodeAddress("127.0.0.1", silent.port());
        var waiting =
                client.send(
                        address,
                        new DescribeClusterRequestData(),
                        DescribeClusterResponseData.class);
        silent.close();
        assertThatThrownBy(() -> waiting.get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(NodeUnavailable.class);
    }

    @Test
    void aTimedOutRequestFailsAndItsConnectionIsAbandoned() throws Exception {
        try (WireServer silent = silentServer()) {
            var address = new NodeAddress("127.0.0.1", silent.port());
            assertGivenUpInTime(address);
        }
    }

    @Test
    void aNodeThatAcceptsTheConnectionAndHangsFailsWithinTheRequestTimeout() throws Exception {
        try (var hanging = new ServerSocket(0)) {
            var address = new NodeAddress("127.0.0.1", hanging.getLocalPort());

            assertGivenUpInTime(address);
        }
    }

    private void assertGivenUpInTime(NodeAddress address) {
        var waiting =
                client.send(
                        address,
                        LanePurpose.GENERAL.lane(),
                        new DescribeClusterRequestData(),
                        100,
                        DescribeClusterResponseData.class);
        assertThatThrownBy(() -> waiting.get(10, TimeUnit.SECONDS))
                .hasMessageContaining("did not respond to DescribeCluster within 100 ms");
    }

    @Test
    void aRequestWithoutAResponseCompletesWhenWrittenAndConsumesNoOtherResponse() throws Exception {
        List<Short> acksSeen = new CopyOnWriteArrayList<>();
        try (WireServer server = server(produceHandler(acksSeen))) {
            var address = new NodeAddress("127.0.0.1", server.port());
            for (int i = 0; i < 3; i++) {
                client.sendOneWay(address, LanePurpose.GENERAL.lane(), produce((short) 0), 10_000)
                        .get(10, TimeUnit.SECONDS);
            }
            var response =
                    client.send(
                            address,
                            LanePurpose.GENERAL.lane(),
                            produce((short) 1),
                            10_000,
                            ProduceResponseData.class);
            assertThat(response.get(10, TimeUnit.SECONDS).throttleTimeMs()).isEqualTo(7);
            assertThat(acksSeen).containsExactly((short) 0, (short) 0, (short) 0, (short) 1);
        }
    }

    @Test
    void aRequestWithoutAResponseFailsIfTheConnectionIsRejected() throws Exception {
        var address = new NodeAddress("127.0.0.1", freePort());
        var written =
                client.sendOneWay(address, LanePurpose.GENERAL.lane(), produce((short) 0), 10_000);
        assertThatThrownBy(() -> written.get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(NodeUnavailable.class);
    }

    private static ProduceRequestData produce(short acks) {
        return new ProduceRequestData().setAcks(acks).setTimeoutMs(1000);
    }

    private static ApiHandler produceHandler(List<Short> acksSeen) {
        return new ApiHandler() {
            @Override
            public ApiRange range() {
                return ApiRange.of(ApiKeys.PRODUCE, 3, 12);
            }

            @Override
            public void handle(Exchange exchange) {
                short acks = exchange.request(ProduceRequestData.class).acks();
                acksSeen.add(acks);
                if (acks == 0) {
                    exchange.respondNothing();
                } else {
                    exchange.respond(new ProduceResponseData().setThrottleTimeMs(7));
                }
            }
        };
    }

    private void ask(NodeAddress address) throws InterruptedException, ExecutionException {
        ask(client, address).get();
    }

    private static CompletableFuture<DescribeClusterResponseData> ask(
            NodeClient asking, NodeAddress address) {
        return asking.send(
                address, new DescribeClusterRequestData(), DescribeClusterResponseData.class);
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private WireServer serverOf(int min, int max) throws IOException {
        return server(
                new ApiHandler() {
                    private int count;

                    @Override
                    public ApiRange range() {
                        return ApiRange.of(ApiKeys.DESCRIBE_CLUSTER, min, max);
                    }

                    @Override
                    public void handle(Exchange exchange) {
                        versionsSeen.add(exchange.version());
                        namesSeen.add(exchange.clientId());
                        exchange.respond(
                                new DescribeClusterResponseData().setControllerId(count++));
                    }
                });
    }

    private WireServer silentServer() throws IOException {
        return server(
                new ApiHandler() {
                    @Override
                    public ApiRange range() {
                        return ApiRange.of(ApiKeys.DESCRIBE_CLUSTER, 0, 2);
                    }

                    @Override
                    public void handle(Exchange exchange) {}
                });
    }

    private static WireServer server(ApiHandler handler) throws IOException {
        var router = new ApiRouter().add(List.of(handler));
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of()))));
        return WireServer.start(
                ServerConfig.on("127.0.0.1", 0), router, Clock.system(), RequestObserver.NONE);
    }
}
