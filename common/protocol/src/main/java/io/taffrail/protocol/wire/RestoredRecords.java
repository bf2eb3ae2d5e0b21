package io.taffrail.protocol.wire;

import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged field of a Produce request whose batches keep their offsets. Only a topic that is
 * being restored or mirrored accepts it. The response's base offset is the log end offset after the
 * write.
 */
public final class RestoredRecords {

    private static final int TAG = 10_000;

    private RestoredRecords() {}

    public static ProduceRequestData in(ProduceRequestData request) {
        request.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
        return request;
    }

    public static boolean areIn(ProduceRequestData request) {
        return hasTag(request.unknownTaggedFields());
    }

    /** The log already had offsets of the request, and kept its own batches there. */
    public static void markSkipped(PartitionProduceResponse response) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
    }

    public static boolean areSkipped(PartitionProduceResponse response) {
        return hasTag(response.unknownTaggedFields());
    }

    private static boolean hasTag(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == TAG) {
                return true;
            }
        }
        return false;
    }
}
