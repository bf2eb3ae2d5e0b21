package io.taffrail.protocol.wire;

import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The tagged field of a gateway's ShareFetch. Such a fetch names all its partitions, creates no
 * queue, and locks records under a token, with which any gateway can settle them ({@link
 * QueueCommand}).
 *
 * @param lockMs the lock duration, or {@link QueueCommand#GROUP_DEFAULT}
 */
public record GatewayFetch(long lockMs) {

    private static final int TAG = 10_000;

    public ShareFetchRequestData addTo(ShareFetchRequestData request) {
        request.unknownTaggedFields()
                .add(
                        new RawTaggedField(
                                TAG, ByteBuffer.allocate(Long.BYTES).putLong(lockMs).array()));
        return request;
    }

    public static @Nullable GatewayFetch of(ShareFetchRequestData request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == TAG && field.size() == Long.BYTES) {
                return new GatewayFetch(ByteBuffer.wrap(field.data()).getLong());
            }
        }
        return null;
    }

    public @Nullable Rejection rejection() {
        return lockMs == QueueCommand.GROUP_DEFAULT
                        || (lockMs > 0 && lockMs <= ShareConfigs.LOCK_MS_MAX)
                ? null
                : new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "a lock duration of %d ms is out of range: use 1 to %d"
                                .formatted(lockMs, ShareConfigs.LOCK_MS_MAX));
    }
}
