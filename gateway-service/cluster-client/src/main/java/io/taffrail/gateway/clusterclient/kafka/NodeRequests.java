package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.access.ApiAuthorizer;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.wire.Requester;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to other nodes, for the gateway itself or for a user. A user's request is
 * authorized before it is sent, because nodes trust each other.
 */
final class NodeRequests {

    private final NodeClient client;
    private final Supplier<ControllerLink> link;
    private final Supplier<MetadataImage> image;
    private final @Nullable Access user;

    /** For the gateway itself. */
    NodeRequests(NodeClient client, Supplier<ControllerLink> link, Supplier<MetadataImage> image) {
        this(client, link, image, null);
    }

    private NodeRequests(
            NodeClient client,
            Supplier<ControllerLink> link,
            Supplier<MetadataImage> image,
            @Nullable Access user) {
        this.client = client;
        this.link = link;
        this.image = image;
        this.user = user;
    }

    NodeRequests of(Access other) {
        return new NodeRequests(client, link, image, other);
    }

    /** See {@link NodeClient#during(Duty)}. */
    NodeRequests during(Duty duty) {
        return new NodeRequests(client.during(duty), link, image, user);
    }

    boolean isForUser() {
        return user != null;
    }

    MetadataImage image() {
        return image.get();
    }

    ControllerLink link() {
        return link.get();
    }

    <T extends ApiMessage> CompletableFuture<T> send(
            NodeAddress address, Lane lane, ApiMessage request, long timeoutMs, Class<T> type) {
        return guarded(request, type, rest -> client.send(address, lane, rest, timeoutMs, type));
    }

    /** Sends to the active controller, including the user's name. */
    <T extends ApiMessage> CompletableFuture<T> sendToController(
            ApiMessage request, long timeoutMs, Class<T> type) {
        Access requestingUser = user;
        if (requestingUser == null) {
            return link.get().send(request, timeoutMs, type);
        }
        var requester = new Requester(requestingUser.caller(), "");
        return guarded(
                request,
                type,
                rest ->
                        link.get()
                                .sendFor(
                                        requester,
                                        rest,
                                        NodeClient.HIGHEST_COMMON,
                                        timeoutMs,
                                        type));
    }

    /** Sends a potentially slow query to the active controller. */
    <T extends ApiMessage> CompletableFuture<T> lookUp(
            ApiMessage request, long timeoutMs, Class<T> type) {
        return guarded(request, type, rest -> link.get().lookUp(rest, timeoutMs, type));
    }

    /** Whether the request is authorized. Nothing is sent. */
    boolean allows(ApiMessage request) {
        return user == null || ApiAuthorizer.allows(user, image.get(), request);
    }

    /** Handles a request locally, with the same authorization as any other node. */
    <T extends ApiMessage> CompletableFuture<T> handleLocally(
            ApiMessage request, Class<T> type, Function<ApiMessage, T> response) {
        return guarded(
                request, type, rest -> CompletableFuture.completedFuture(response.apply(rest)));
    }

    private <T extends ApiMessage> CompletableFuture<T> guarded(
            ApiMessage request, Class<T> type, Function<ApiMessage, CompletableFuture<T>> onward) {
        return user == null
                ? onward.apply(request)
                : ApiAuthorizer.send(user, image.get(), request, type, onward);
    }
}
