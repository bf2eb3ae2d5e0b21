package io.taffrail.protocol.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.ApiHandler;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Applies the authorization rules of the APIs: at listeners, and before a gateway sends a request
 * on behalf of a user.
 */
public final class ApiAuthorizer {

    private ApiAuthorizer() {}

    /**
     * Wraps each handler with the rule of its API, keeping their order.
     *
     * @param images this node's current metadata; called from any thread
     * @throws IllegalStateException if an API has no rule, which would leave it unprotected
     */
    public static List<ApiHandler> wrap(
            Collection<? extends ApiHandler> handlers, Supplier<MetadataImage> images) {
        return handlers.stream()
                .map(handler -> (ApiHandler) new AuthorizingHandler(handler, images))
                .toList();
    }

    /**
     * Sends the authorized part of a user's request, and amends the response as a listener would.
     *
     * @param request in the form of the highest version; unauthorized parts are removed from it
     * @param sender sends the request to the node that handles it
     */
    public static <T extends ApiMessage> CompletableFuture<T> send(
            Access user,
            MetadataImage image,
            ApiMessage request,
            Class<T> responseType,
            Function<ApiMessage, CompletableFuture<T>> sender) {
        if (user.isUnlimited()) {
            return sender.apply(request);
        }
        return switch (authorize(user, image, request)) {
            case AuthorizationResult.Allowed _ -> sender.apply(request);
            case AuthorizationResult.Rejected rejected ->
                    rejected.response() == null
                            ? CompletableFuture.failedFuture(
                                    new ClusterAuthorizationException(
                                            user.caller().principal()
                                                    + " is not authorized for this cluster operation: add an ACL"))
                            : CompletableFuture.completedFuture(
                                    responseType.cast(rejected.response()));
            case AuthorizationResult.Amended amended ->
                    sender.apply(request)
                            .thenApply(response ->
                                    responseType.cast(amended.amendResponse().apply(response)));
        };
    }

    /** Whether the whole request is authorized. */
    public static boolean allows(Access user, MetadataImage image, ApiMessage request) {
        return user.isUnlimited()
                || authorize(user, image, request) instanceof AuthorizationResult.Allowed;
    }

    private static AuthorizationResult authorize(
            Access user, MetadataImage image, ApiMessage request) {
        short key = request.apiKey();
        short version = ApiKeys.hasId(key) ? ApiKeys.forId(key).latestVersion() : 0;
        return ApiRules.of(key).authorize(new AuthorizationContext(request, version, user, image));
    }
}
