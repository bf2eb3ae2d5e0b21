package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.NodeRequest;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.client.Transport;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.MemoryConnection;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.Envelope;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.RequestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Carries serialized requests from the production clients to the production handlers, without
 * sockets or timeouts.
 */
final class MemoryNetwork {
    private static final ScopedValue<Boolean> IS_DIRECT = ScopedValue.newInstance();

    private final MemoryLoops loops;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<Interceptor<ApiMessage>> interceptors = new CopyOnWriteArrayList<>();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger clientPorts = new AtomicInteger();

    private record Listener(NodeAddress address, MemoryConnection.Server server, Set<Short> apis) {}

    MemoryNetwork(MemoryLoops loops) {
        this.loops = loops;
    }

    /** Several roles can share an address. The latest one that has an API serves it. */
    void listen(NodeAddress address, ApiRouter router) {
        Access access = AccessRules.NONE.of(Caller.anonymous("127.0.0.1"));
        var server = new MemoryConnection.Server(router, loops.newLoop(), loops, () -> access);
        listeners.addFirst(
                new Listener(
                        address,
                        server,
                        router.ranges().stream().map(ApiRange::key).collect(Collectors.toSet())));
    }

    /** Rejects new connections to the address, and closes the open ones. */
    void unlisten(NodeAddress address) {
        listeners.removeIf(each -> each.address().equals(address));
        connections.stream()
                .filter(each -> each.listener.address().equals(address))
                .forEach(Connection::close);
    }

    /**
     * @return ends the interception
     */
    <T extends ApiMessage> Runnable intercept(Class<T> type, Interceptor<T> interceptor) {
        Interceptor<ApiMessage> ofType =
                (request, onward) ->
                        type.isInstance(request)
                                ? interceptor.send(type.cast(request), onward)
                                : onward.get();
        interceptors.add(ofType);
        return () -> interceptors.remove(ofType);
    }

    /** Makes a call whose request is not intercepted. */
    static <T> T directly(Supplier<T> call) {
        return ScopedValue.where(IS_DIRECT, true).call(call::get);
    }

    NodeClient newClient(Supplier<String> clientId) {
        return new NodeClient(ClientConfig.named("memory"), new Client(clientId));
    }

    private final class Client implements Transport {
        private final Supplier<String> clientId;
        private final Loop loop = loops.newLoop();
        private final Map<Key, Connection> lanes = new ConcurrentHashMap<>();
        private volatile boolean isClosed;

        private record Key(MemoryConnection.Server server, Lane lane) {}

        Client(Supplier<String> clientId) {
            this.clientId = clientId;
        }

        @Override
        public CompletableFuture<ApiMessage> send(NodeRequest request) {
            Supplier<CompletableFuture<ApiMessage>> sending = () -> transmit(request);
            if (!IS_DIRECT.isBound()) {
                for (Interceptor<ApiMessage> interceptor : interceptors) {
                    Supplier<CompletableFuture<ApiMessage>> onward = sending;
                    sending = () -> interceptor.send(request.message(), onward);
                }
            }
            return sending.get();
        }

        private CompletableFuture<ApiMessage> transmit(NodeRequest request) {
            Api api = ApiCatalog.get(request.message().apiKey());
            List<Listener> atAddress =
                    listeners.stream()
                            .filter(each -> each.address().equals(request.address()))
                            .toList();
            if (isClosed || atAddress.isEmpty()) {
                return CompletableFuture.failedFuture(
                        new NodeUnavailable(
                                "node " + request.address() + " cannot be reached", null));
            }
            Listener listener =
                    atAddress.stream()
                            .filter(each -> each.apis().contains(api.key()))
                            .findFirst()
                            .orElse(null);
            if (listener == null) {
                return CompletableFuture.failedFuture(
                        NodeUnavailable.unknownApi(request.address(), api));
            }
            Connection connection =
                    lanes.compute(
                            new Key(listener.server(), request.lane()),
                            (_, open) ->
                                    open == null || open.isClosed
                                            ? new Connection(listener, loop)
                                            : open);
            short version =
                    request.version() == NodeClient.HIGHEST_COMMON
                            ? connection.accepted.highestVersion(request.message())
                            : (short) request.version();
            if (request.requester() != null && listener.apis().contains(ApiKeys.ENVELOPE.id)) {
                return connection
                        .send(
                                Envelope.wrap(api, version, request.message(), request.requester()),
                                (short) 0,
                                clientId.get(),
                                true)
                        .thenApply(response ->
                                Envelope.unwrap((EnvelopeResponseData) response, api, version));
            }
            return connection.send(
                    request.message(), version, clientId.get(), request.expectsResponse());
        }

        @Override
        public TimedExecutor eventLoop() {
            return loop;
        }

        @Override
        public void close() {
            isClosed = true;
            lanes.values().forEach(Connection::close);
        }
    }

    private final class Connection implements MemoryConnection.Client {
        private final Listener listener;
        private final Loop clientLoop;
        private final MemoryConnection accepted;
        private volatile boolean isClosed;

        /** Owned by the server's loop. */
        private final Queue<CompletableFuture<ApiMessage>> inFlight = new ArrayDeque<>();

        Connection(Listener listener, Loop clientLoop) {
            this.listener = listener;
            this.clientLoop = clientLoop;
            var peer =
                    new InetSocketAddress(
                            InetAddress.ofLiteral("127.0.0.1"), clientPorts.incrementAndGet());
            this.accepted = new MemoryConnection(listener.server(), peer, loops.nanoTime(), this);
            connections.add(this);
        }

        CompletableFuture<ApiMessage> send(
                ApiMessage request, short version, String clientId, boolean expectsResponse) {
            Api api = ApiCatalog.get(request.apiKey());
            var header =
                    new RequestHeaderData()
                            .setRequestApiKey(api.key())
                            .setRequestApiVersion(version)
                            .setClientId(clientId);
            ByteBuffer bytes =
                    RequestUtils.serialize(
                            header, api.requestHeaderVersion(version), request, version);
            var response = new CompletableFuture<ApiMessage>();
            listener.server()
                    .loop()
                    .execute(() -> {
                        if (expectsResponse) {
                            inFlight.add(response);
                        }
                        if (isClosed) {
                            onClosed(null);
                        } else {
                            accepted.receive(bytes);
                        }
                    });
            if (!expectsResponse) {
                // Later than on a socket, so that a test can read what it has written with acks=0.
                loops.whenSettled(() -> clientLoop.execute(() -> response.complete(request)));
            }
            return response;
        }

        @Override
        public void onResponse(Exchange exchange, @Nullable ApiMessage response) {
            if (response == null) {
                return;
            }
            short version = exchange.version();
            ApiMessage copy =
                    exchange.api()
                            .responses()
                            .read(MessageUtil.toByteBufferAccessor(response, version), version);
            CompletableFuture<ApiMessage> pending = inFlight.remove();
            Runnable delivery = () -> clientLoop.execute(() -> pending.complete(copy));
            if (listener.address().equals(MemoryController.ADDRESS)
                    && !(copy instanceof FollowMetadataResponse)) {
                // Every node sees a change before its sender does, so that tests need not wait for
                // the metadata.
                loops.whenSettled(delivery);
            } else {
                delivery.run();
            }
        }

        @Override
        public void onClosed(@Nullable String why) {
            isClosed = true;
            connections.remove(this);
            var failure =
                    new NodeUnavailable(
                            "node " + listener.address() + " closed the connection", null);
            inFlight.forEach(
                    pending -> clientLoop.execute(() -> pending.completeExceptionally(failure)));
            inFlight.clear();
        }

        void close() {
            accepted.reject(null);
        }
    }
}
