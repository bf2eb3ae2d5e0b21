package io.taffrail.gateway.delivery;

import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.protocol.records.RecordHeader;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The content of a webhook request.
 *
 * @param id stays the same across the attempts of a record
 * @param record null for a test
 * @param key the record's key, if it is text
 * @param headers those that the request takes from the record
 */
public record Message(
        String id,
        @Nullable WebhookRecordId record,
        @Nullable String key,
        String contentType,
        List<RecordHeader> headers,
        byte[] body) {

    public static final String JSON = "application/json";

    public Message(String id, @Nullable WebhookRecordId record, byte[] body) {
        this(id, record, null, JSON, List.of(), body);
    }

    public static Message test(String topic, UUID id, long nowMs, boolean isValueOnly) {
        String name = "test_" + id.toString().replace("-", "");
        if (isValueOnly) {
            return new Message(
                    name, null, new JsonBytes(16).ascii("{\"test\":true}").toByteArray());
        }
        var body = new JsonBytes(256).ascii("{\"test\":true,\"topic\":");
        body.string(topic).ascii(",\"partition\":-1,\"offset\":-1,\"timestamp\":");
        new IsoTime().write(body, nowMs);
        body.ascii(",\"key\":null,\"value\":null,\"headers\":{}}");
        return new Message(name, null, body.toByteArray());
    }
}
