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
 * @param asked the request that reached the handler, or null if none did
 * @param answer the response as the client receives it
 */
record Answers(@Nullable ApiMessage asked, ApiMessage answer, short version) {

    /** Uses a handler that returns an empty response. */
    static Answers to(ApiMessage request, int version, Access access) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        return to(request, version, access, MetadataImage.EMPTY, api.messageType.newResponse());
    }

    static Answers to(
            ApiMessage request,
            int version,
            Access access,
            MetadataImage image,
            ApiMessage ofHandler) {
        var seen = new AtomicReference<@Nullable ApiMessage>();
        Ruling ruling =
                ApiRules.of(request.apiKey())
                        .judge(new Asked(request, (short) version, access, image));
        ApiMessage answer =
                switch (ruling) {
                    case Ruling.Passed _ -> {
                        seen.set(request);
                        yield ofHandler;
                    }
                    case Ruling.Refused refused -> refused.answer();
                    case Ruling.Amended amended -> {
                        seen.set(request);
                        yield amended.completed().apply(ofHandler);
                    }
                };
        return new Answers(seen.get(), answer, (short) version);
    }

    /** The error counts as Kafka's clients compute them, after serialization. */
    Map<Errors, Integer> errors() {
        return AbstractResponse.parseResponse(
                        ApiKeys.forId(answer.apiKey()),
                        MessageUtil.toByteBufferAccessor(answer, version),
                        version)
                .errorCounts();
    }
}
