package io.taffrail.protocol.access;

import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The result of authorizing a request. */
sealed interface Ruling {

    /** The request is handled unchanged. */
    Ruling PASSED = new Passed();

    record Passed() implements Ruling {}

    /**
     * The whole request is denied.
     * @param answer the error response; null closes the connection, for APIs that cannot report an
     * error
     */
    record Refused(@Nullable ApiMessage answer) implements Ruling {}

    /**
     * The remaining part of the request is handled.
     * @param isPartRefused whether part of the request was denied
     * @param completed removes from the response what the caller may not see, and adds errors for
     * the parts that were removed from the request
     */
    record Amended(boolean isPartRefused, UnaryOperator<ApiMessage> completed) implements Ruling {}

    /** The request is handled, and what the caller may not see is removed from the response. */
    static <T extends ApiMessage> Ruling filtered(Class<T> type, UnaryOperator<T> completed) {
        return new Amended(false, answer -> completed.apply(type.cast(answer)));
    }

    /** Parts were removed from the request, and their errors are added to the response. */
    static <T extends ApiMessage> Ruling amended(Class<T> type, UnaryOperator<T> completed) {
        return new Amended(true, answer -> completed.apply(type.cast(answer)));
    }

    /**
     * Like {@link #amended}, but if nothing remains of the request, the handler is not called and
     * the response contains only the errors.
     * @param empty an empty response
     */
    static <T extends ApiMessage> Ruling amended(
            boolean isAnythingLeft, Class<T> type, T empty, UnaryOperator<T> completed) {
        return isAnythingLeft ? amended(type, completed) : new Refused(completed.apply(empty));
    }
}
