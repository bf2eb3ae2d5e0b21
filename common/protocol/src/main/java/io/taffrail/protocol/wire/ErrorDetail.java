package io.taffrail.protocol.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The message for a partition's error in a Fetch or ListOffsets response, which have no field for
 * one. It is a tagged field, which Kafka's clients ignore. In a Fetch response without an error, it
 * means that the records are being downloaded.
 */
public final class ErrorDetail {
    private static final int TAG = 10_000;

    private ErrorDetail() {}

    /** The response's version must have tagged fields. */
    public static void addTo(Message partition, String message) {
        partition.unknownTaggedFields().add(new RawTaggedField(TAG, message.getBytes(UTF_8)));
    }

    public static @Nullable String of(Message partition) {
        for (RawTaggedField field : partition.unknownTaggedFields()) {
            if (field.tag() == TAG) {
                return new String(field.data(), UTF_8);
            }
        }
        return null;
    }
}
