package io.taffrail.protocol.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.wire.Encryption;
import io.taffrail.protocol.wire.FrameReader;
import io.taffrail.protocol.wire.NettyTransport;
import io.taffrail.protocol.wire.Requester;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends Kafka protocol requests to other nodes, with one connection per address and lane.
 * Thread-safe. Futures complete on an event loop, so their callbacks must not block.
 */
public final class NodeClient implements AutoCloseable {

    /** The highest version that both nodes support. */
    public static final int HIGHEST_COMMON = -1;

    static final String CLOSED = "is no longer contacted, because this node is shutting down";
    private static final int RESPONSE_BYTES_MIN = 4;

    private final ClientConfig config;
    private final Supplier<String> clientId;
    private final Function<NodeAddress, PeerSecurity> security;
    private final EventLoopGroup group;
    private final ConcurrentHashMap<Lane, NodeConnection> connections = new ConcurrentHashMap<>();

    /** All open sockets. Once the group is closed, it closes any socket that is added. */
    private final ChannelGroup sockets =
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private volatile boolean isClosed;

    /**
     * A node responds in order, so slow requests (a fetch) must not share a connection with fast
     * ones (a produce). Each lane has its own connection.
     */
    private record Lane(NodeAddress address, int lane) {}

    public NodeClient(ClientConfig config) {
        this(config, config::clientId);
    }

    /**
     * @param clientId supplies the client id of each request; called on event loops
     */
    public NodeClient(ClientConfig config, Supplier<String> clientId) {
        this(config, clientId, address -> PeerSecurity.NONE);
    }

    /**
     * @param clientId supplies the client id of each request; called on event loops
     * @param security applies TLS and node authentication, if they are configured
     * @param isController whether an address is that of a controller rather than a broker or
     *     gateway
     */
    public NodeClient(
            ClientConfig config,
            Supplier<String> clientId,
            NodeSecurity security,
            Predicate<NodeAddress> isController) {
        this(config, clientId, at(security, isController));
    }

    private static Function<NodeAddress, PeerSecurity> at(
            NodeSecurity security, Predicate<NodeAddress> isController) {
        PeerSecurity ofPeers = security.ofPeers();
        PeerSecurity ofControllers = security.ofControllers();
        return address -> isController.test(address) ? ofControllers : ofPeers;
    }

    private NodeClient(
            ClientConfig config,
            Supplier<String> clientId,
            Function<NodeAddress, PeerSecurity> security) {
        this.config = config;
        this.clientId = clientId;
        this.security = security;
        this.group = NettyTransport.group(config.ioThreads(), config.clientId() + "-io");
    }

    /** Sends on the first lane, with the configured timeout. */
    public <T extends ApiMessage> CompletableFuture<T> send(
            NodeAddress address, ApiMessage request, Class<T> responseType) {
        return send(address, 0, request, config.requestTimeoutMs(), responseType);
    }

    /**
     * @param lane requests on one lane share a connection and get their responses in order
     * @param timeoutMs counted from when the request is written; the same timeout applies before
     *     that, while the API versions are being negotiated
     * @return fails with {@link NodeUnavailable} if no response arrives; a response with error
     *     codes counts as a success
     */
    public <T extends ApiMessage> CompletableFuture<T> send(
            NodeAddress address,
            int lane,
            ApiMessage request,
            long timeoutMs,
            Class<T> responseType) {
        return send(address, lane, request, HIGHEST_COMMON, null, timeoutMs, responseType);
    }

    /** Sends in exactly that version, and fails if the node does not support it. */
    public <T extends ApiMessage> CompletableFuture<T> sendExactly(
            NodeAddress address,
            int lane,
            ApiMessage request,
            short version,
            long timeoutMs,
            Class<T> responseType) {
        return send(address, lane, request, (int) version, null, timeoutMs, responseType);
    }

    /**
     * Sends on behalf of a user, in an envelope if the node supports it (KIP-590).
     *
     * @param version the exact version, or {@link #HIGHEST_COMMON}
     */
    public <T extends ApiMessage> CompletableFuture<T> sendFor(
            Requester requester,
            NodeAddress address,
            int lane,
            ApiMessage request,
            int version,
            long timeoutMs,
            Class<T> responseType) {
        return send(
                address,
                lane,
                request,
                version,
                requester.isClient() ? requester : null,
                timeoutMs,
                responseType);
    }

    private <T extends ApiMessage> CompletableFuture<T> send(
            NodeAddress address,
            int lane,
            ApiMessage request,
            int version,
            @Nullable Requester requester,
            long timeoutMs,
            Class<T> responseType) {
        var response = new CompletableFuture<ApiMessage>();
        if (isClosed) {
            response.completeExceptionally(closed(address));
            return response.thenApply(responseType::cast);
        }
        // Requests are queued on the connection immediately, so that they keep their order while it
        // is being opened.
        connections
                .computeIfAbsent(new Lane(address, lane), this::open)
                .send(request, version, requester, timeoutMs, response);
        return response.thenApply(responseType::cast);
    }

    /**
     * Sends a request that has no response: Produce with acks=0.
     *
     * @param timeoutMs how long the node may leave the request unread
     * @return completes once the request is written, whether or not the node processes it
     */
    public CompletableFuture<Void> sendOneWay(
            NodeAddress address, int lane, ApiMessage request, long timeoutMs) {
        if (isClosed) {
            return CompletableFuture.failedFuture(closed(address));
        }
        var written = new CompletableFuture<ApiMessage>();
        connections
                .computeIfAbsent(new Lane(address, lane), this::open)
                .sendOneWay(request, timeoutMs, written);
        return written.thenAccept(sent -> {});
    }

    /** One of the client's threads, for state that its responses change. Tasks must not block. */
    public ScheduledExecutorService eventLoop() {
        return group.next();
    }

    private static NodeUnavailable closed(NodeAddress address) {
        return new NodeUnavailable("node " + address + " " + CLOSED, null);
    }

    private NodeConnection open(Lane lane) {
        EventLoop loop = group.next();
        PeerSecurity peerSecurity = security.apply(lane.address());
        var connection =
                new NodeConnection(
                        lane.address(),
                        config,
                        clientId,
                        peerSecurity,
                        loop,
                        closed -> connections.remove(lane, closed));
        connect(
                lane.address(),
                connection,
                loop,
                peerSecurity,
                peerSecurity.newSslHandler(lane.address().host(), lane.address().port()));
        return connection;
    }

    /**
     * @param sslHandler null for plaintext
     */
    private void connect(
            NodeAddress address,
            NodeConnection connection,
            EventLoop loop,
            PeerSecurity peerSecurity,
            @Nullable SslHandler sslHandler) {
        var initializer =
                new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        sockets.add(channel);
                        if (sslHandler == null) {
                            begin(channel, connection);
                            return;
                        }
                        channel.pipeline().addLast(Encryption.handlers(sslHandler));
                        sslHandler
                                .handshakeFuture()
                                .addListener(done -> {
                                    if (done.isSuccess()) {
                                        begin(channel, connection);
                                    } else if (peerSecurity.isTransition()) {
                                        connect(address, connection, loop, peerSecurity, null);
                                    } else {
                                        connection.closeBecause(
                                                "failed the TLS handshake: " + done.cause(),
                                                done.cause());
                                    }
                                });
                    }
                };
        new Bootstrap()
                .group(loop)
                .channel(NettyTransport.channel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, config.connectTimeoutMs())
                .handler(initializer)
                .connect(address.host(), address.port())
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        connection.closeBecause("cannot be reached", done.cause());
                    }
                });
    }

    private void begin(Channel channel, NodeConnection connection) {
        channel.pipeline()
                .addLast(
                        new FrameReader(
                                RESPONSE_BYTES_MIN,
                                config.responseBytesMax(),
                                FrameReader.Gate.ON_HEAP))
                .addLast(connection);
    }

    /**
     * Closes the connections and waits for their event loops to stop. Later requests fail
     * immediately. The sockets are closed explicitly, because an event loop may stop without
     * closing them, and the peer would not notice the disconnect.
     */
    @Override
    public void close() {
        isClosed = true;
        sockets.close().awaitUninterruptibly();
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
