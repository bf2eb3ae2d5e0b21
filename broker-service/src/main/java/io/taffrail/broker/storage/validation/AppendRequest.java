package io.taffrail.broker.storage.validation;

import io.taffrail.kernel.runtime.WorkTimer;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One producer's batch.
 *
 * @param batches the bytes between position and limit, big-endian. They are modified in place (base
 *     offset, leader epoch, possibly timestamps), and the caller must not touch them until the
 *     append returns
 * @param sender identifies the connection; null if unknown
 * @param timer measures the batch's validation and recompression
 * @param order keeps the batch behind its producer's rejected ones
 */
public record AppendRequest(
        ByteBuffer batches,
        AppendOrigin origin,
        @Nullable Object sender,
        WorkTimer timer,
        BatchOrder order) {

    private static final Object UNKNOWN_SENDER = "unknown";

    public AppendRequest(ByteBuffer batches, AppendOrigin origin) {
        this(batches, origin, null);
    }

    public AppendRequest(ByteBuffer batches, AppendOrigin origin, @Nullable Object sender) {
        this(batches, origin, sender, WorkTimer.NONE);
    }

    public AppendRequest(
            ByteBuffer batches, AppendOrigin origin, @Nullable Object sender, WorkTimer timer) {
        this(batches, origin, sender, timer, BatchOrder.NONE);
    }

    /**
     * A key that is equal for batches that must stay in order: those of one producer or, without a
     * producer ID, those of one connection.
     */
    public Object orderingKey() {
        if (batches.remaining() >= BatchHeader.SIZE_BYTES) {
            var header = new BatchHeader().wrap(batches, batches.position());
            if (header.hasProducerId()) {
                return header.producerId();
            }
        }
        return sender == null ? UNKNOWN_SENDER : sender;
    }
}
