package io.taffrail.protocol.wire;

import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * A Taffrail tagged field for DeleteTopics, AlterPartitionReassignments and ElectLeaders, which
 * Kafka defines without a validate-only flag: the controller decides the request and discards the
 * result.
 */
public final class ValidateOnly {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;

    private ValidateOnly() {}

    public static <M extends Message> M in(M request, boolean validateOnly) {
        if (validateOnly) {
            request.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
        }
        return request;
    }

    public static boolean isIn(Message request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }
}
