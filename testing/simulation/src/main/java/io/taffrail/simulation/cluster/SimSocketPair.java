package io.taffrail.simulation.cluster;

import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.NodeRequest;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.MemoryConnection;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.RequestUtils;
import org.jspecify.annotations.Nullable;

/**
 * One connection between two processes. After a lost message it delivers nothing more, and is reset
 * within a second. The server still reads the requests that were in flight when the client closed
 * it.
 */
final class SimSocketPair implements MemoryConnection.Client {

    private static final long MS = 1_000_000;
    private static final int RESET_NS_MAX = 1_000_000_000;

    private final SimNetwork network;
    private final SimTransport client;
    private final SimTransport server;
    private final MemoryConnection accepted;
    private final Deque<Pending> inFlight = new ArrayDeque<>();
    private long nextCheckNs = Long.MAX_VALUE;
    private boolean isBroken;
    private boolean isClosed;

    private record Pending(CompletableFuture<ApiMessage> response, long deadlineNs) {}

    SimSocketPair(
            SimNetwork network,
            SimTransport client,
            SimTransport server,
            MemoryConnection.Server listener) {
        this.network = network;
        this.client = client;
        this.server = server;
        var peer =
                InetSocketAddress.createUnresolved(Long.toString(network.random().nextLong()), 1);
        this.accepted = new MemoryConnection(listener, peer, nowNs(), this);
    }

    /** Whether the client knows that the connection has ended. */
    boolean isClosed() {
        return isClosed;
    }

    CompletableFuture<ApiMessage> send(NodeRequest request, String clientId) {
        ApiMessage message = request.message();
        Api api = ApiCatalog.get(message.apiKey());
        short version =
                request.version() == NodeClient.HIGHEST_COMMON
                        ? accepted.highestVersion(message)
                        : (short) request.version();
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(api.key())
                        .setRequestApiVersion(version)
                        .setClientId(clientId);
        ByteBuffer bytes =
                RequestUtils.serialize(header, api.requestHeaderVersion(version), message, version);
        long sentNs = nowNs();
        transmit(
                client,
                server,
                () -> {
                    server.nextWasSentAt(sentNs);
                    accepted.receive(bytes);
                });
        if (!request.expectsResponse()) {
            return CompletableFuture.completedFuture(message);
        }
        inFlight.add(new Pending(new CompletableFuture<>(), sentNs + request.timeoutMs() * MS));
        checkAt(inFlight.getLast().deadlineNs());
        return inFlight.getLast().response();
    }

    @Override
    public void onResponse(Exchange exchange, @Nullable ApiMessage response) {
        if (response == null) {
            return;
        }
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(response, exchange.version());
        ApiMessage copy = exchange.api().responses().read(bytes, exchange.version());
        transmit(
                server,
                client,
                () -> {
                    if (!isClosed) {
                        inFlight.remove().response().complete(copy);
                    }
                });
    }

    private void transmit(SimTransport from, SimTransport to, Runnable delivery) {
        network.send(
                from.node(),
                to.node(),
                to.process(),
                () -> {
                    if (!isBroken) {
                        delivery.run();
                    }
                },
                this::onLost);
    }

    void onLost() {
        if (!isBroken) {
            isBroken = true;
            client.process()
                    .after(
                            network.random().nextInt(RESET_NS_MAX),
                            () -> fail("reset the connection"));
        }
    }

    @Override
    public void onClosed(@Nullable String why) {
        transmit(server, client, () -> fail("closed the connection: " + why));
    }

    void closeByServer() {
        accepted.close();
        onClosed(null);
        server.forget(this);
    }

    void closeByClient() {
        transmit(client, server, accepted::close);
        server.forget(this);
    }

    /** One timer for all requests, since most get their response long before their timeout. */
    private void checkAt(long deadlineNs) {
        if (deadlineNs < nextCheckNs) {
            nextCheckNs = deadlineNs;
            client.process().after(deadlineNs - nowNs(), this::checkTimeouts);
        }
    }

    private void checkTimeouts() {
        nextCheckNs = nextCheckNs <= nowNs() ? Long.MAX_VALUE : nextCheckNs;
        long firstNs =
                inFlight.stream().mapToLong(Pending::deadlineNs).min().orElse(Long.MAX_VALUE);
        if (firstNs <= nowNs()) {
            fail("did not respond in time");
        } else {
            checkAt(firstNs);
        }
    }

    void fail(String why) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        closeByClient();
        var failure = new NodeUnavailable("node " + server.node() + " " + why, null);
        while (!inFlight.isEmpty()) {
            inFlight.remove().response().completeExceptionally(failure);
        }
    }

    private long nowNs() {
        return network.scheduler().nowNs();
    }
}
