package io.taffrail.protocol.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.taffrail.kernel.Release;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.Envelope;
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
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.EnvelopeResponseData;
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

    private static final short API_VERSIONS_VERSION = 3;
    private static final short DESCRIBE_CONFIGS_VERSION = 4;

    private final NodeAddress address;
    private final ClientConfig config;
    private final Supplier<String> clientId;
    private final PeerSecurity security;
    private final List<Integer> expectedIds;
    private final EventLoop loop;
    private final Consumer<NodeConnection> onClose;

    private final Deque<PendingNodeRequest> inFlight = new ArrayDeque<>();
    private final Deque<PendingNodeRequest> beforeVersions = new ArrayDeque<>();
    private @Nullable Channel channel;
    private @Nullable Map<Short, Short> highestVersions;
    private int nextCorrelationId;
    private boolean closed;
    private String closeReason = "is disconnected";

    NodeConnection(
            NodeAddress address,
            ClientConfig config,
            Supplier<String> clientId,
            PeerSecurity security,
            List<Integer> expectedIds,
            EventLoop loop,
            Consumer<NodeConnection> onClose) {
        this.address = address;
        this.config = config;
        this.clientId = clientId;
        this.security = security;
        this.expectedIds = expectedIds;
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
        sendImmediately(request, API_VERSIONS_VERSION)
                .thenAccept(response -> onVersions((ApiVersionsResponseData) response));
    }

    /** Sends a request ahead of all queued ones. Runs on the event loop. */
    private CompletableFuture<ApiMessage> sendImmediately(ApiMessage request, int version) {
        var response = new CompletableFuture<ApiMessage>();
        var api = ApiCatalog.get(request.apiKey());
        transmit(
                new PendingNodeRequest(
                        api, request, response, version, null, config.requestTimeoutMs(), true),
                (short) version);
        return response;
    }

    private void onVersions(ApiVersionsResponseData response) {
        Map<Short, Short> versions = new HashMap<>();
        for (var api : response.apiKeys()) {
            versions.put(api.apiKey(), api.maxVersion());
        }
        SaslClient saslClient;
        try {
            saslClient = security.saslClient(config.clientId());
        } catch (SaslException e) {
            fail("failed the authentication handshake", e);
            return;
        }
        if (saslClient == null) {
            identify(versions);
        } else if (versions.containsKey(ApiKeys.SASL_HANDSHAKE.id)) {
            new NodeAuthentication(saslClient, this::sendImmediately, loop)
                    .begin()
                    .whenCompleteAsync(
                            (isAuthenticated, failure) ->
                                    onAuthenticated(versions, isAuthenticated, failure),
                            loop);
        } else {
            onAuthenticated(versions, false, null);
        }
    }

    private void onAuthenticated(
            Map<Short, Short> versions,
            @Nullable Boolean isAuthenticated,
            @Nullable Throwable failure) {
        Throwable cause =
                failure == null || failure.getCause() == null ? failure : failure.getCause();
        // During a security transition the secrets may differ, and the peer accepts this node
        // unauthenticated.
        boolean mayContinueUnauthenticated =
                cause instanceof SaslException && security.isTransition();
        if (cause != null && !mayContinueUnauthenticated) {
            fail("rejected this node's authentication: " + cause.getMessage(), cause);
        } else if (Boolean.TRUE.equals(isAuthenticated) || security.isTransition()) {
            identify(versions);
        } else {
            fail(
                    "does not accept node authentication: set its taffrail.security.node-secret-file to the same"
                            + " secret as on this node",
                    null);
        }
    }

    private void identify(Map<Short, Short> versions) {
        if (expectedIds.isEmpty() || !versions.containsKey(ApiKeys.DESCRIBE_CONFIGS.id)) {
            open(versions);
            return;
        }
        sendImmediately(PeerIdentity.request(expectedIds), DESCRIBE_CONFIGS_VERSION)
                .thenAccept(response -> {
                    if (PeerIdentity.isAnotherNode((DescribeConfigsResponseData) response)) {
                        fail(
                                "is not node "
                                        + expectedIds
                                        + ": its name may still lead to an earlier address",
                                null);
                    } else {
                        open(versions);
                    }
                });
    }

    private void open(Map<Short, Short> versions) {
        highestVersions = versions;
        while (!beforeVersions.isEmpty()) {
            send(beforeVersions.remove());
        }
    }

    /** Any thread. The result fails with {@link NodeUnavailable} if no response arrives. */
    void enqueue(PendingNodeRequest pending) {
        if (loop.inEventLoop()) {
            send(pending);
        } else {
            try {
                loop.execute(() -> send(pending));
            } catch (RejectedExecutionException stopped) {
                pending.result.completeExceptionally(unavailable(SocketTransport.CLOSED, stopped));
            }
        }
    }

    private void send(PendingNodeRequest pending) {
        if (closed) {
            pending.result.completeExceptionally(unavailable(closeReason, null));
        } else if (inFlight.size() + beforeVersions.size() >= config.inFlightMax()) {
            pending.result.completeExceptionally(
                    unavailable("has " + config.inFlightMax() + " requests in flight", null));
        } else if (highestVersions == null) {
            // The kernel of a hung node still accepts connections.
            pending.timeout = timer(pending);
            beforeVersions.add(pending);
        } else {
            Short highest = highestVersions.get(pending.api.key());
            if (highest == null || highest < pending.wantedVersion) {
                pending.result.completeExceptionally(
                        NodeUnavailable.unknownApi(address, pending.api));
            } else {
                boolean isAnyVersion = pending.wantedVersion == NodeClient.HIGHEST_COMMON;
                int version =
                        isAnyVersion
                                ? Math.min(highest, pending.request.highestSupportedVersion())
                                : pending.wantedVersion;
                Requester requester = pending.requester;
                if (requester != null && highestVersions.containsKey(ApiKeys.ENVELOPE.id)) {
                    PendingNodeRequest named =
                            pending.inEnvelope(requester, (short) version, address);
                    transmit(named, (short) named.wantedVersion);
                } else {
                    transmit(pending, (short) version);
                }
            }
        }
    }

    private void transmit(PendingNodeRequest pending, short version) {
        Channel open =
                Objects.requireNonNull(
                        channel, "a request was sent before the connection was established");
        pending.version = version;
        pending.correlationId = nextCorrelationId++;
        List<Object> parts;
        try {
            parts =
                    FrameWriter.request(
                            open.alloc(),
                            pending.api,
                            version,
                            pending.correlationId,
                            clientId.get(),
                            pending.request);
        } catch (RuntimeException failure) {
            pending.result.completeExceptionally(failure);
            return;
        }
        pending.stopTimer();
        pending.timeout = timer(pending);
        ChannelPromise lastWritten = open.voidPromise();
        if (pending.expectsResponse) {
            inFlight.add(pending);
        } else {
            lastWritten = open.newPromise();
            lastWritten.addListener(done -> onWritten(pending, done.isSuccess(), done.cause()));
        }
        int last = parts.size() - 1;
        for (int i = 0; i < last; i++) {
            open.write(parts.get(i), open.voidPromise());
        }
        open.writeAndFlush(parts.get(last), lastWritten);
    }

    private void onWritten(
            PendingNodeRequest pending, boolean isSuccess, @Nullable Throwable cause) {
        pending.stopTimer();
        if (isSuccess) {
            pending.result.complete(pending.request);
        } else {
            pending.result.completeExceptionally(unavailable("did not accept the request", cause));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        // The response outlives the frame, and its record bytes are slices of this array.
        ByteBuffer bytes =
                ByteBuffer.wrap(ByteBufUtil.getBytes(frame, 0, frame.readableBytes(), false));
        frame.release();
        PendingNodeRequest pending = inFlight.poll();
        if (pending == null) {
            fail("responded to a request that was never sent", null);
            return;
        }
        pending.stopTimer();
        ApiMessage response;
        try {
            var accessor = new ByteBufferAccessor(bytes);
            var header =
                    new ResponseHeaderData(
                            accessor, pending.api.responseHeaderVersion(pending.version));
            if (header.correlationId() != pending.correlationId) {
                throw new IllegalStateException(
                        "received correlation id "
                                + header.correlationId()
                                + ", expected "
                                + pending.correlationId);
            }
            response = pending.api.responses().read(accessor, pending.version);
        } catch (RuntimeException failure) {
            var unreadable = unavailable("sent a malformed response", failure);
            pending.result.completeExceptionally(unreadable);
            fail("sent a malformed response", failure);
            return;
        }
        pending.result.complete(response);
    }

    private ScheduledFuture<?> timer(PendingNodeRequest pending) {
        return loop.schedule(() -> onTimeout(pending), pending.timeoutMs, TimeUnit.MILLISECONDS);
    }

    private void onTimeout(PendingNodeRequest pending) {
        if (!pending.result.isDone()) {
            String missed = pending.expectsResponse ? "did not respond to " : "did not accept ";
            fail(missed + pending.api.name() + " within " + pending.timeoutMs + " ms", null);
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
        try {
            loop.execute(() -> fail(reason, cause));
        } catch (RejectedExecutionException stopped) {
            // No other thread uses this connection any more.
            fail(SocketTransport.CLOSED, stopped);
        }
    }

    /**
     * Closes the connection and fails all pending requests with the reason. Runs on the event loop.
     */
    private void fail(String reason, @Nullable Throwable cause) {
        OwnProcess.exitIfOutOfMemory(cause);
        if (closed) {
            return;
        }
        closed = true;
        closeReason = reason;
        onClose.accept(this);
        if (channel != null) {
            if (!inFlight.isEmpty() && !reason.equals(SocketTransport.CLOSED)) {
                discardUnsent(channel);
            }
            channel.close();
        }
        NodeUnavailable unavailable = unavailable(reason, cause);
        failAll(inFlight, unavailable);
        failAll(beforeVersions, unavailable);
    }

    /**
     * The kernel would otherwise deliver abandoned requests when a network partition heals. A late
     * heartbeat, followed by the close, fences a healthy node.
     */
    private static void discardUnsent(Channel channel) {
        try {
            if (channel.isActive()) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
            }
        } catch (ChannelException reset) {
            // The peer has already reset the connection.
        }
    }

    private static void failAll(Deque<PendingNodeRequest> all, NodeUnavailable unavailable) {
        for (PendingNodeRequest pending = all.poll(); pending != null; pending = all.poll()) {
            pending.stopTimer();
            pending.result.completeExceptionally(unavailable);
        }
    }

    private NodeUnavailable unavailable(String reason, @Nullable Throwable cause) {
        return new NodeUnavailable("node " + address + " " + reason, cause);
    }

    /**
     * A pending request to a node and the future of its response. Owned by the connection's event
     * loop.
     */
    static final class PendingNodeRequest {

        private static final short ENVELOPE_VERSION = 0;

        final Api api;
        final ApiMessage request;
        final CompletableFuture<ApiMessage> result;
        final int wantedVersion;

        /** The user on whose behalf it is sent; null for this node. */
        final @Nullable Requester requester;

        final long timeoutMs;
        final boolean expectsResponse;
        short version;
        int correlationId;
        @Nullable ScheduledFuture<?> timeout;

        PendingNodeRequest(
                Api api,
                ApiMessage request,
                CompletableFuture<ApiMessage> response,
                int wantedVersion,
                @Nullable Requester requester,
                long timeoutMs,
                boolean expectsResponse) {
            this.expectsResponse = expectsResponse;
            this.wantedVersion = wantedVersion;
            this.requester = requester;
            this.api = api;
            this.request = request;
            this.result = response;
            this.timeoutMs = timeoutMs;
        }

        void stopTimer() {
            if (timeout != null) {
                timeout.cancel(false);
            }
        }

        /** Wraps the request in an envelope that identifies the user, and unwraps the response. */
        PendingNodeRequest inEnvelope(Requester sender, short toVersion, NodeAddress address) {
            stopTimer();
            var opened = new CompletableFuture<ApiMessage>();
            opened.whenComplete((response, failure) -> {
                if (failure != null) {
                    result.completeExceptionally(failure);
                    return;
                }
                try {
                    result.complete(
                            Envelope.unwrap((EnvelopeResponseData) response, api, toVersion));
                } catch (RuntimeException rejected) {
                    result.completeExceptionally(
                            new NodeUnavailable(
                                    "node %s did not accept a %s request"
                                            .formatted(address, sender.caller().principal()),
                                    rejected));
                }
            });
            return new PendingNodeRequest(
                    ApiCatalog.get(ApiKeys.ENVELOPE.id),
                    Envelope.wrap(api, toVersion, request, sender),
                    opened,
                    ENVELOPE_VERSION,
                    null,
                    timeoutMs,
                    true);
        }
    }
}
