package io.taffrail.protocol.errors;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/** Builds the response that fails a whole request with one error, using Kafka's request classes. */
public final class KafkaErrorResponse {

    private KafkaErrorResponse() {}

    /** Returns null if the request expects no response. */
    public static @Nullable ApiMessage of(
            ApiKeys api, short version, ApiMessage request, Errors error) {
        return of(api, version, request, error.exception());
    }

    /**
     * Includes the exception's message if the response has a field for it. Returns null if the
     * request expects no response.
     */
    public static @Nullable ApiMessage of(
            ApiKeys api, short version, ApiMessage request, ApiException error) {
        var bytes = MessageUtil.toByteBufferAccessor(request, version);
        AbstractResponse response =
                AbstractRequest.parseRequest(api, version, bytes)
                        .request
                        .getErrorResponse(0, error);
        return response == null ? null : response.data();
    }
}
