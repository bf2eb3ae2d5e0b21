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
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.client.NodeConnection.PendingNodeRequest;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.Encryption;
import io.taffrail.protocol.wire.FrameReader;
import io.taffrail.protocol.wire.NettyTransport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The transport over TCP, with one connection per address and lane. Thread-safe. */
final class SocketTransport implements Transport {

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

    SocketTransport(
            ClientConfig config,
            Supplier<String> clientId,
            Function<NodeAddress, PeerSecurity> security) {
        this.config = config;
        this.clientId = clientId;
        this.security = security;
        this.group = NettyTransport.group(config.ioThreads(), config.clientId() + "-io");
    }

    @Override
    public CompletableFuture<ApiMessage> send(NodeRequest request) {
        if (isClosed) {
            return CompletableFuture.failedFuture(closed(request.address()));
        }
        var response = new CompletableFuture<ApiMessage>();
        // Requests are queued on the connection immediately, so that they keep their order while it
        // is being opened.
        connections
                .computeIfAbsent(new Lane(request.address(), request.lane()), this::open)
                .enqueue(
                        new PendingNodeRequest(
                                ApiCatalog.get(request.message().apiKey()),
                                request.message(),
                                response,
                                request.version(),
                                request.requester(),
                                request.timeoutMs(),
                                request.expectsResponse()));
        return response;
    }

    @Override
    public TimedExecutor eventLoop() {
        return NettyTransport.timed(group.next());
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
