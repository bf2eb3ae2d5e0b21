package io.taffrail.protocol.wire;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The tagged field of a Fetch or ShareFetch request with the largest batch that a gateway can hold.
 * Without it, the first batch of a response can have any size.
 */
public record BatchLimit(long bytesMax) {

    public static final BatchLimit NONE = new BatchLimit(Long.MAX_VALUE);

    /** A batch and its JSON are in the heap while further batches arrive. */
    public static final BatchLimit OF_PROCESS =
            new BatchLimit(NodeMemory.OF_PROCESS.heapBytes() / 8);

    private static final int TAG = 10_002;

    /** Call it last, because a request's tags must ascend. */
    public void addTo(Message request, MetadataImage cluster) {
        if (cluster.featureLevel(RulesLevels.FEATURE) >= RulesLevels.BATCH_LIMITS) {
            byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(bytesMax).array();
            request.unknownTaggedFields().add(new RawTaggedField(TAG, value));
        }
    }

    public static BatchLimit of(Message request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == TAG && field.size() == Long.BYTES) {
                return new BatchLimit(ByteBuffer.wrap(field.data()).getLong());
            }
        }
        return NONE;
    }

    /** Why the batch must not be sent, or null. */
    public @Nullable Rejection rejection(long baseOffset, int sizeBytes) {
        return sizeBytes <= bytesMax
                ? null
                : new Rejection(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "the batch at offset %d has %d bytes, but the gateway's heap permits %d: increase its TAFFRAIL_HEAP, or use a Kafka client"
                                .formatted(baseOffset, sizeBytes, bytesMax));
    }
}
