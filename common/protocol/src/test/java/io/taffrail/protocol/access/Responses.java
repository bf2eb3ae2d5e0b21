package io.taffrail.protocol.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a request under its authorization rule.
 *
 * @param requested the request that reached the handler, or null if none did
 * @param response the response as the client receives it
 */
record Responses(@Nullable ApiMessage requested, ApiMessage response, short version) {

    /** Uses a handler that returns an empty response. */
    static Responses to(ApiMessage request, int version, Access access) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        return to(request, version, access, MetadataImage.EMPTY, api.messageType.newResponse());
    }

    static Responses to(
            ApiMessage request,
            int version,
            Access access,
            MetadataImage image,
            ApiMessage ofHandler) {
        var seen = new AtomicReference<@Nullable ApiMessage>();
        AuthorizationResult ruling =
                ApiRules.of(request.apiKey())
                        .authorize(
                                new AuthorizationContext(request, (short) version, access, image));
        ApiMessage response =
                switch (ruling) {
                    case AuthorizationResult.Allowed _ -> {
                        seen.set(request);
                        yield ofHandler;
                    }
                    case AuthorizationResult.Rejected rejected -> rejected.response();
                    case AuthorizationResult.Amended amended -> {
                        seen.set(request);
                        yield amended.amendResponse().apply(ofHandler);
                    }
                };
        return new Responses(seen.get(), response, (short) version);
    }

    /** The error counts as Kafka's clients compute them, after serialization. */
    Map<Errors, Integer> errors() {
        return AbstractResponse.parseResponse(
                        ApiKeys.forId(response.apiKey()),
                        MessageUtil.toByteBufferAccessor(response, version),
                        version)
                .errorCounts();
    }
}
