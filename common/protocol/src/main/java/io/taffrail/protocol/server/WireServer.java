package io.taffrail.protocol.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.security.ListenerSecurity;
import io.taffrail.protocol.wire.Encryption;
import io.taffrail.protocol.wire.NettyTransport;
import io.taffrail.protocol.wire.PipeListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One or more listeners for the Kafka protocol. They share their event loops and limits, and differ
 * in their addresses and in the listener name that their requests carry.
 */
public final class WireServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WireServer.class);
    private static final long WARN_INTERVAL_NS = 60_000_000_000L;
    private static final int LISTEN_BACKLOG = 1024;

    /** The interval at which connections are checked for changed passwords, and closed. */
    private static final long REVOCATION_CHECK_MS = 1_000;

    private final EventLoopGroup group;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final LongAdder heldBytes = new LongAdder();
    private final ServerConfig config;
    private final RequestParser parser;
    private final Clock clock;
    private final RequestObserver observer;
    private final Supplier<AccessRules> access;
    private final Function<String, ListenerSecurity> security;
    private final SecurityFailureLog notices;
    private final NodeConnectionReserve nodeReserve;

    private final AtomicLong warnedOfTooManyNs = new AtomicLong();

    /** In the order in which they were opened. */
    private final List<Channel> listeners = new CopyOnWriteArrayList<>();

    private final List<ChannelHandler> acceptors = new CopyOnWriteArrayList<>();

    private volatile @Nullable EventLoopGroup pipeGroup;
    private boolean watchesPasswords;
    private volatile boolean closing;
    private volatile ToLongFunction<String> connectionWaitMs = address -> 0;

    private WireServer(
            ServerConfig config,
            ApiRouter router,
            Clock clock,
            RequestObserver observer,
            Supplier<AccessRules> access,
            Function<String, ListenerSecurity> security) {
        this.group = NettyTransport.group(config.ioThreads(), "kafka-io");

        this.config = config;
        this.parser =
                new RequestParser(router.add(SaslHandler.all()), config.controlRequestBytesMax());
        this.clock = clock;
        this.observer = observer;
        this.access = access;
        this.security = security;
        this.notices = new SecurityFailureLog(clock, observer);
        this.nodeReserve = new NodeConnectionReserve(config.connectionsMax(), observer);
    }

    /**
     * Starts a plaintext server without authorization.
     *
     * @throws IOException if the address cannot be bound; the message names it
     */
    public static WireServer start(
            ServerConfig config, ApiRouter router, Clock clock, RequestObserver observer)
            throws IOException {
        return start(config, router, clock, observer, () -> AccessRules.NONE);
    }

    /** Starts a plaintext server. */
    public static WireServer start(
            ServerConfig config,
            ApiRouter router,
            Clock clock,
            RequestObserver observer,
            Supplier<AccessRules> access)
            throws IOException {
        return start(config, router, clock, observer, access, name -> ListenerSecurity.NONE);
    }

    /**
     * @param access supplies the current access rules; called from any thread
     * @param security the security of each listener by name; the first listener is {@link
     *     Endpoint#KAFKA}
     * @throws IOException if the address cannot be bound; the message names it
     */
    public static WireServer start(
            ServerConfig config,
            ApiRouter router,
            Clock clock,
            RequestObserver observer,
            Supplier<AccessRules> access,
            Function<String, ListenerSecurity> security)
            throws IOException {
        var server = new WireServer(config, router, clock, observer, access, security);
        server.listen(Endpoint.KAFKA, config.host(), config.port());
        return server;
    }

    /**
     * Opens an additional listener with the same handlers. If that fails, all listeners are closed.
     *
     * @param name the listener name that its requests carry, for handlers that return addresses
     * @param port 0 picks a free one
     * @return the bound port
     * @throws IOException if the address cannot be bound; the message names it
     */
    public int listen(String name, String host, int port) throws IOException {
        ListenerSecurity listenerSecurity = securityOf(name);
        ChannelHandler acceptor = acceptor(name, listenerSecurity);
        var bootstrap =
                new ServerBootstrap()
                        .group(group)
                        .channel(NettyTransport.serverChannel())
                        .option(ChannelOption.SO_BACKLOG, LISTEN_BACKLOG)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        // Writes with acks=0 may still wait for memory when their client
                        // disconnects.
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                        .childHandler(acceptor);
        var binding = bootstrap.bind(new InetSocketAddress(host, port)).awaitUninterruptibly();
        if (!binding.isSuccess()) {
            close();
            // Remove Netty's prefix from the operating system's message.
            String why = String.valueOf(binding.cause().getMessage()).replaceFirst("^bind.*: ", "");
            throw new IOException(
                    "cannot listen on %s:%d (%s): stop the process that uses the port, or choose another port"
                            .formatted(host, port, why),
                    binding.cause());
        }
        listeners.add(binding.channel());
        acceptors.add(acceptor);
        int boundPort = portOf(binding.channel());
        logExposure(name, host, boundPort, listenerSecurity);
        if (listenerSecurity.protocol().usesSasl() && !watchesPasswords) {
            watchesPasswords = true;
            closeRevoked(listenerSecurity, listenerSecurity.users());
        }
        return boundPort;
    }

    private ChannelHandler acceptor(String name, ListenerSecurity listenerSecurity) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                accept(channel, name, listenerSecurity);
            }
        };
    }

    /**
     * Lets this process connect to the first listener through pipes. Call it at most once.
     *
     * @return null if that address does not lead directly to the listener
     */
    @Nullable PipeListener listenForPipes(NodeAddress advertised, int threads) {
        InetSocketAddress address =
                OwnAddress.resolve(
                        advertised, (InetSocketAddress) listeners.getFirst().localAddress());
        if (address == null) {
            return null;
        }
        EventLoopGroup loops = NettyTransport.pipeGroup(threads, "kafka-pipes");
        pipeGroup = loops;
        return new PipeListener(address, loops, threads, acceptors.getFirst());
    }

    private void logExposure(
            String name, String host, int boundPort, ListenerSecurity listenerSecurity) {
        AccessRules rules = access.get();
        String warning = NetworkWarning.of(name, host, boundPort, NetworkWarning.OF_KAFKA);
        if (warning != null && listenerSecurity.isOpen(rules)) {
            LOG.warn(warning);
        } else if (listenerSecurity.authenticatesClients() && !rules.settings().areAclsOn()) {
            LOG.info(
                    "listener {} authenticates clients, but every user has full access: set"
                            + " authorizer.class.name to enforce ACLs",
                    name);
        }
    }

    private ListenerSecurity securityOf(String name) {
        try {
            return security.apply(name);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Closes the connections with an unfinished request that the predicate selects. Any thread. */
    public void closeWaiting(Predicate<Exchange> isStuck) {
        for (Channel channel : connections) {
            Connection each = channel.pipeline().get(Connection.class);
            if (each != null) {
                each.onLoop(() -> {
                    if (each.inFlight().stream()
                            .anyMatch(request -> !request.isDone() && isStuck.test(request))) {
                        each.close();
                    }
                });
            }
        }
    }

    /** Closes the connections of users who were deleted or whose passwords changed. */
    private void closeRevoked(ListenerSecurity listenerSecurity, AccessImage before) {
        if (closing) {
            return;
        }
        AccessImage users = listenerSecurity.users();
        if (users != before) {
            int ended = 0;
            for (Channel channel : connections) {
                Connection each = channel.pipeline().get(Connection.class);
                if (each != null && each.authenticator().isRevoked(users)) {
                    each.onLoop(each::close);
                    ended++;
                }
            }
            if (ended > 0) {
                LOG.info("closed {} connections because their users' passwords changed", ended);
            }
        }
        group.schedule(
                () -> closeRevoked(listenerSecurity, users),
                REVOCATION_CHECK_MS,
                TimeUnit.MILLISECONDS);
    }

    /**
     * @param waitMs records a connection from an address and returns its throttle time; if that is
     *     above 0, the connection is closed after that time, unless the peer is a node
     */
    public void limitConnections(ToLongFunction<String> waitMs) {
        connectionWaitMs = waitMs;
    }

    private void accept(Channel channel, String listener, ListenerSecurity listenerSecurity) {
        int excess = connections.size() - config.connectionsMax();
        long waitMs = connectionWaitMs.applyAsLong(hostOf(channel));
        NodeConnectionReserve.Candidate candidate = null;
        if (excess >= 0) {
            warnOfTooMany();
        }
        if (excess >= 0 || waitMs > 0) {
            candidate = nodeReserve.enter(channel, excess, waitMs);
            if (candidate == null) {
                observer.onRejected();
                channel.close();
                return;
            }
        }
        connections.add(channel);
        if (closing) {
            // Accepted during shutdown, so nothing else would close it.
            channel.close();
            return;
        }
        observer.onConnected();
        channel.closeFuture().addListener(future -> observer.onDisconnected());
        var connection =
                new Connection(
                        channel,
                        listener,
                        parser,
                        config,
                        heldBytes,
                        clock,
                        observer,
                        new ConnectionAccess(
                                access,
                                listenerSecurity,
                                listenerSecurity.unauthenticatedCaller(hostOf(channel))),
                        listenerSecurity,
                        notices,
                        candidate);
        if (listenerSecurity.protocol().isEncrypted() && listenerSecurity.isTransition()) {
            channel.pipeline().addLast(Encryption.detecting(listenerSecurity::newSslHandler));
        } else if (listenerSecurity.protocol().isEncrypted()) {
            channel.pipeline().addLast(Encryption.handlers(listenerSecurity.newSslHandler()));
        }
        channel.pipeline()
                .addLast(new IdleStateHandler(0, 0, config.idleMsMax(), TimeUnit.MILLISECONDS))
                .addLast(connection.frames())
                .addLast(connection);
    }

    private static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress peer
                        && peer.getAddress() != null
                ? peer.getAddress().getHostAddress()
                : "";
    }

    /** Logs at most once a minute, because rejected clients reconnect immediately. */
    private void warnOfTooMany() {
        long nowNs = clock.nanoTime();
        long warnedNs = warnedOfTooManyNs.get();
        boolean isDue = warnedNs == 0 || nowNs - warnedNs >= WARN_INTERVAL_NS;
        if (isDue && warnedOfTooManyNs.compareAndSet(warnedNs, nowNs)) {
            LOG.warn(
                    "rejecting new Kafka client connections: the limit of {} is reached; close connections, add"
                            + " nodes, or increase the heap (TAFFRAIL_HEAP) and the open file limit (ulimit -n)",
                    config.connectionsMax());
        }
    }

    /** The bound port of the first listener. */
    public int port() {
        return portOf(listeners.getFirst());
    }

    private static int portOf(Channel listener) {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    public int connectionCount() {
        return connections.size();
    }

    /** The total size of the requests in flight. */
    public long heldRequestBytes() {
        return heldBytes.sum();
    }

    /** Stops accepting, closes the connections, and waits for their event loops to stop. */
    @Override
    public void close() {
        closing = true;
        listeners.forEach(listener -> listener.close().awaitUninterruptibly());
        connections.close().awaitUninterruptibly();
        stop(group);
        if (pipeGroup instanceof EventLoopGroup loops) {
            stop(loops);
        }
    }

    private static void stop(EventLoopGroup loops) {
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
