package io.taffrail.simulation.cluster;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.access.ApiAuthorizer;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.NodeRequest;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.client.Transport;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.MemoryConnection;
import io.taffrail.protocol.wire.Api;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;
import org.jspecify.annotations.Nullable;

/** The sockets of one process, below the production clients and handlers. */
public final class SimTransport implements Transport {

    private static final int FOLLOWER_WAIT_MS = 500;
    private static final int FOLLOWER_BYTES_MAX = 600;
    private static final int LATE_NS_MAX = Integer.MAX_VALUE;
    private static final Lane LATE_LANE = LanePurpose.GENERAL.lane(Integer.MAX_VALUE);

    private final SimNetwork network;
    private final int node;
    private final SimProcess process;
    private final SimLoop loop;
    private final Supplier<String> clientId;
    private final Map<Key, SimSocketPair> outgoing = new LinkedHashMap<>();
    private final Set<SimSocketPair> incoming = new LinkedHashSet<>();
    private final ApiRouter router = new ApiRouter();
    private MemoryConnection.@Nullable Server server;
    private Predicate<ApiMessage> isRepeated = _ -> false;
    private long sentNs;

    private record Key(NodeAddress address, Lane lane) {}

    /**
     * @param node its place in the network, for delays and network partitions
     */
    public SimTransport(
            SimNetwork network, int node, SimProcess process, Supplier<String> clientId) {
        this.network = network;
        this.node = node;
        this.process = process;
        this.loop = new SimLoop(process, Integer.MAX_VALUE);
        this.clientId = clientId;
        process.onKill(() -> List.copyOf(incoming).forEach(SimSocketPair::onLost));
    }

    public NodeClient newClient() {
        return new NodeClient(ClientConfig.named("simulation"), this);
    }

    public void listen(NodeAddress address) {
        Access access = AccessRules.NONE.of(Caller.anonymous(address.host()));
        server =
                new MemoryConnection.Server(
                        router, loop, new SimClock(network.scheduler()), () -> access);
        network.listeners().put(address, this);
    }

    public void serve(List<ApiHandler> handlers, Supplier<MetadataImage> image) {
        router.add(ApiAuthorizer.wrap(handlers, image).stream().map(Observed::new).toList());
    }

    /** Serves handlers that already authorize their requests. */
    void serve(ApiRouter handlers) {
        router.add(handlers.handlers().stream().map(Observed::new).toList());
    }

    /** Rejects new connections, and closes the accepted ones. */
    void stopListening(NodeAddress address) {
        network.listeners().remove(address, this);
        List.copyOf(incoming).forEach(SimSocketPair::closeByServer);
    }

    /** Sends those requests again up to two seconds later, as an abandoned connection can. */
    public void repeatLater(Predicate<ApiMessage> requests) {
        isRepeated = requests;
    }

    @Override
    public CompletableFuture<ApiMessage> send(NodeRequest request) {
        if (request.message() instanceof FetchRequestData fetch
                && fetch.replicaState().replicaId() >= 0) {
            // Small responses end at any batch, and long waits keep an idle cluster cheap.
            fetch.setMaxBytes(1 + network.random().nextInt(FOLLOWER_BYTES_MAX))
                    .setMaxWaitMs(FOLLOWER_WAIT_MS);
        }
        if (isRepeated.test(request.message())) {
            process.after(network.random().nextInt(LATE_NS_MAX), () -> send(request, LATE_LANE));
        }
        return send(request, request.lane());
    }

    private CompletableFuture<ApiMessage> send(NodeRequest request, Lane lane) {
        var key = new Key(request.address(), lane);
        SimSocketPair open = outgoing.get(key);
        if (open == null || open.isClosed()) {
            SimTransport peer = network.listeners().get(request.address());
            if (peer == null || peer.server == null || !peer.process.isAlive()) {
                var failure = new CompletableFuture<ApiMessage>();
                process.after(
                        1_000_000,
                        () ->
                                failure.completeExceptionally(
                                        new NodeUnavailable(
                                                request.address() + " cannot be reached", null)));
                return failure;
            }
            open = new SimSocketPair(network, this, peer, peer.server);
            outgoing.put(key, open);
            peer.incoming.add(open);
        }
        return open.send(request, clientId.get());
    }

    @Override
    public void disconnect(NodeAddress address) {
        outgoing.forEach((key, open) -> {
            if (key.address().equals(address)) {
                loop.execute(() -> open.fail("was disconnected"));
            }
        });
    }

    @Override
    public TimedExecutor eventLoop() {
        return loop;
    }

    /** Closes all sockets, as the operating system does when the process exits. */
    @Override
    public void close() {
        List.copyOf(outgoing.values()).forEach(SimSocketPair::closeByClient);
        List.copyOf(incoming).forEach(each -> each.onClosed(null));
    }

    int node() {
        return node;
    }

    SimProcess process() {
        return process;
    }

    void forget(SimSocketPair closed) {
        incoming.remove(closed);
    }

    /** Sets the time at which the request that is handled next was sent. */
    void nextWasSentAt(long ns) {
        sentNs = ns;
    }

    private final class Observed implements ApiHandler {

        private final ApiHandler handler;

        Observed(ApiHandler handler) {
            this.handler = handler;
        }

        @Override
        public ApiRange range() {
            return handler.range();
        }

        @Override
        public ApiMessage read(Api api, Readable in, short version) {
            return handler.read(api, in, version);
        }

        @Override
        public void handle(Exchange exchange) {
            long atNs = sentNs;
            exchange.onResponse(response ->
                    network.observer()
                            .onResponse(exchange.request(ApiMessage.class), response, atNs));
            try {
                handler.handle(exchange);
            } catch (RuntimeException e) {
                // The exchange would only log it and close the connection.
                network.scheduler().fail(new AssertionError("a handler failed", e));
            }
        }
    }
}
