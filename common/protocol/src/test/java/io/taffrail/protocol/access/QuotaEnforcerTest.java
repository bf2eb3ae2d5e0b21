package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Quotas at a listener, with a clock that the test controls. */
class QuotaEnforcerTest {

    private static final long WORK_MS = 10;

    private final SetClock clock = new SetClock();
    private volatile AccessImage image = AccessImage.EMPTY;
    private final AtomicReference<Exchange> delegated = new AtomicReference<>();
    private WireServer server;

    @BeforeEach
    void start() throws IOException {
        var quotas = new ClientQuotas(() -> image);
        var router = new ApiRouter();
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of()))));
        router.add(
                QuotaEnforcer.wrap(
                        List.of(new Working(), new Fetching(), new Delegating()), quotas, clock));
        server =
                WireServer.start(
                        ServerConfig.on("127.0.0.1", 0), router, clock, RequestObserver.NONE);
        server.limitConnections(QuotaEnforcer.ofConnections(quotas, clock));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void newConnectionsShareTheConsumerQuotaOfTheirClient() throws Exception {
        limit(new QuotaEntity(null, "app", null), QuotaKey.CONSUMER_BYTE_RATE, 50_000);
        int bytes = 0;
        FetchResponseData last = null;
        for (int i = 0; i < 8; i++) {
            try (var client = new NodeClient(ClientConfig.named("app"))) {
                last =
                        client.send(
                                        new NodeAddress("127.0.0.1", server.port()),
                                        new FetchRequestData().setMaxBytes(400_000),
                                        FetchResponseData.class)
                                .get();
                bytes +=
                        last.responses().getFirst().partitions().getFirst().records().sizeInBytes();
            }
        }

        assertThat(bytes).isBetween(499_000, 502_000);
        assertThat(last.throttleTimeMs()).isPositive();
    }

    @Test
    void aClientIdLikeThatOfANodeDoesNotExemptAClient() throws IOException {
        limit(new QuotaEntity("ANONYMOUS", null, null), QuotaKey.REQUEST_PERCENTAGE, 0.0995);
        var header = new RequestHeader(ApiKeys.HEARTBEAT, (short) 3, "gateway-7", 1);
        ByteBuffer request =
                new HeartbeatRequest.Builder(new HeartbeatRequestData())
                        .build((short) 3)
                        .serializeWithHeader(header);
        try (var socket = new Socket("127.0.0.1", server.port())) {
            byte[] frame =
                    ByteBuffer.allocate(4 + request.remaining())
                            .putInt(request.remaining())
                            .put(request)
                            .array();
            socket.getOutputStream().write(frame);

            // After the length and the correlation id.
            assertThat(ByteBuffer.wrap(socket.getInputStream().readNBytes(12)).getInt(8))
                    .isEqualTo(50);
        }
    }

    @Test
    void aClientAboveItsQuotaGetsAThrottleTimeAndIsMutedUntilItEnds() {
        limit(new QuotaEntity("ANONYMOUS", null, null), QuotaKey.REQUEST_PERCENTAGE, 0.0995);
        try (var client = new NodeClient(ClientConfig.named("app"))) {
            assertThat(ask(client)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(50);

            CompletableFuture<Integer> second = ask(client);
            assertThat(second).failsWithin(Duration.ofMillis(200));
            clock.advance(50);
            assertThat(second).succeedsWithin(Duration.ofSeconds(10));
        }
    }

    @Test
    void workOnAnotherThreadCountsAndWaitingDoesNot() {
        limit(new QuotaEntity("ANONYMOUS", null, null), QuotaKey.REQUEST_PERCENTAGE, 0.0995);
        try (var client = new NodeClient(ClientConfig.named("app"))) {
            var response =
                    client.send(
                            new NodeAddress("127.0.0.1", server.port()),
                            new EndTxnRequestData(),
                            EndTxnResponseData.class);
            await().until(() -> delegated.get() != null);
            Exchange exchange = delegated.get();
            // The handler has returned once its event loop runs something else.
            CompletableFuture.runAsync(() -> {}, exchange.executor()).join();
            clock.advance(60_000);

            long startNs = exchange.quota().start();
            clock.advance(WORK_MS);
            exchange.quota().stop(startNs);
            exchange.respond(new EndTxnResponseData());

            assertThat(response.join().throttleTimeMs()).isEqualTo(50);
        }
    }

    @Test
    void forwardedRequestsAreCountedOnlyAtTheNodeThatReceivedThem() {
        limit(new QuotaEntity("ANONYMOUS", null, null), QuotaKey.REQUEST_PERCENTAGE, 0.01);
        try (var node = new NodeClient(ClientConfig.named("gateway-7@12"))) {
            assertThat(ask(node)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(0);
        }
    }

    @Test
    void aConnectionAboveTheLimitIsClosedUnlessItIsFromANode() {
        limit(new QuotaEntity(null, null, "127.0.0.1"), QuotaKey.CONNECTION_CREATION_RATE, 0.1);
        try (var first = new NodeClient(ClientConfig.named("first"));
                var second = new NodeClient(ClientConfig.named("second"));
                var node = new NodeClient(ClientConfig.named("broker-2"))) {
            assertThat(ask(first)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(0);
            assertThat(ask(second)).failsWithin(Duration.ofSeconds(10));
            await().until(() -> server.connectionCount() == 1);
            assertThat(ask(node)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(0);
        }
    }

    @Test
    void usageOfManyDistinctClientIdsIsTrackedWithinALimit() {
        limit(new QuotaEntity(null, "", null), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        var quotas = new ClientQuotas(() -> image);

        for (int i = 0; i < 30_000; i++) {
            quotas.count("alice", "client-" + i, QuotaKey.PRODUCER_BYTE_RATE, 1, 0);
        }
        assertThat(quotas.size()).isEqualTo(20_001);
        quotas.count("alice", "later", QuotaKey.PRODUCER_BYTE_RATE, 1, 11_000);
        assertThat(quotas.size()).isOne();
    }

    private void limit(QuotaEntity entity, QuotaKey key, double value) {
        image = image.with(entity, key.wireName(), value);
    }

    /** Returns the throttle time of the response. */
    private CompletableFuture<Integer> ask(NodeClient client) {
        return client.send(
                        new NodeAddress("127.0.0.1", server.port()),
                        new HeartbeatRequestData().setGroupId("shop").setMemberId("m"),
                        HeartbeatResponseData.class)
                .thenApply(HeartbeatResponseData::throttleTimeMs);
    }

    /** Takes some time for each request. */
    private final class Working implements ApiHandler {

        @Override
        public ApiRange range() {
            return ApiRange.of(ApiKeys.HEARTBEAT, 0, 4);
        }

        @Override
        public void handle(Exchange exchange) {
            clock.advance(WORK_MS);
            exchange.respond(new HeartbeatResponseData());
        }
    }

    /** Leaves its requests to the test's thread. */
    private final class Delegating implements ApiHandler {

        @Override
        public ApiRange range() {
            return ApiRange.of(ApiKeys.END_TXN, 0, 5);
        }

        @Override
        public void handle(Exchange exchange) {
            delegated.set(exchange);
        }
    }

    /** Returns as many bytes as the request and the quota allow, in batches of 1,000 or more. */
    private static final class Fetching implements ApiHandler {
        @Override
        public ApiRange range() {
            return ApiRange.of(ApiKeys.FETCH, 4, 12);
        }

        @Override
        public void handle(Exchange exchange) {
            int allowedBytes =
                    Math.min(
                            exchange.quota().fetchBytesLeft(),
                            exchange.request(FetchRequestData.class).maxBytes());
            int bytes = allowedBytes == 0 ? 0 : Math.max(1_000, allowedBytes);
            var data =
                    new PartitionData()
                            .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(bytes)));
            exchange.respond(
                    new FetchResponseData()
                            .setResponses(
                                    List.of(
                                            new FetchableTopicResponse()
                                                    .setTopic("t")
                                                    .setPartitions(List.of(data)))));
        }
    }

    private static final class SetClock implements Clock {

        private final AtomicLong ms = new AtomicLong(1_000_000);

        void advance(long byMs) {
            ms.addAndGet(byMs);
        }

        @Override
        public long nowMs() {
            return ms.get();
        }

        @Override
        public long nanoTime() {
            return ms.get() * 1_000_000;
        }
    }
}
