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
public final class Guard {

    private Guard() {}

    /**
     * Wraps each handler with the rule of its API, keeping their order.
     * @param images this node's current metadata; called from any thread
     * @throws IllegalStateException if an API has no rule, which would leave it unprotected
     */
    public static List<ApiHandler> before(
            Collection<? extends ApiHandler> handlers, Supplier<MetadataImage> images) {
        return handlers.stream()
                .map(handler -> (ApiHandler) new GuardedHandler(handler, images))
                .toList();
    }

    /**
     * Sends the authorized part of a user's request, and amends the response as a listener would.
     * @param request in the form of the highest version; unauthorized parts are removed from it
     * @param onward sends the request to the node that handles it
     */
    public static <T extends ApiMessage> CompletableFuture<T> ask(
            Access user,
            MetadataImage image,
            ApiMessage request,
            Class<T> responseType,
            Function<ApiMessage, CompletableFuture<T>> onward) {
        if (user.isUnlimited()) {
            return onward.apply(request);
        }
        return switch (judge(user, image, request)) {
            case Ruling.Passed _ -> onward.apply(request);
            case Ruling.Refused refused ->
                    refused.answer() == null
                            ? CompletableFuture.failedFuture(
                                    new ClusterAuthorizationException(
                                            user.caller().principal()
                                                    + " is not authorized for this cluster operation: add an ACL"))
                            : CompletableFuture.completedFuture(
                                    responseType.cast(refused.answer()));
            case Ruling.Amended amended ->
                    onward.apply(request)
                            .thenApply(
                                    answer -> responseType.cast(amended.completed().apply(answer)));
        };
    }

    /** Whether the whole request is authorized. */
    public static boolean allows(Access user, MetadataImage image, ApiMessage request) {
        return user.isUnlimited() || judge(user, image, request) instanceof Ruling.Passed;
    }

    private static Ruling judge(Access user, MetadataImage image, ApiMessage request) {
        short key = request.apiKey();
        short version = ApiKeys.hasId(key) ? ApiKeys.forId(key).latestVersion() : 0;
        return ApiRules.of(key).judge(new Asked(request, version, user, image));
    }
}
