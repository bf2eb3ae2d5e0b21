package io.taffrail.protocol.access;

import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The result of authorizing a request. */
sealed interface AuthorizationResult {

    /** The request is handled unchanged. */
    AuthorizationResult ALLOWED = new Allowed();

    record Allowed() implements AuthorizationResult {}

    /**
     * The whole request is denied.
     *
     * @param response the error response; null closes the connection, for APIs that cannot report
     *     an error
     */
    record Rejected(@Nullable ApiMessage response) implements AuthorizationResult {}

    /**
     * The remaining part of the request is handled.
     *
     * @param isPartlyDenied whether part of the request was denied
     * @param amendResponse removes from the response what the caller may not see, and adds errors
     *     for the parts that were removed from the request
     */
    record Amended(boolean isPartlyDenied, UnaryOperator<ApiMessage> amendResponse)
            implements AuthorizationResult {}

    /** The request is handled, and what the caller may not see is removed from the response. */
    static <T extends ApiMessage> AuthorizationResult filtered(
            Class<T> type, UnaryOperator<T> amendResponse) {
        return new Amended(false, response -> amendResponse.apply(type.cast(response)));
    }

    /** Parts were removed from the request, and their errors are added to the response. */
    static <T extends ApiMessage> AuthorizationResult amended(
            Class<T> type, UnaryOperator<T> amendResponse) {
        return new Amended(true, response -> amendResponse.apply(type.cast(response)));
    }

    /**
     * Like {@link #amended}, but if nothing remains of the request, the handler is not called and
     * the response contains only the errors.
     *
     * @param empty an empty response
     */
    static <T extends ApiMessage> AuthorizationResult amended(
            boolean isAnythingLeft, Class<T> type, T empty, UnaryOperator<T> amendResponse) {
        return isAnythingLeft
                ? amended(type, amendResponse)
                : new Rejected(amendResponse.apply(empty));
    }
}
