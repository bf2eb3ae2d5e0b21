package io.taffrail.protocol.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.taffrail.kernel.Release;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.FrameWriter;
import io.taffrail.protocol.wire.Requester;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a node. It first requests the node's API versions and then uses the highest
 * common ones, so that nodes of different releases can communicate. Owned by its event loop.
 */
final class NodeConnection extends ChannelInboundHandlerAdapter {

    private static final short ASKING_VERSION = 3;

    private final NodeAddress address;
    private final ClientConfig config;
    private final Supplier<String> clientId;
    private final PeerSecurity security;
    private final EventLoop loop;
    private final Consumer<NodeConnection> onClose;

    private final Deque<Waiting> inFlight = new ArrayDeque<>();
    private final Deque<Waiting> beforeVersions = new ArrayDeque<>();
    private @Nullable Channel channel;
    private @Nullable Map<Short, Short> highestVersions;
    private int nextCorrelationId;
    private boolean closed;
    private String whyClosed = "is disconnected";

    NodeConnection(
            NodeAddress address,
            ClientConfig config,
            Supplier<String> clientId,
            PeerSecurity security,
            EventLoop loop,
            Consumer<NodeConnection> onClose) {
        this.address = address;
        this.config = config;
        this.clientId = clientId;
        this.security = security;
        this.loop = loop;
        this.onClose = onClose;
    }

    /** After a TLS handshake, the channel is already active when this handler is added. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            begin(context);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        begin(context);
    }

    private void begin(ChannelHandlerContext context) {
        channel = context.channel();
        if (closed) {
            context.close();
            return;
        }
        var request =
                new ApiVersionsRequestData()
                        .setClientSoftwareName(ApiCatalog.SOFTWARE_NAME)
                        .setClientSoftwareVersion(Release.VERSION);
        ask(request, ASKING_VERSION)
                .thenAccept(answer -> onVersions((ApiVersionsResponseData) answer));
    }

    /** Sends a request ahead of all queued ones. Runs on the event loop. */
    private CompletableFuture<ApiMessage> ask(ApiMessage request, int version) {
        var answer = new CompletableFuture<ApiMessage>();
        var api = ApiCatalog.get(request.apiKey());
        transmit(
                new Waiting(api, request, answer, version, null, config.requestTimeoutMs(), true),
                (short) version);
        return answer;
    }

    private void onVersions(ApiVersionsResponseData response) {
        Map<Short, Short> versions = new HashMap<>();
        for (var api : response.apiKeys()) {
            versions.put(api.apiKey(), api.maxVersion());
        }
        SaslClient proof;
        try {
            proof = security.signIn(config.clientId());
        } catch (SaslException e) {
            fail("failed the authentication handshake", e);
            return;
        }
        if (proof == null) {
            open(versions);
        } else if (versions.containsKey(ApiKeys.SASL_HANDSHAKE.id)) {
            new NodeSignIn(proof, this::ask, loop)
                    .begin()
                    .whenCompleteAsync(
                            (isKnown, failure) -> onSignedIn(versions, isKnown, failure), loop);
        } else {
            onSignedIn(versions, false, null);
        }
    }

    private void onSignedIn(
            Map<Short, Short> versions, @Nullable Boolean isKnown, @Nullable Throwable failure) {
        Throwable cause =
                failure == null || failure.getCause() == null ? failure : failure.getCause();
        // During a security transition the secrets may differ, and the peer accepts this node
        // unauthenticated.
        boolean isUnsigned = cause instanceof SaslException && security.isTransition();
        if (cause != null && !isUnsigned) {
            fail("rejected this node's authentication: " + cause.getMessage(), cause);
        } else if (Boolean.TRUE.equals(isKnown) || security.isTransition()) {
            open(versions);
        } else {
            fail(
                    "does not accept node authentication: set its taffrail.security.node-secret-file to the same"
                            + " secret as on this node",
                    null);
        }
    }

    private void open(Map<Short, Short> versions) {
        highestVersions = versions;
        while (!beforeVersions.isEmpty()) {
            send(beforeVersions.remove());
        }
    }

    /**
     * Any thread. The future fails with {@link NodeUnavailable} if no response arrives.
     * @param requester the user on whose behalf it is sent; null for this node
     */
    void send(
            ApiMessage request,
            int wantedVersion,
            @Nullable Requester requester,
            long timeoutMs,
            CompletableFuture<ApiMessage> answer) {
        var api = ApiCatalog.get(request.apiKey());
        enqueue(new Waiting(api, request, answer, wantedVersion, requester, timeoutMs, true));
    }

    /**
     * Sends a request that has no response. Any thread. The future completes with the request
     * itself once its last byte is written.
     */
    void sendUnanswered(ApiMessage request, long timeoutMs, CompletableFuture<ApiMessage> written) {
        var api = ApiCatalog.get(request.apiKey());
        enqueue(
                new Waiting(
                        api, request, written, NodeClient.HIGHEST_COMMON, null, timeoutMs, false));
    }

    private void enqueue(Waiting waiting) {
        if (loop.inEventLoop()) {
            send(waiting);
        } else {
            try {
                loop.execute(() -> send(waiting));
            } catch (RejectedExecutionException stopped) {
                waiting.answer.completeExceptionally(unavailable(NodeClient.CLOSED, stopped));
            }
        }
    }

    private void send(Waiting waiting) {
        if (closed) {
            waiting.answer.completeExceptionally(unavailable(whyClosed, null));
        } else if (inFlight.size() + beforeVersions.size() >= config.inFlightMax()) {
            waiting.answer.completeExceptionally(
                    unavailable("has " + config.inFlightMax() + " requests in flight", null));
        } else if (highestVersions == null) {
            // The kernel of a hung node still accepts connections.
            waiting.timeout = timer(waiting);
            beforeVersions.add(waiting);
        } else {
            Short highest = highestVersions.get(waiting.api.key());
            if (highest == null || highest < waiting.wantedVersion) {
                waiting.answer.completeExceptionally(
                        new NodeUnavailable(
                                "node " + address + " does not support " + waiting.api.name(),
                                null,
                                true));
            } else {
                boolean isAnyVersion = waiting.wantedVersion == NodeClient.HIGHEST_COMMON;
                int version =
                        isAnyVersion
                                ? Math.min(highest, waiting.request.highestSupportedVersion())
                                : waiting.wantedVersion;
                Requester requester = waiting.requester;
                if (requester != null && highestVersions.containsKey(ApiKeys.ENVELOPE.id)) {
                    Waiting named = waiting.inEnvelope(requester, (short) version, address);
                    transmit(named, (short) named.wantedVersion);
                } else {
                    transmit(waiting, (short) version);
                }
            }
        }
    }

    private void transmit(Waiting waiting, short version) {
        Channel open =
                Objects.requireNonNull(
                        channel, "a request was sent before the connection was established");
        waiting.version = version;
        waiting.correlationId = nextCorrelationId++;
        List<Object> parts;
        try {
            parts =
                    FrameWriter.request(
                            open.alloc(),
                            waiting.api,
                            version,
                            waiting.correlationId,
                            clientId.get(),
                            waiting.request);
        } catch (RuntimeException failure) {
            waiting.answer.completeExceptionally(failure);
            return;
        }
        waiting.stopTimer();
        waiting.timeout = timer(waiting);
        ChannelPromise lastWritten = open.voidPromise();
        if (waiting.isAnswered) {
            inFlight.add(waiting);
        } else {
            lastWritten = open.newPromise();
            lastWritten.addListener(done -> onWritten(waiting, done.isSuccess(), done.cause()));
        }
        int last = parts.size() - 1;
        for (int i = 0; i < last; i++) {
            open.write(parts.get(i), open.voidPromise());
        }
        open.writeAndFlush(parts.get(last), lastWritten);
    }

    private void onWritten(Waiting waiting, boolean isSuccess, @Nullable Throwable cause) {
        waiting.stopTimer();
        if (isSuccess) {
            waiting.answer.complete(waiting.request);
        } else {
            waiting.answer.completeExceptionally(unavailable("did not accept the request", cause));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        // The response outlives the frame, and its record bytes are slices of this array.
        ByteBuffer bytes =
                ByteBuffer.wrap(ByteBufUtil.getBytes(frame, 0, frame.readableBytes(), false));
        frame.release();
        Waiting waiting = inFlight.poll();
        if (waiting == null) {
            fail("responded to a request that was never sent", null);
            return;
        }
        waiting.stopTimer();
        ApiMessage response;
        try {
            var accessor = new ByteBufferAccessor(bytes);
            var header =
                    new ResponseHeaderData(
                            accessor, waiting.api.responseHeaderVersion(waiting.version));
            if (header.correlationId() != waiting.correlationId) {
                throw new IllegalStateException(
                        "received correlation id "
                                + header.correlationId()
                                + ", expected "
                                + waiting.correlationId);
            }
            response = waiting.api.newResponse().get();
            response.read(accessor, waiting.version);
        } catch (RuntimeException failure) {
            var unreadable = unavailable("sent a malformed response", failure);
            waiting.answer.completeExceptionally(unreadable);
            fail("sent a malformed response", failure);
            return;
        }
        waiting.answer.complete(response);
    }

    private ScheduledFuture<?> timer(Waiting waiting) {
        return loop.schedule(() -> onTimeout(waiting), waiting.timeoutMs, TimeUnit.MILLISECONDS);
    }

    private void onTimeout(Waiting waiting) {
        if (!waiting.answer.isDone()) {
            String missed = waiting.isAnswered ? "did not respond to " : "did not accept ";
            fail(missed + waiting.api.name() + " within " + waiting.timeoutMs + " ms", null);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("closed the connection", null);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail("failed: " + cause.getMessage(), cause);
    }

    /** Any thread. */
    void closeBecause(String reason, @Nullable Throwable cause) {
        loop.execute(() -> fail(reason, cause));
    }

    /**
     * Closes the connection and fails all pending requests with the reason. Runs on the event loop.
     */
    private void fail(String reason, @Nullable Throwable cause) {
        OwnProcess.endIfOutOfMemory(cause);
        if (closed) {
            return;
        }
        closed = true;
        whyClosed = reason;
        onClose.accept(this);
        if (channel != null) {
            channel.close();
        }
        NodeUnavailable unavailable = unavailable(reason, cause);
        failAll(inFlight, unavailable);
        failAll(beforeVersions, unavailable);
    }

    private static void failAll(Deque<Waiting> all, NodeUnavailable unavailable) {
        for (Waiting waiting = all.poll(); waiting != null; waiting = all.poll()) {
            waiting.stopTimer();
            waiting.answer.completeExceptionally(unavailable);
        }
    }

    private NodeUnavailable unavailable(String reason, @Nullable Throwable cause) {
        return new NodeUnavailable("node " + address + " " + reason, cause);
    }
}
