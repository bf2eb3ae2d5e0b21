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

/** Where the rules of APIs are asked: at listeners, and before a gateway asks for a user. */
public final class Guard {

    private Guard() {}

    /**
     * The same handlers in the same order, each behind the rule of its API.
     *
     * @param images the metadata as this node knows them; any thread asks
     * @throws IllegalStateException when an API has no rule: it would be open to everybody
     */
    public static List<ApiHandler> before(
            Collection<? extends ApiHandler> handlers, Supplier<MetadataImage> images) {
        return handlers.stream()
                .map(handler -> (ApiHandler) new GuardedHandler(handler, images))
                .toList();
    }

    /**
     * Sends what a user may ask for, and completes the answer as a listener would.
     *
     * @param request in the shape of the highest version; it may lose parts
     * @param onward sends it to the node that answers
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

    /** Whether all of it would be done. */
    public static boolean allows(Access user, MetadataImage image, ApiMessage request) {
        return user.isUnlimited() || judge(user, image, request) instanceof Ruling.Passed;
    }

    private static Ruling judge(Access user, MetadataImage image, ApiMessage request) {
        short key = request.apiKey();
        short version = ApiKeys.hasId(key) ? ApiKeys.forId(key).latestVersion() : 0;
        return ApiRules.of(key).judge(new Asked(request, version, user, image));
    }
}
