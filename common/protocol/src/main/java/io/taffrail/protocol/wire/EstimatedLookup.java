package io.taffrail.protocol.wire;

import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged field of a ListOffsets request that must download no records. A lookup by time in
 * object storage then returns the start of the block that has the record. The lookup of an offset
 * returns the largest timestamp of its block, or of its batch if it is not uploaded.
 */
public final class EstimatedLookup {
    private static final int TAG = 10_000;
    private static final int TIME_TAG = 10_001;

    private EstimatedLookup() {}

    public static void addTo(ListOffsetsRequestData request) {
        request.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
    }

    /**
     * Reverses the lookup: the request's timestamps are offsets, and the response's offsets times.
     */
    public static void askForTime(ListOffsetsRequestData request) {
        request.unknownTaggedFields().add(new RawTaggedField(TIME_TAG, new byte[0]));
    }

    public static boolean asksForTime(ListOffsetsRequestData request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TIME_TAG);
    }

    public static boolean isIn(ListOffsetsRequestData request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }
}
