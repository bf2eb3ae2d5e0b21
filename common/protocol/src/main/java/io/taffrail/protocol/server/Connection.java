package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.security.ListenerSecurity;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.FrameReader;
import io.taffrail.protocol.wire.MalformedFrame;
import io.taffrail.protocol.wire.NettyTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. Requests take effect and get their responses in arrival order. Reading
 * stops before a request that cannot run yet, so a client that pipelines without limit blocks on
 * its own socket.
 */
final class Connection extends ChannelInboundHandlerAdapter implements RequestSource {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    // The assumed maximum time between connect and accept. It is longer if the whole process is
    // paused.
    private static final long ACCEPT_NS_MAX = 1_000_000_000;

    /** The size of unsent responses at which pipelined requests are no longer read. */
    private static final int BACKLOG_BYTES_MAX = 256 * 1024;

    private final Channel channel;
    private final TimedExecutor executor;
    private final String listener;
    private final ServerConfig config;
    private final LongAdder heldBytes;
    private final Clock clock;
    private final RequestObserver observer;
    private final ConnectionAccess access;
    private final ConnectionAuthenticator authenticator;
    private final Intake intake;
    private final Outbound outbound;
    private final StallWatch stalls;
    private final FrameReader frames;
    private final ReadingPause pause;
    private final WideRequests wide;
    private final Redirections redirections = new Redirections();

    private final Deque<Exchange> inFlight = new ArrayDeque<>();
    private int inFlightBytes;
    private PeerName name = PeerName.UNKNOWN;

    /** Set until a connection beyond the client limits proves that it belongs to a node. */
    private NodeConnectionReserve.@Nullable Candidate candidate;

    private boolean closing;
    private boolean hasResponded;
    private boolean isFlushDue;
    private long sentAfterNs;

    Connection(
            Channel channel,
            String listener,
            RequestParser parser,
            ServerConfig config,
            LongAdder heldBytes,
            Clock clock,
            RequestObserver observer,
            ConnectionAccess access,
            ListenerSecurity security,
            SecurityFailureLog notices,
            NodeConnectionReserve.@Nullable Candidate candidate) {
        this.candidate = candidate;
        this.channel = channel;
        this.executor = NettyTransport.timed(channel.eventLoop());
        this.listener = listener;
        this.config = config;
        this.heldBytes = heldBytes;
        this.clock = clock;
        this.observer = observer;
        this.access = access;
        this.authenticator = new ConnectionAuthenticator(this, security, access, notices, clock);
        this.intake = new Intake(this, channel, parser, config.memory());
        this.outbound = new Outbound(channel, config.memory(), this::onDrained);
        this.stalls = new StallWatch(this, intake.frameMemory(), outbound);
        this.frames =
                new FrameReader(
                        RequestParser.HEADER_BYTES_MIN,
                        security.requiresAuthentication()
                                ? security.unauthenticatedBytesMax()
                                : config.requestBytesMax(),
                        intake);
        this.pause = new ReadingPause(this, clock);
        this.wide = new WideRequests(bytes -> NettyTransport.setReceiveBuffer(channel, bytes));
        this.sentAfterNs = clock.nanoTime() - ACCEPT_NS_MAX;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        if (closing) {
            frame.release();
        } else if (authenticator.expectsRawToken()) {
            authenticator.authenticate(frame);
        } else if (!authenticator.allows(frame.getShort(frame.readerIndex()))) {
            frame.release();
        } else {
            intake.accept(frame);
            return;
        }
        intake.skip();
    }

    /**
     * Whether a request of that API can run now. As in Kafka, it waits for the response to the one
     * before. Writes of one kind are pipelined, since they take effect in order. Nodes multiplex
     * independent requests on one connection.
     */
    boolean isReadyFor(short apiKey) {
        if (closing || pause.isOn()) {
            return false;
        }
        Exchange last = inFlight.peekLast();
        if (last != null
                && (wide.isLastWide() || last.isStalled() || inFlight.element().isStalled())) {
            return false;
        }
        boolean isWrite = apiKey == ApiKeys.PRODUCE.id || apiKey == ApiKeys.OFFSET_COMMIT.id;
        if (name.isOurSoftware() || isWrite && (last == null || last.api().key() == apiKey)) {
            return inFlightBytes < config.connectionBytesMax()
                    && inFlight.size() < config.connectionRequestsMax()
                    && outbound.backlogBytes() < BACKLOG_BYTES_MAX;
        }
        return last == null && outbound.backlogBytes() == 0;
    }

    void handle(RequestParser.Parsed parsed, ByteBuf frame, Intake.Leases leases) {
        if (parsed.request() instanceof ApiVersionsRequestData hello) {
            name = PeerName.of(hello, parsed.clientId());
            wide.onPeerKnown(name, NettyTransport.roundTripUs(channel));
        }
        if (candidate != null && !mayUseNodeReserve(candidate, parsed.api().key())) {
            frame.release();
            leases.release();
            return;
        }
        var exchange =
                new Exchange(
                        this,
                        parsed.api(),
                        parsed.version(),
                        parsed.correlationId(),
                        parsed.clientId(),
                        parsed.request(),
                        frame,
                        leases,
                        clock.nanoTime());
        inFlight.add(exchange);
        wide.onRequest(parsed.request());
        inFlightBytes += exchange.frameBytes();
        heldBytes.add(exchange.frameBytes());
        exchange.attempt(() -> parsed.handler().handle(exchange));
        if (leases.heap().isPooled() || exchange.isPooledWrite()) {
            watchMemory();
        }
    }

    /** A node sends its software name first, and then authenticates. */
    private boolean mayUseNodeReserve(NodeConnectionReserve.Candidate unproven, short apiKey) {
        if (isInternal()) {
            unproven.accept();
            candidate = null;
        } else if (!name.isOurSoftware() || !ConnectionAuthenticator.isHandshake(apiKey)) {
            closing = true;
            unproven.reject();
        }
        return !closing;
    }

    /**
     * Whether the peer is another node. One that authenticates with the node secret has proved it.
     * Otherwise its software name and client id must be those of a node, and it must have the
     * permission that replication needs.
     */
    @Override
    public boolean isInternal() {
        return access.caller().isNode()
                || name.isNode() && access.current().allowsOnCluster(Operation.CLUSTER_ACTION);
    }

    @Override
    public boolean skipsInternalTopics() {
        return name.skipsInternalTopics();
    }

    @Override
    public long nanoTime() {
        return clock.nanoTime();
    }

    boolean isClosing() {
        return closing;
    }

    @Override
    public boolean isShortOfResponseMemory() {
        return config.memory().pool(NodeMemory.Use.RESPONSES).isExhausted() && !isInternal();
    }

    void watchMemory() {
        stalls.start();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        intake.close();
        List<Exchange> abandoned = inFlight();
        inFlight.clear();
        inFlightBytes = 0;
        for (Exchange exchange : abandoned) {
            exchange.interrupt();
            release(exchange);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && inFlight.isEmpty()) {
            channel.close();
        } else if (event instanceof ChannelInputShutdownEvent) {
            intake.onInputEnded();
        } else if (event instanceof SslHandshakeCompletionEvent encrypted
                && encrypted.isSuccess()) {
            authenticator.onEncrypted(
                    channel.pipeline().get(SslHandler.class).engine().getSession());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        switch (cause) {
            case MalformedFrame malformed -> reject(malformed.getMessage());
            case IOException gone -> channel.close();
            case DecoderException broken when broken.getCause() instanceof SSLException why ->
                    authenticator.onNotEncrypted(why);
            default -> {
                LOG.error("connection from {} failed", peer(), cause);
                channel.close();
            }
        }
    }

    @Override
    public List<Exchange> inFlight() {
        return List.copyOf(inFlight);
    }

    /**
     * Closes the connection without logging, because the reason is already reported or irrelevant.
     * Runs on the event loop.
     */
    void close() {
        closing = true;
        channel.close();
    }

    @Override
    public void reject(@Nullable String why) {
        onLoop(() -> {
            if (!closing) {
                closing = true;
                observer.onRejected();
                LOG.info("closing the connection from {}: {}", peer(), why);
                channel.close();
            }
        });
    }

    /**
     * Runs the task on the event loop, immediately if called there. If the listener has closed, the
     * task is dropped: no client is waiting, and an exception would look like a bug in the handler.
     */
    @Override
    public void onLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
            return;
        }
        try {
            NettyTransport.execute(channel.eventLoop(), task);
        } catch (RejectedExecutionException closed) {
            LOG.debug("the listener of {} has closed", peer(), closed);
        }
    }

    /**
     * Sends the responses that are ready. Called on the event loop when a response or room for one
     * becomes available.
     */
    @Override
    public void onResponseReady() {
        writeResponses();
        if (!name.isNode() || outbound.needsFlush()) {
            flush();
        } else if (!isFlushDue) {
            // A node sends many small requests, whose responses then share a system call.
            isFlushDue = true;
            channel.eventLoop().execute(this::flush);
        }
    }

    private void flush() {
        isFlushDue = false;
        outbound.flush();
        if (outbound.backlogBytes() > 0) {
            watchMemory();
        }
        regulateReading();
    }

    private void onDrained() {
        if (outbound.backlogBytes() == 0) {
            stalls.onBacklogSent();
        }
        regulateReading();
    }

    private void writeResponses() {
        while (!inFlight.isEmpty() && inFlight.peek().isDone()) {
            Exchange exchange = inFlight.remove();
            ApiMessage response = exchange.response();
            if (response != null && !closing) {
                write(exchange, response);
                sentAfterNs = hasResponded ? sentAfterNs : clock.nanoTime();
                hasResponded = true;
            }
            long nowNs = clock.nanoTime();
            observer.onResponded(exchange.api(), nowNs - exchange.receivedNs());
            redirections.onResponse(response, nowNs);
            inFlightBytes -= exchange.frameBytes();
            release(exchange);
            if (exchange.isLast() || isAtWrongNode()) {
                closeAfterResponses();
                return;
            }
        }
    }

    /** Nodes check whom they have reached. A request in flight may still succeed. */
    private boolean isAtWrongNode() {
        return redirections.isStuck() && !name.isNode() && inFlight.isEmpty();
    }

    private void closeAfterResponses() {
        closing = true;
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    private void write(Exchange exchange, ApiMessage response) {
        try {
            if (!outbound.write(exchange, response, isInternal())) {
                reject(
                        "there is no memory for its response to "
                                + exchange.api().name()
                                + ", because other clients are not reading theirs: retry, or increase TAFFRAIL_HEAP and TAFFRAIL_DIRECT_MEMORY");
            }
        } catch (RuntimeException failure) {
            LOG.error(
                    "cannot write the response to {} v{}",
                    exchange.api().name(),
                    exchange.version(),
                    failure);
            reject("a response could not be written");
        }
    }

    private void release(Exchange exchange) {
        exchange.releaseFrame();
        exchange.leases().release();
        heldBytes.add(-exchange.frameBytes());
    }

    /** The decoder that splits the input into requests. */
    FrameReader frames() {
        return frames;
    }

    /** Lifts the size limit for unauthenticated clients, once the client has authenticated. */
    void liftRequestSizeLimit() {
        frames.setSizeLimits(RequestParser.HEADER_BYTES_MIN, config.requestBytesMax());
    }

    /** Sends a raw frame without a header. Runs on the event loop. */
    void sendRaw(byte[] bytes) {
        ByteBuf length = channel.alloc().buffer(Integer.BYTES).writeInt(bytes.length);
        channel.write(length, channel.voidPromise());
        channel.writeAndFlush(Unpooled.wrappedBuffer(bytes), channel.voidPromise());
    }

    @Override
    public void schedule(Runnable task, long ms) {
        if (channel.isActive()) {
            onLoop(() -> channel.eventLoop().schedule(task, ms, TimeUnit.MILLISECONDS));
        }
    }

    /** On the event loop. */
    ReadingPause pause() {
        return pause;
    }

    /** On the event loop. */
    void regulateReading() {
        intake.resume();
    }

    @Override
    public TimedExecutor executor() {
        return executor;
    }

    @Override
    public Access currentAccess() {
        return access.current();
    }

    @Override
    public void onDenied(Api api) {
        authenticator.onDenied(api);
    }

    @Override
    public void pauseReading(long ms) {
        pause.begin(ms);
    }

    /**
     * The earliest time at which any request read from now on can have been sent. On the event
     * loop.
     */
    @Override
    public long sentAfterNs() {
        return sentAfterNs;
    }

    @Override
    public boolean isActive() {
        return channel.isActive();
    }

    @Override
    public void onClose(Runnable action) {
        channel.closeFuture().addListener(future -> action.run());
    }

    ConnectionAccess access() {
        return access;
    }

    ConnectionAuthenticator authenticator() {
        return authenticator;
    }

    @Override
    public String listener() {
        return listener;
    }

    @Override
    public InetSocketAddress peer() {
        return (InetSocketAddress) channel.remoteAddress();
    }
}
