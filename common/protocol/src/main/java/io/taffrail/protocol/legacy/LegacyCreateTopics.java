package io.taffrail.protocol.legacy;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import java.io.DataOutputStream;
import java.io.IOException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;
import org.jspecify.annotations.Nullable;

/**
 * CreateTopics 0 and 1, translated to version 2. Their responses have no throttle time. Version 0
 * also has no error messages and no validate-only flag.
 */
final class LegacyCreateTopics implements ApiHandler {

    private static final short OLDEST = 2;

    private final ApiHandler handler;

    LegacyCreateTopics(ApiHandler handler) {
        this.handler = handler;
    }

    @Override
    public ApiRange range() {
        return new ApiRange(ApiKeys.CREATE_TOPICS.id, (short) 0, handler.range().max());
    }

    @Override
    public ApiMessage read(Api api, Readable in, short version) {
        return version < OLDEST ? readOld(in, version) : handler.read(api, in, version);
    }

    @Override
    public void handle(Exchange exchange) {
        short version = exchange.version();
        if (version >= OLDEST) {
            handler.handle(exchange);
            return;
        }
        handler.handle(
                exchange.translated(
                        OLDEST,
                        exchange.request(CreateTopicsRequestData.class),
                        result -> {
                            if (result instanceof CreateTopicsResponseData response) {
                                exchange.respond(write(response, version));
                            }
                        }));
    }

    private static LegacyResponse write(CreateTopicsResponseData response, short version) {
        return LegacyResponse.of(
                ApiKeys.CREATE_TOPICS.id,
                out -> {
                    out.writeInt(response.topics().size());
                    for (CreatableTopicResult topic : response.topics()) {
                        LegacyResponse.writeString(out, topic.name());
                        out.writeShort(topic.errorCode());
                        if (version >= 1) {
                            writeMessage(out, topic.errorMessage());
                        }
                    }
                });
    }

    private static void writeMessage(DataOutputStream out, @Nullable String message)
            throws IOException {
        if (message == null) {
            out.writeShort(-1);
        } else {
            LegacyResponse.writeString(out, message);
        }
    }

    /** Reads the request as version 2. Version 0 has no validate-only flag. */
    private static CreateTopicsRequestData readOld(Readable in, short version) {
        var request = new CreateTopicsRequestData();
        int topics = LegacyArray.length(in, "topic");
        for (int i = 0; i < topics; i++) {
            request.topics().add(new CreatableTopic(in, OLDEST));
        }
        return request.setTimeoutMs(in.readInt())
                .setValidateOnly(version >= 1 && in.readByte() != 0);
    }
}
