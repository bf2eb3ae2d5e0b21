package io.taffrail.gateway.delivery;

import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The content of a webhook request.
 *
 * @param id stays the same across the attempts of a record
 * @param record null for a test
 */
public record Message(String id, @Nullable WebhookRecordId record, byte[] body) {
    public static Message test(String topic, UUID id, long nowMs) {
        var body = new JsonBytes(256).ascii("{\"test\":true,\"topic\":");
        body.string(topic).ascii(",\"partition\":-1,\"offset\":-1,\"timestamp\":");
        new IsoTime().write(body, nowMs);
        body.ascii(",\"key\":null,\"value\":null,\"headers\":{}}");
        return new Message("test_" + id.toString().replace("-", ""), null, body.toByteArray());
    }
}
