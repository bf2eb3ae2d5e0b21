package io.taffrail.protocol.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.client.NodeConnection.PendingNodeRequest;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.Encryption;
import io.taffrail.protocol.wire.NettyTransport;
import io.taffrail.protocol.wire.PipeListener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The transport with one connection per address and lane: over TCP, or through a pipe to the
 * listener of this process. Thread-safe.
 */
final class SocketTransport implements Transport {

    static final String CLOSED = "is no longer contacted, because this node is shutting down";
    private static final int RESPONSE_BYTES_MIN = 4;

    private final ClientConfig config;
    private final Supplier<String> clientId;
    private final Function<NodeAddress, PeerSecurity> security;
    private final Function<NodeAddress, List<Integer>> expectedIds;
    private final EventLoopGroup group;

    private final OwnListener own;
    private final List<EventLoop> loops;
    private final AtomicInteger loopsGiven = new AtomicInteger();

    /** Netty would resolve names on the event loop, which also carries the heartbeats. */
    private final ExecutorService lookups;

    private final ConcurrentHashMap<Key, NodeConnection> connections = new ConcurrentHashMap<>();

    /** All open sockets. Once the group is closed, it closes any socket that is added. */
    private final ChannelGroup sockets =
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private final SharedPool unlimited = SharedPool.unlimited();

    private volatile boolean isClosed;

    private record Key(NodeAddress address, Lane lane) {}

    SocketTransport(
            ClientConfig config,
            Supplier<String> clientId,
            Function<NodeAddress, PeerSecurity> security,
            Function<NodeAddress, List<Integer>> expectedIds,
            OwnListener own) {
        this.own = own;
        this.config = config;
        this.clientId = clientId;
        this.security = security;
        this.expectedIds = expectedIds;
        this.lookups =
                Executors.newCachedThreadPool(
                        Thread.ofPlatform()
                                .daemon()
                                .name(config.clientId() + "-lookup-", 0)
                                .factory());
        this.group = NettyTransport.group(1 + config.ioThreads(), config.clientId() + "-io");
        this.loops = Stream.generate(group::next).limit(1 + config.ioThreads()).toList();
    }

    @Override
    public CompletableFuture<ApiMessage> send(NodeRequest request) {
        if (isClosed) {
            return CompletableFuture.failedFuture(closed(request.address()));
        }
        var response = new CompletableFuture<ApiMessage>();
        // Requests are queued on the connection immediately, so that they keep their order while it
        // is being opened.
        connectionOf(new Key(request.address(), request.lane()))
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
    public void disconnect(NodeAddress address) {
        connections.forEach((key, connection) -> {
            if (key.address().equals(address) && connections.remove(key, connection)) {
                connection.closeBecause(
                        "is fenced or not responding, so the outcome is unknown", null);
            }
        });
    }

    @Override
    public TimedExecutor eventLoop() {
        return NettyTransport.timed(recordLoop(loopsGiven.getAndIncrement(), loops));
    }

    @Override
    public TimedExecutor eventLoop(NodeAddress address, Lane lane) {
        return NettyTransport.timed(loopOf(new Key(address, lane), own.pipesAt(address)));
    }

    /**
     * The first loop carries no records, so that heartbeats never wait for them. The lanes of one
     * purpose to one node get different loops, as far as there are enough.
     */
    private EventLoop loopOf(Key key, @Nullable PipeListener pipes) {
        List<EventLoop> among = pipes == null ? loops : pipes.loops();
        LanePurpose purpose = key.lane().purpose();
        return purpose.carriesRecords()
                ? recordLoop(
                        key.address().hashCode() + purpose.name().hashCode() + key.lane().index(),
                        among)
                : among.getFirst();
    }

    private static EventLoop recordLoop(int number, List<EventLoop> among) {
        return among.get(1 + Math.floorMod(number, among.size() - 1));
    }

    private static NodeUnavailable closed(NodeAddress address) {
        return new NodeUnavailable("node " + address + " " + CLOSED, null);
    }

    /** Connects outside the map's lock, because a failure removes the connection at once. */
    private NodeConnection connectionOf(Key key) {
        NodeConnection existing = connections.get(key);
        if (existing != null) {
            return existing;
        }
        PipeListener pipes = own.pipesAt(key.address());
        EventLoop loop = loopOf(key, pipes);
        PeerSecurity peerSecurity = security.apply(key.address());
        var connection =
                new NodeConnection(
                        key.address(),
                        config,
                        clientId,
                        peerSecurity,
                        expectedIds.apply(key.address()),
                        loop,
                        closed -> connections.remove(key, closed));
        if (connections.putIfAbsent(key, connection) instanceof NodeConnection other) {
            return other;
        }
        if (pipes != null) {
            connect(
                    key,
                    connection,
                    peerSecurity,
                    handler -> pipes.connect(loop, handler, reportingFailure(connection)));
        } else if (NetUtil.createByteArrayFromIpAddressString(key.address().host()) == null) {
            lookups.execute(() -> resolveAndConnect(key, connection, loop, peerSecurity));
        } else {
            resolveAndConnect(key, connection, loop, peerSecurity);
        }
        return connection;
    }

    private void resolveAndConnect(
            Key key, NodeConnection connection, EventLoop loop, PeerSecurity peerSecurity) {
        NodeAddress address = key.address();
        try {
            var resolved =
                    new InetSocketAddress(InetAddress.getByName(address.host()), address.port());
            connect(
                    key,
                    connection,
                    peerSecurity,
                    handler -> openSocket(resolved, connection, loop, handler));
        } catch (UnknownHostException e) {
            connection.closeBecause(
                    "cannot be reached, because its host name does not resolve: check DNS and the node's advertised address",
                    e);
        } catch (RuntimeException e) {
            connection.closeBecause("cannot be reached", e);
        }
    }

    private void openSocket(
            InetSocketAddress address,
            NodeConnection connection,
            EventLoop loop,
            ChannelHandler initializer) {
        new Bootstrap()
                .group(loop)
                .channel(NettyTransport.channel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, config.connectTimeoutMs())
                .handler(initializer)
                .connect(address)
                .addListener(reportingFailure(connection));
    }

    private static ChannelFutureListener reportingFailure(NodeConnection connection) {
        return connected -> {
            if (!connected.isSuccess()) {
                connection.closeBecause("cannot be reached", connected.cause());
            }
        };
    }

    /**
     * @param opener opens a socket or a pipe, and lets the handler initialize it
     */
    private void connect(
            Key key,
            NodeConnection connection,
            PeerSecurity peerSecurity,
            Consumer<ChannelHandler> opener) {
        Consumer<Channel> begin = channel -> begin(channel, key.lane().purpose(), connection);
        try {
            SslHandler sslHandler =
                    peerSecurity.newSslHandler(key.address().host(), key.address().port());
            if (sslHandler == null) {
                opener.accept(initializer(begin));
                return;
            }
            Consumer<Channel> encrypt =
                    channel -> {
                        channel.pipeline().addLast(Encryption.handlers(sslHandler));
                        sslHandler
                                .handshakeFuture()
                                .addListener(done -> {
                                    if (done.isSuccess()) {
                                        begin.accept(channel);
                                    } else if (peerSecurity.isTransition()) {
                                        connect(key, connection, PeerSecurity.NONE, opener);
                                    } else {
                                        connection.closeBecause(
                                                "failed the TLS handshake: " + done.cause(),
                                                done.cause());
                                    }
                                });
                    };
            opener.accept(initializer(encrypt));
        } catch (RuntimeException e) {
            connection.closeBecause("cannot be reached", e);
        }
    }

    private ChannelHandler initializer(Consumer<Channel> setUp) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                sockets.add(channel);
                setUp.accept(channel);
            }
        };
    }

    private void begin(Channel channel, LanePurpose purpose, NodeConnection connection) {
        SharedPool pool =
                purpose.servesReaders()
                        ? NodeMemory.OF_PROCESS.pool(NodeMemory.Use.ARRIVING_RECORDS)
                        : unlimited;
        // The requests that are queued together share a system call.
        channel.pipeline()
                .addLast(
                        new FlushConsolidationHandler(
                                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES,
                                true));
        ResponseGate.install(channel, pool, RESPONSE_BYTES_MIN, config.responseBytesMax());
        channel.pipeline().addLast(connection);
    }

    /**
     * Closes the connections and waits for their event loops to stop. Later requests fail
     * immediately. The sockets are closed explicitly, because an event loop may stop without
     * closing them, and the peer would not notice the disconnect.
     */
    @Override
    public void close() {
        isClosed = true;
        connections.values().forEach(each -> each.closeBecause(CLOSED, null));
        sockets.close().awaitUninterruptibly();
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
