package io.taffrail.protocol.client;

import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.wire.Requester;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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

    private final Transport transport;
    private final long requestTimeoutMs;
    private final ObsoleteRequests obsolete;
    private final @Nullable Duty duty;

    public NodeClient(ClientConfig config, Transport transport) {
        this.transport = transport;
        this.requestTimeoutMs = config.requestTimeoutMs();
        this.obsolete = new ObsoleteRequests(transport);
        this.duty = null;
    }

    private NodeClient(NodeClient shared, Duty duty) {
        this.transport = shared.transport;
        this.requestTimeoutMs = shared.requestTimeoutMs;
        this.obsolete = shared.obsolete;
        this.duty = duty;
    }

    public NodeClient(ClientConfig config) {
        this(config, config::clientId);
    }

    /**
     * @param clientId supplies the client id of each request; called on event loops
     */
    public NodeClient(ClientConfig config, Supplier<String> clientId) {
        this(
                config,
                new SocketTransport(
                        config,
                        clientId,
                        _ -> PeerSecurity.NONE,
                        _ -> List.of(),
                        OwnListener.NONE));
    }

    /**
     * @param clientId supplies the client id of each request; called on event loops
     * @param security applies TLS and node authentication, if they are configured
     * @param isController whether an address is that of a controller rather than a broker or
     *     gateway
     * @param images the metadata, which tells which node must be at an address
     */
    public NodeClient(
            ClientConfig config,
            Supplier<String> clientId,
            NodeSecurity security,
            Predicate<NodeAddress> isController,
            Supplier<MetadataImage> images,
            OwnListener own) {
        this(
                config,
                new SocketTransport(
                        config,
                        clientId,
                        at(security, isController),
                        address -> PeerIdentity.expectedAt(address, images.get()),
                        own));
    }

    private static Function<NodeAddress, PeerSecurity> at(
            NodeSecurity security, Predicate<NodeAddress> isController) {
        PeerSecurity ofPeers = security.ofPeers();
        PeerSecurity ofControllers = security.ofControllers();
        return address -> isController.test(address) ? ofControllers : ofPeers;
    }

    /**
     * Applies new metadata, before any request is routed by it. The connections to a fenced node
     * are closed.
     */
    public void follow(MetadataImage image) {
        obsolete.follow(image);
    }

    /** A view whose requests also fail with {@link NodeUnavailable} as soon as the duty ends. */
    public NodeClient during(Duty reason) {
        return new NodeClient(this, reason);
    }

    /** Like {@link #during(Duty)}, for one part of a request that many senders share. */
    public <T> CompletableFuture<T> during(Duty reason, Supplier<CompletableFuture<T>> part) {
        return obsolete.during(reason, part);
    }

    /** Sends on the general lane, with the configured timeout. */
    public <T extends ApiMessage> CompletableFuture<T> send(
            NodeAddress address, ApiMessage request, Class<T> responseType) {
        return send(address, LanePurpose.GENERAL.lane(), request, requestTimeoutMs, responseType);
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
            Lane lane,
            ApiMessage request,
            long timeoutMs,
            Class<T> responseType) {
        return send(address, lane, request, HIGHEST_COMMON, null, timeoutMs, responseType);
    }

    /** Sends in exactly that version, and fails if the node does not support it. */
    public <T extends ApiMessage> CompletableFuture<T> sendExactly(
            NodeAddress address,
            Lane lane,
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
            Lane lane,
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
            Lane lane,
            ApiMessage request,
            int version,
            @Nullable Requester requester,
            long timeoutMs,
            Class<T> responseType) {
        var sent = new NodeRequest(address, lane, request, version, requester, timeoutMs, true);
        return (duty == null ? transport.send(sent) : during(duty, () -> transport.send(sent)))
                .thenApply(responseType::cast);
    }

    /**
     * Sends a request that has no response: Produce with acks=0.
     *
     * @param timeoutMs how long the node may leave the request unread
     * @return completes once the request is written, whether or not the node processes it
     */
    public CompletableFuture<Void> sendOneWay(
            NodeAddress address, Lane lane, ApiMessage request, long timeoutMs) {
        return transport
                .send(
                        new NodeRequest(
                                address, lane, request, HIGHEST_COMMON, null, timeoutMs, false))
                .thenAccept(_ -> {});
    }

    /** Closes the connections to that address, and fails their requests. */
    public void disconnect(NodeAddress address) {
        transport.disconnect(address);
    }

    /** One of the client's threads, for state that its responses change. Tasks must not block. */
    public TimedExecutor eventLoop() {
        return transport.eventLoop();
    }

    /** Like {@link #eventLoop()}, but the requests and responses of that lane need no hand-off. */
    public TimedExecutor eventLoop(NodeAddress address, Lane lane) {
        return transport.eventLoop(address, lane);
    }

    /** Later requests fail immediately. */
    @Override
    public void close() {
        transport.close();
    }
}
