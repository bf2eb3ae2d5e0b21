package io.taffrail.protocol.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * A Taffrail tagged field in InitProducerId: the request aborts only this transaction, and fails if
 * the transactional id has moved on. An older coordinator ignores the tag, and aborts whichever
 * transaction is open.
 */
public record AbortTarget(long producerId, short producerEpoch, long startMs) {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;

    private static final int SIZE_BYTES = Long.BYTES + Short.BYTES + Long.BYTES;

    public InitProducerIdRequestData in(InitProducerIdRequestData request) {
        var bytes =
                ByteBuffer.allocate(SIZE_BYTES)
                        .putLong(producerId)
                        .putShort(producerEpoch)
                        .putLong(startMs);
        request.unknownTaggedFields().add(new RawTaggedField(TAG, bytes.array()));
        return request;
    }

    public static @Nullable AbortTarget of(InitProducerIdRequestData request) {
        return request.unknownTaggedFields().stream()
                .filter(field -> field.tag() == TAG && field.size() == SIZE_BYTES)
                .map(field -> ByteBuffer.wrap(field.data()))
                .map(bytes -> new AbortTarget(bytes.getLong(), bytes.getShort(), bytes.getLong()))
                .findFirst()
                .orElse(null);
    }
}
