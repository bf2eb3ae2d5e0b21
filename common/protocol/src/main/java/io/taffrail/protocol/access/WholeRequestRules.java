package io.taffrail.protocol.access;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Rules that allow or deny a whole request based on one permission. */
final class WholeRequestRules {

    /** For requests that precede authentication or need no permission check here. */
    static final ApiRule ALLOW_ALL = context -> AuthorizationResult.ALLOWED;

    private WholeRequestRules() {}

    /** Requires a permission on the cluster. */
    static ApiRule cluster(Operation operation) {
        return context ->
                context.access().allowsOnCluster(operation)
                        ? AuthorizationResult.ALLOWED
                        : context.reject(Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    /**
     * Requires a permission on the cluster, for a Taffrail API whose error response Kafka's library
     * cannot build.
     *
     * @param rejection builds the response from the error code
     */
    static ApiRule cluster(Operation operation, Function<Short, ApiMessage> rejection) {
        return context ->
                context.access().allowsOnCluster(operation)
                        ? AuthorizationResult.ALLOWED
                        : new AuthorizationResult.Rejected(
                                rejection.apply(Errors.CLUSTER_AUTHORIZATION_FAILED.code()));
    }

    /**
     * Requires a permission on the cluster, for a Taffrail API whose response has no error field. A
     * denial closes the connection.
     */
    static ApiRule clusterOrClose(Operation operation) {
        return context ->
                context.access().allowsOnCluster(operation)
                        ? AuthorizationResult.ALLOWED
                        : new AuthorizationResult.Rejected(null);
    }

    /** Requires a permission on the group that the request names. */
    static <T extends ApiMessage> ApiRule group(
            Operation operation, Class<T> type, Function<T, String> groupId) {
        return context ->
                context.allows(operation, ResourceKind.GROUP, groupId.apply(context.request(type)))
                        ? AuthorizationResult.ALLOWED
                        : context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
    }
}
